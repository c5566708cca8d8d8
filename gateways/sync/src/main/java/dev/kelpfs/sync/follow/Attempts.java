package dev.kelpfs.sync.follow;

/**
 * Counts the failed attempts to apply one change and decides when to move it to the retry list. While the target
 * appears to be down, the change is retried indefinitely. If the target repeatedly accepts other changes between
 * attempts, the failure is attributed to this change instead. Not thread-safe.
 */
final class Attempts {
    private static final int MAX_REJECTIONS = 3;
    /**
     * Maximum number of attempts that may fail while other changes succeed. With backoff they span about 30 seconds, so
     * an intermittently busy target still receives every change unaltered.
     */
    private static final int MAX_OVERTAKEN = 8;

    private int total;
    private int rejections;
    private int overtaken;
    private long appliedBefore;
    private boolean isTargetDown;

    /**
     * Records a failure.
     *
     * @param isOutage whether the whole target appears to be down
     * @param applied the number of changes that the target has accepted since startup
     * @return whether the change must be moved to the retry list
     */
    boolean failed(boolean isOutage, long applied) {
        boolean isOvertaken = total > 0 && applied > appliedBefore;
        isTargetDown = isOutage && !isOvertaken;
        if (!isOutage) rejections++;
        else if (isOvertaken) overtaken++;
        total++;
        appliedBefore = applied;
        return rejections >= MAX_REJECTIONS || overtaken >= MAX_OVERTAKEN;
    }

    /**
     * Returns whether the target appeared to be down on the last attempt and has accepted no other change since the
     * attempt before.
     */
    boolean isTargetDown() {
        return isTargetDown;
    }

    /** Returns whether the target has rejected this change, in which case the change may be stale. */
    boolean isRejected() {
        return rejections > 0;
    }

    int count() {
        return total;
    }
}
