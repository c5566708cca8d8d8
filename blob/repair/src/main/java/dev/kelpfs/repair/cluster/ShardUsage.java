package dev.kelpfs.repair.cluster;

import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.storage.files.Superblock;

/**
 * What the shards of an erasure-coded volume hold, as reported by Kelp servers on request.
 *
 * @param replication the volume's replication before it was encoded; {@link ReplicaPlacement#SINGLE} if unknown
 * @param dataBytes the length of the data file that was encoded
 * @param liveBytes the total length of the records that are not deleted
 * @param deletionsAgree whether all servers that responded know the same deletions
 */
public record ShardUsage(
        ReplicaPlacement replication, long dataBytes, long liveBytes, long liveFiles, boolean deletionsAgree) {
    /** Returns the bytes of deleted and overwritten records, not counting parity. */
    public long garbageBytes() {
        return Math.max(0, dataBytes - Superblock.BYTES - liveBytes);
    }

    /** Returns the fraction of the data that a vacuum would reclaim, from 0 to 1. */
    public double garbageRatio() {
        return liveFiles == 0 ? 1 : (double) garbageBytes() / (garbageBytes() + liveBytes);
    }
}
