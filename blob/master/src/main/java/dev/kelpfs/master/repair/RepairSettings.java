package dev.kelpfs.master.repair;

import java.time.Duration;

/**
 * Settings of the automatic repair.
 *
 * @param after how long a server may be down before its replicas are created elsewhere; zero to disable automatic
 *     repair
 * @param bytesPerSecond rate limit of one copy; 0 for that of the target server
 * @param parallel number of volumes repaired at the same time
 */
public record RepairSettings(Duration after, long bytesPerSecond, int parallel) {
    public static final RepairSettings DEFAULT = new RepairSettings(Duration.ofMinutes(15), 0, 4);

    /** A problem may be temporary: volumes that are being created, servers that are connecting. */
    private static final Duration MAX_SETTLE_TIME = Duration.ofMinutes(1);

    public RepairSettings {
        if (after.isNegative()) throw new IllegalArgumentException("repair delay must not be negative, got " + after);
        if (bytesPerSecond < 0) throw new IllegalArgumentException("repair rate limit must not be negative, got " + bytesPerSecond);
        if (parallel < 1) throw new IllegalArgumentException("repair parallelism must be at least 1, got " + parallel);
    }

    boolean isEnabled() {
        return !after.isZero();
    }

    /** How long a problem must last that no missing server explains. */
    Duration settling() {
        return after.compareTo(MAX_SETTLE_TIME) < 0 ? after : MAX_SETTLE_TIME;
    }
}
