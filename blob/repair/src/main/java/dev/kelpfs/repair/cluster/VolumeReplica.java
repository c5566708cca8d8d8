package dev.kelpfs.repair.cluster;

import dev.kelpfs.core.DiskType;

/**
 * One replica of a volume.
 *
 * @param bytes size of the data file
 * @param files number of files stored since the last vacuum, including deleted files
 * @param deleted number of files that were deleted or overwritten
 * @param revision number of vacuums so far
 * @param modifiedEpochSeconds time of the last write
 * @param tiered whether the data is in a remote tier
 */
public record VolumeReplica(
        StorageServer server,
        DiskType diskType,
        long bytes,
        long files,
        long deleted,
        boolean readOnly,
        int revision,
        long modifiedEpochSeconds,
        boolean tiered) {
    public long liveFiles() {
        return Math.max(0, files - deleted);
    }
}
