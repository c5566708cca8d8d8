package dev.kelpfs.disk;

/**
 * The total and free space of a file system.
 *
 * @param totalBytes size of the file system
 * @param freeBytes bytes available to this process
 */
public record DiskSpace(long totalBytes, long freeBytes) {
    public DiskSpace {
        if (totalBytes < 0 || freeBytes < 0) {
            throw new IllegalArgumentException("negative disk space: total " + totalBytes + ", free " + freeBytes);
        }
    }

    /** Returns the percentage of free space, or 0 for a file system of size 0. */
    public double freePercent() {
        return totalBytes == 0 ? 0 : 100.0 * freeBytes / totalBytes;
    }

    public long usedBytes() {
        return Math.max(0, totalBytes - freeBytes);
    }
}
