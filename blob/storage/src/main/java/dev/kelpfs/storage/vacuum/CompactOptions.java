package dev.kelpfs.storage.vacuum;

/**
 * How to compact a volume.
 *
 * @param preallocateBytes minimum space to reserve for the new data file; 0 for just what it needs
 * @param bytesPerSecond read limit, on average over a second; 0 for none
 * @param dropUnreadable leaves out live records that cannot be read, and those that the index does not lead to, instead
 *     of stopping, also in a volume that a check has found damaged; they are lost then
 * @param evenIfMarked also compacts a volume that was marked read-only
 */
public record CompactOptions(long preallocateBytes, long bytesPerSecond, boolean dropUnreadable, boolean evenIfMarked) {
    /** No preallocation, no limit, nothing dropped, no marked volumes. */
    public static final CompactOptions DEFAULT = new CompactOptions(0, 0, false, false);

    public CompactOptions {
        if (preallocateBytes < 0) throw new IllegalArgumentException("preallocation must not be negative, got " + preallocateBytes);
        if (bytesPerSecond < 0) throw new IllegalArgumentException("bytes per second must not be negative, got " + bytesPerSecond);
    }

    public CompactOptions preallocating(long bytes) {
        return new CompactOptions(bytes, bytesPerSecond, dropUnreadable, evenIfMarked);
    }

    public CompactOptions atMost(long bytesPerSecondBound) {
        return new CompactOptions(preallocateBytes, bytesPerSecondBound, dropUnreadable, evenIfMarked);
    }

    public CompactOptions droppingUnreadable() {
        return new CompactOptions(preallocateBytes, bytesPerSecond, true, evenIfMarked);
    }

    public CompactOptions includingMarkedReadOnly() {
        return new CompactOptions(preallocateBytes, bytesPerSecond, dropUnreadable, true);
    }
}
