package dev.kelpfs.storage.ec;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.kelpfs.core.ShardRatio;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.Disk.Open;
import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.wire.volume.ChecksumAlgorithm;
import dev.kelpfs.wire.volume.EcBitrotProtection;
import dev.kelpfs.wire.volume.EcShardChecksums;
import dev.kelpfs.wire.volume.EcShardConfig;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * The contents of a checksum file ({@code .ecsum}): the CRC-32C of every block of every shard.
 *
 * <pre>
 *   "ECSU", u16 version 1, u32 payload length, u32 payload CRC-32C, payload: {@link EcBitrotProtection}
 * </pre>
 *
 * <p>Source: docs/protocol/erasure-coding.md, Shard checksums.
 *
 * @param blockBytes bytes covered by one checksum; a shard's last block may be shorter
 * @param shards each shard's checksums, in shard and block order
 * @param run random id of the encoder run; may be empty
 */
public record ShardChecksums(ShardRatio ratio, int blockBytes, long shardBytes, List<int[]> shards, ByteString run) {
    /** Block size in files written by Kelp. */
    static final int BLOCK_BYTES = 16 << 20;

    private static final int MAGIC = 0x45435355;
    private static final short VERSION = 1;
    private static final int HEADER_BYTES = 14;
    private static final int MIN_BLOCK_BYTES = 1 << 20;
    private static final int MAX_BYTES = 64 << 20;

    public ShardChecksums {
        shards = List.copyOf(shards);
    }

    /**
     * Reads a checksum file.
     *
     * @return empty if the file does not exist or was written for a different shard ratio
     * @throws IOException on a disk error or if the file is corrupt
     */
    public static Optional<ShardChecksums> read(Disk disk, Path path, ShardRatio ratio) throws IOException {
        ByteBuffer bytes;
        try (DiskFile file = disk.open(path, Open.READ)) {
            long size = file.size();
            if (size > MAX_BYTES) throw new IOException(path + " is unexpectedly large: " + size + " bytes");
            bytes = ByteBuffer.allocate((int) size);
            while (bytes.hasRemaining()) {
                if (file.read(bytes, bytes.position()) < 0) break;
            }
        } catch (NoSuchFileException e) {
            return Optional.empty();
        }
        return Optional.of(decode(bytes.flip(), path)).filter(sums -> sums.ratio.equals(ratio));
    }

    /**
     * Decodes a checksum file.
     *
     * @throws IOException if the bytes are corrupt
     */
    static ShardChecksums decode(ByteBuffer file, Path path) throws IOException {
        boolean hasHeader = file.remaining() >= HEADER_BYTES && file.getInt() == MAGIC && file.getShort() == VERSION;
        int length = hasHeader ? file.getInt() : -1;
        int crc = hasHeader ? file.getInt() : 0;
        if (length != file.remaining() || crc != crc(file.duplicate())) {
            throw new IOException(path + " is corrupt: header does not match content");
        }
        try {
            return of(EcBitrotProtection.parseFrom(file), path);
        } catch (InvalidProtocolBufferException e) {
            throw new IOException(path + " is corrupt: " + e.getMessage(), e);
        }
    }

    private static ShardChecksums of(EcBitrotProtection message, Path path) throws IOException {
        int data = message.getEcShardConfig().getDataShards();
        int parity = message.getEcShardConfig().getParityShards();
        int blockBytes = message.getBlockSize();
        boolean known = message.getAlgorithm() == ChecksumAlgorithm.CHECKSUM_CRC32C
                && message.getGeneration() == 0
                && blockBytes >= MIN_BLOCK_BYTES
                && Integer.bitCount(blockBytes) == 1
                && ShardRatio.isValid(data, parity);
        long shardBytes =
                message.getShardsCount() == 0 ? 0 : message.getShards(0).getCoveredSize();
        boolean complete = message.getShardsCount() == data + parity && shardBytes > 0;
        for (int number = 0; number < message.getShardsCount(); number++) {
            EcShardChecksums shard = message.getShards(number);
            complete &= shard.getShardId() == number
                    && shard.getCoveredSize() == shardBytes
                    && known
                    && shard.getBlockCrc32C().size() == Integer.BYTES * Math.ceilDiv(shardBytes, blockBytes);
        }
        if (!known || !complete) {
            throw new IOException(
                    path + " does not contain CRC-32C checksums for every shard exactly once and in order");
        }
        return new ShardChecksums(
                new ShardRatio(data, parity),
                blockBytes,
                shardBytes,
                message.getShardsList().stream()
                        .map(shard -> unpacked(shard.getBlockCrc32C()))
                        .toList(),
                message.getEncodeUuid());
    }

    /** Serializes the checksums in the {@code .ecsum} file format. */
    ByteBuffer encode() {
        EcBitrotProtection.Builder message = EcBitrotProtection.newBuilder()
                .setAlgorithm(ChecksumAlgorithm.CHECKSUM_CRC32C)
                .setBlockSize(blockBytes)
                .setEcShardConfig(
                        EcShardConfig.newBuilder().setDataShards(ratio.data()).setParityShards(ratio.parity()))
                .setEncodeUuid(run);
        for (int number = 0; number < shards.size(); number++) {
            message.addShards(EcShardChecksums.newBuilder()
                    .setShardId(number)
                    .setCoveredSize(shardBytes)
                    .setBlockCrc32C(packed(shards.get(number))));
        }
        ByteBuffer payload = ByteBuffer.wrap(message.build().toByteArray());
        return ByteBuffer.allocate(HEADER_BYTES + payload.remaining())
                .putInt(MAGIC)
                .putShort(VERSION)
                .putInt(payload.remaining())
                .putInt(crc(payload.duplicate()))
                .put(payload)
                .flip();
    }

    private static int[] unpacked(ByteString packed) {
        int[] checksums = new int[packed.size() / Integer.BYTES];
        packed.asReadOnlyByteBuffer()
                .order(ByteOrder.LITTLE_ENDIAN)
                .asIntBuffer()
                .get(checksums);
        return checksums;
    }

    private static ByteString packed(int[] checksums) {
        ByteBuffer packed =
                ByteBuffer.allocate(checksums.length * Integer.BYTES).order(ByteOrder.LITTLE_ENDIAN);
        packed.asIntBuffer().put(checksums);
        return ByteString.copyFrom(packed);
    }

    private static int crc(ByteBuffer bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes);
        return (int) crc.getValue();
    }
}
