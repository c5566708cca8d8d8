package dev.kelpfs.storage;

import dev.kelpfs.disk.DiskSpace;

/**
 * How much of a disk must stay free: a share in percent or a number of bytes.
 *
 * @param percent 0 to 100; used if {@code bytes} is 0
 * @param bytes 0, or more than 100
 */
public record MinFreeSpace(double percent, long bytes) {
    /** One percent. */
    public static final MinFreeSpace DEFAULT = new MinFreeSpace(1, 0);

    public MinFreeSpace {
        if (!(percent >= 0 && percent <= 100)) throw new IllegalArgumentException("percent must be between 0 and 100, got " + percent);
        if (bytes < 0) throw new IllegalArgumentException("size must not be negative, got " + bytes);
    }

    /** True if less than this is free. */
    public boolean isViolatedBy(DiskSpace space) {
        return bytes > 0 ? space.freeBytes() < bytes : space.freePercent() < percent;
    }

    /**
     * How many bytes must be free before a disk that had too little counts as having enough: a tenth more than the minimum. At the minimum
     * itself, volumes would go back and forth between read-only and writable. Never more than half way from the minimum to an empty disk.
     */
    public long enoughAgainBytes(long totalBytes) {
        long minimum = bytes > 0 ? bytes : (long) Math.ceil(totalBytes / 100.0 * percent);
        return minimum + Math.clamp((totalBytes - minimum) / 2, 0, minimum / 10);
    }

    @Override
    public String toString() {
        return bytes > 0 ? bytes + " bytes" : percent + " %";
    }
}
