package dev.kelpfs.storage.vacuum;

/**
 * Compaction options.
 *
 * @param preallocateBytes minimum space to preallocate for the new data file; 0 to preallocate only the required size
 * @param bytesPerSecond the read rate limit, averaged over a second; 0 for unlimited
 * @param dropUnreadable whether to drop unreadable and unindexed live records instead of failing, even in a volume
 *     known to be corrupt; those records are lost
 * @param evenIfMarked whether to compact a volume that was marked read-only
 */
public record CompactOptions(long preallocateBytes, long bytesPerSecond, boolean dropUnreadable, boolean evenIfMarked) {
    /** Default options: no preallocation or rate limit; unreadable records and read-only volumes are rejected. */
    public static final CompactOptions DEFAULT = new CompactOptions(0, 0, false, false);

    public CompactOptions {
        if (preallocateBytes < 0)
            throw new IllegalArgumentException("preallocation must not be negative, got " + preallocateBytes);
        if (bytesPerSecond < 0)
            throw new IllegalArgumentException("bytes per second must not be negative, got " + bytesPerSecond);
    }

    public CompactOptions preallocating(long bytes) {
        return new CompactOptions(bytes, bytesPerSecond, dropUnreadable, evenIfMarked);
    }

    public CompactOptions withRateLimit(long limit) {
        return new CompactOptions(preallocateBytes, limit, dropUnreadable, evenIfMarked);
    }

    public CompactOptions droppingUnreadable() {
        return new CompactOptions(preallocateBytes, bytesPerSecond, true, evenIfMarked);
    }

    public CompactOptions includingMarkedReadOnly() {
        return new CompactOptions(preallocateBytes, bytesPerSecond, dropUnreadable, true);
    }
}
