package dev.kelpfs.storage.ec;

import dev.kelpfs.core.DiskType;
import dev.kelpfs.storage.files.VolumeName;
import java.util.List;

/**
 * One volume's shards in one data directory, as reported in heartbeats.
 *
 * @param shardBits bit mask of the shard numbers
 * @param shardBytes the shard lengths, in shard order
 * @param files number of files at encoding time
 * @param deletedFiles number of files deleted since, as known to this server
 * @param diskId the index of the directory
 */
public record EcShardReport(
        VolumeName name,
        int shardBits,
        List<Long> shardBytes,
        long files,
        long deletedFiles,
        DiskType diskType,
        int diskId,
        long expireAtEpochSeconds,
        long encodeEpochNanos) {
    public EcShardReport {
        shardBytes = List.copyOf(shardBytes);
    }
}
