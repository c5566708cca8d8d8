package dev.kelpfs.storage.volume;

/**
 * A volume's counters (docs/protocol/disk-format.md, Counters).
 *
 * @param datBytes length of the data file
 * @param idxBytes length of the index file
 * @param files number of needles stored since the last vacuum, including overwritten and deleted ones
 * @param fileBytes total body length of the stored needles
 * @param deleted number of overwritten or deleted needles
 * @param deletedBytes total body length of the overwritten or deleted needles
 * @param maxKey the largest key, unsigned
 * @param modifiedEpochSeconds when the data file was last written
 * @param storedEpochSeconds when a file was last stored, ignoring deletions and vacuums
 * @param revision the compaction revision, modulo 65,536
 */
public record VolumeStats(
        long datBytes,
        long idxBytes,
        long files,
        long fileBytes,
        long deleted,
        long deletedBytes,
        long maxKey,
        long modifiedEpochSeconds,
        long storedEpochSeconds,
        int revision) {
    /**
     * Returns the fraction of bytes that a vacuum would reclaim, from 0 to 1 (docs/protocol/disk-format.md, Vacuum).
     */
    public double garbageRatio() {
        if (deleted > 0 && deletedBytes == 0) return datBytes == 0 ? 0 : (double) (datBytes - fileBytes - 8) / datBytes;
        return fileBytes == 0 ? 0 : (double) deletedBytes / fileBytes;
    }
}
