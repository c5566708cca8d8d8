package dev.kelpfs.storage;

import dev.kelpfs.disk.DiskSpace;

/**
 * The minimum free space on a disk, as a percentage or in bytes.
 *
 * @param percent 0 to 100; used if {@code bytes} is 0
 * @param bytes 0, or more than 100
 */
public record MinFreeSpace(double percent, long bytes) {
    /** The default minimum: 1% of the disk. */
    public static final MinFreeSpace DEFAULT = new MinFreeSpace(1, 0);

    public MinFreeSpace {
        if (!(percent >= 0 && percent <= 100))
            throw new IllegalArgumentException("percent must be between 0 and 100, got " + percent);
        if (bytes < 0) throw new IllegalArgumentException("size must not be negative, got " + bytes);
    }

    /** Returns whether the disk may be filled completely. */
    boolean isNone() {
        return bytes == 0 && percent == 0;
    }

    /** Returns whether free space is below this minimum. */
    public boolean isViolatedBy(DiskSpace space) {
        return bytes > 0 ? space.freeBytes() < bytes : space.freePercent() < percent;
    }

    /**
     * Returns the free space, in bytes, at which a low disk becomes writable again: 10% above the minimum, but at most
     * halfway between the minimum and the disk's capacity. This hysteresis keeps volumes from flapping between
     * read-only and writable.
     */
    public long recoveryThresholdBytes(long totalBytes) {
        long minimum = bytes > 0 ? bytes : (long) Math.ceil(totalBytes / 100.0 * percent);
        return minimum + Math.clamp((totalBytes - minimum) / 2, 0, minimum / 10);
    }

    @Override
    public String toString() {
        return bytes > 0 ? bytes + " bytes" : percent + " %";
    }
}
