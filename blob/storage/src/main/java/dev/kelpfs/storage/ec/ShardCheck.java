package dev.kelpfs.storage.ec;

import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.Disk.Open;
import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.storage.throttle.ByteRateLimiter;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * Verifies a volume's mounted shards against the encoder's checksums and replaces corrupt blocks, without interrupting
 * reads. Not thread-safe.
 *
 * <p>Source: docs/protocol/erasure-coding.md, Shard checksums.
 */
public final class ShardCheck {
    private static final int WINDOW_BYTES = 1 << 20;

    private final Disk disk;
    private final EcVolume volume;

    ShardCheck(Disk disk, EcVolume volume) {
        this.disk = disk;
        this.volume = volume;
    }

    /**
     * A shard block that failed its checksum.
     *
     * @param checksum the expected CRC-32C
     */
    public record CorruptBlock(int shard, long offset, int bytes, int checksum) {}

    /**
     * The result of the check.
     *
     * @param unknownBits bit mask of the shards that have no checksums
     */
    public record Result(List<CorruptBlock> corrupt, int unknownBits) {
        public Result {
            corrupt = List.copyOf(corrupt);
        }
    }

    /**
     * Verifies all mounted shards.
     *
     * @throws IOException if a shard or checksum file cannot be read, or on cancellation
     */
    public Result run(ByteRateLimiter limiter) throws IOException {
        List<CorruptBlock> corrupt = new ArrayList<>();
        int unknown = 0;
        for (int number : ShardBits.numbers(volume.shardBits())) {
            ShardFile shard = volume.acquire(number);
            if (shard == null) continue;
            try {
                Optional<ShardChecksums> expected = ShardChecksums.read(
                                disk, files(shard).ecsum(), volume.parameters().ratio())
                        .filter(sums -> sums.shardBytes() == shard.bytes());
                if (expected.isEmpty()) unknown |= 1 << number;
                else compare(shard, expected.get(), limiter, corrupt);
            } finally {
                shard.release();
            }
        }
        return new Result(corrupt, unknown);
    }

    private EcFiles files(ShardFile shard) {
        return new EcFiles(
                volume.name(), shard.directory().data(), shard.directory().index());
    }

    private static void compare(
            ShardFile shard, ShardChecksums expected, ByteRateLimiter limiter, List<CorruptBlock> corrupt)
            throws IOException {
        int[] checksums = expected.shards().get(shard.number());
        ByteBuffer window = ByteBuffer.allocate(WINDOW_BYTES);
        for (int block = 0; block < checksums.length; block++) {
            long start = (long) block * expected.blockBytes();
            long end = Math.min(start + expected.blockBytes(), shard.bytes());
            CRC32C crc = new CRC32C();
            for (long at = start; at < end; at += window.limit()) {
                window.clear().limit((int) Math.min(WINDOW_BYTES, end - at));
                limiter.acquire(window.remaining());
                shard.read(window, at);
                crc.update(window.flip());
            }
            if ((int) crc.getValue() != checksums[block]) {
                corrupt.add(new CorruptBlock(shard.number(), start, (int) (end - start), checksums[block]));
            }
        }
    }

    /**
     * Overwrites a corrupt block and syncs the shard file.
     *
     * @return false if nothing was written, because the new content fails the checksum or the shard is no longer
     *     mounted
     */
    public boolean replace(CorruptBlock block, ByteBuffer content) throws IOException {
        CRC32C crc = new CRC32C();
        crc.update(content.duplicate());
        if (content.remaining() != block.bytes() || (int) crc.getValue() != block.checksum()) return false;
        ShardFile shard = volume.acquire(block.shard());
        if (shard == null) return false;
        try {
            Path path = shard.path();
            try (DiskFile file = disk.open(path, Open.READ_WRITE)) {
                file.write(content, block.offset());
                file.sync();
            }
            return true;
        } finally {
            shard.release();
        }
    }
}
