package dev.kelpfs.sync.follow;

/**
 * Counts the failed attempts to apply one change and decides when to set it aside. A target that appears to be down is
 * waited for indefinitely. But if it repeatedly accepts other changes between attempts, this change is the problem. Not
 * thread-safe.
 */
final class Attempts {
    private static final int MAX_REJECTIONS = 3;
    /**
     * With backoff this takes half a minute, so an intermittently busy target still receives every change unaltered.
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
     * @return whether the change must be set aside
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
     * Returns whether the target appeared to be down on the last attempt and accepted nothing else since the previous
     * one.
     */
    boolean isTargetDown() {
        return isTargetDown;
    }

    /** Returns whether the target has rejected this change, which may therefore be stale. */
    boolean isRejected() {
        return rejections > 0;
    }

    int count() {
        return total;
    }
}
