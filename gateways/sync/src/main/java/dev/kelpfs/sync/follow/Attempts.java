package dev.kelpfs.sync.follow;

/**
 * Counts the failed attempts to apply one change and decides when to set it aside. A target that appears to be down is
 * waited for indefinitely. But if it repeatedly accepts other changes between attempts, this change is the problem. Not
 * thread-safe.
 */
final class Attempts {
    private static final int MOST_REFUSED = 3;
    /**
     * With backoff this takes half a minute, so an intermittently busy target still receives every change unaltered.
     */
    private static final int MOST_OVERTAKEN = 8;

    private int all;
    private int refused;
    private int overtaken;
    private long appliedBefore;
    private boolean isTargetAway;

    /**
     * Records a failure.
     *
     * @param isOutage whether the whole target appears to be down
     * @param applied the number of changes that the target has accepted since startup
     * @return whether the change must be set aside
     */
    boolean failed(boolean isOutage, long applied) {
        boolean isOvertaken = all > 0 && applied > appliedBefore;
        isTargetAway = isOutage && !isOvertaken;
        if (!isOutage) refused++;
        else if (isOvertaken) overtaken++;
        all++;
        appliedBefore = applied;
        return refused >= MOST_REFUSED || overtaken >= MOST_OVERTAKEN;
    }

    /**
     * Returns whether the target appeared to be down on the last attempt and accepted nothing else since the previous
     * one.
     */
    boolean isTargetAway() {
        return isTargetAway;
    }

    /** Returns whether the target has rejected this change, which may therefore be stale. */
    boolean isRefused() {
        return refused > 0;
    }

    int count() {
        return all;
    }
}
