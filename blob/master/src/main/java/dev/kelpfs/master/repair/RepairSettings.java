package dev.kelpfs.master.repair;

import java.time.Duration;

/**
 * Settings for automatic repair.
 *
 * @param after how long a server may be down before its replicas are recreated elsewhere; zero disables automatic
 *     repair
 * @param bytesPerSecond rate limit per copy; 0 uses the target server's limit
 * @param parallel number of volumes repaired concurrently
 */
public record RepairSettings(Duration after, long bytesPerSecond, int parallel) {
    public static final RepairSettings DEFAULT = new RepairSettings(Duration.ofMinutes(15), 0, 4);

    /** Maximum grace period for transient states, such as volumes being created or servers connecting. */
    private static final Duration MAX_SETTLE_TIME = Duration.ofMinutes(1);

    public RepairSettings {
        if (after.isNegative()) throw new IllegalArgumentException("repair delay must not be negative, got " + after);
        if (bytesPerSecond < 0)
            throw new IllegalArgumentException("repair rate limit must not be negative, got " + bytesPerSecond);
        if (parallel < 1) throw new IllegalArgumentException("repair parallelism must be at least 1, got " + parallel);
    }

    boolean isEnabled() {
        return !after.isZero();
    }

    /** Returns the grace period for problems that are not explained by a down server. */
    Duration settling() {
        return after.compareTo(MAX_SETTLE_TIME) < 0 ? after : MAX_SETTLE_TIME;
    }
}
