package dev.kelpfs.repair.cluster;

import dev.kelpfs.core.DiskType;

/**
 * One replica of a volume.
 *
 * @param bytes size of its data file
 * @param files number of files stored since the last vacuum, including deleted ones
 * @param deleted how many of those were deleted or overwritten
 * @param revision number of vacuums so far
 * @param modifiedEpochSeconds time of the last write
 * @param tiered whether its data is in a remote tier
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
