package dev.kelpfs.repair.cluster;

import dev.kelpfs.core.VolumeId;
import dev.kelpfs.wire.master.VolumeEcShardInformationMessage;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The shards of one erasure-coded volume on one disk.
 *
 * @param info the server's report. Its file count covers the whole volume, but its delete count only the deletions that this server has seen
 */
public record DiskShards(StorageServer server, VolumeEcShardInformationMessage info) {
    public VolumeId volume() {
        return new VolumeId(info.getId());
    }

    /** Returns the shard numbers in ascending order. */
    public List<Integer> numbers() {
        return IntStream.range(0, Integer.SIZE)
                .filter(shard -> (info.getEcIndexBits() >>> shard & 1) != 0)
                .boxed()
                .toList();
    }

    /** Returns the shard sizes in bytes, in the order of {@link #numbers}; empty if the server does not report them. */
    public List<Long> sizes() {
        return info.getShardSizesCount() == Integer.bitCount(info.getEcIndexBits())
                ? info.getShardSizesList()
                : List.of();
    }

    /** Returns the total size of these shards. */
    public long bytes() {
        return sizes().stream().mapToLong(Long::longValue).sum();
    }
}
