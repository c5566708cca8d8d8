package dev.kelpfs.storage.ec;

import com.google.protobuf.ByteString;
import dev.kelpfs.core.ShardRatio;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.Disk.Open;
import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.storage.ec.StripeLayout.BlockSizes;
import dev.kelpfs.storage.files.CodingInfo;
import dev.kelpfs.storage.index.IndexRow;
import dev.kelpfs.storage.volume.PinnedFiles;
import dev.kelpfs.storage.volume.Volume;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;

/**
 * Encodes a read-only volume into shards next to its data file, which is kept. Output files keep temporary names until
 * all of them are synced. The volume info file is written last and marks the shards as complete.
 *
 * <p>Source: docs/protocol/erasure-coding.md, Encoding a volume.
 */
final class EcEncoder {
    private static final int WINDOW_BYTES = 256 << 10;
    private static final int MAX_KEYS_IN_MEMORY = 4 << 20;
    private static final int INDEX_BUFFER_BYTES = 1 << 20;
    private static final int RUN_ID_BYTES = 16;

    private final Disk disk;
    private final BlockSizes blocks;
    private final ShardRatio ratio;
    private final BooleanSupplier cancelled;

    EcEncoder(Disk disk, BlockSizes blocks, ShardRatio ratio, BooleanSupplier cancelled) {
        this.disk = disk;
        this.blocks = blocks;
        this.ratio = ratio;
        this.cancelled = cancelled;
    }

    /**
     * Writes a volume's index, shards and checksums.
     *
     * @param files the destination of the index
     * @param shards the destination of each shard and its checksums
     * @param encodeEpochNanos the current time, which identifies this run
     * @throws IOException if the volume is writable or unmounted, on a disk error, or on cancellation; all shards are
     *     then deleted
     */
    void encode(
            Volume volume, EcFiles files, Map<Integer, EcFiles> shards, long encodeEpochNanos, RandomGenerator random)
            throws IOException {
        if (volume.tierObject().isPresent())
            throw new IOException(volume + " is in a remote tier; run volume.tier.download first");
        if (volume.readOnly().isWritable()) throw new IOException(volume + " is writable; mark it read-only first");
        try (PinnedFiles source = volume.pinFiles().orElseThrow(() -> new IOException(volume + " was unmounted"))) {
            long datBytes = source.dat().size();
            writeIndex(source, files);
            byte[] run = new byte[RUN_ID_BYTES];
            random.nextBytes(run);
            writeShards(
                    source.dat(),
                    StripeLayout.ofDataFile(ratio.data(), datBytes, blocks),
                    shards,
                    ByteString.copyFrom(run));
            volume.markEncoded(new CodingInfo(ratio.data(), ratio.parity(), encodeEpochNanos), datBytes);
        }
    }

    private void writeIndex(PinnedFiles source, EcFiles files) throws IOException {
        disk.delete(EcFiles.staged(files.ecx()));
        try (DiskFile ecx = disk.open(EcFiles.staged(files.ecx()), Open.CREATE_NEW)) {
            ByteBuffer rows = ByteBuffer.allocateDirect(INDEX_BUFFER_BYTES);
            long[] written = {0};
            new SortedRows(source, MAX_KEYS_IN_MEMORY).forEach((_, key, entry) -> {
                IndexRow.encode(rows, key, entry);
                if (!rows.hasRemaining()) written[0] += flush(ecx, rows, written[0]);
            });
            flush(ecx, rows, written[0]);
            ecx.sync();
        }
        disk.rename(EcFiles.staged(files.ecx()), files.ecx());
    }

    private static int flush(DiskFile file, ByteBuffer rows, long offset) throws IOException {
        int bytes = rows.flip().remaining();
        file.write(rows, offset);
        rows.clear();
        return bytes;
    }

    private void writeShards(DiskFile dat, StripeLayout layout, Map<Integer, EcFiles> shards, ByteString run)
            throws IOException {
        Set<EcFiles> destinations = Set.copyOf(shards.values());
        List<ShardWriter> writers = new ArrayList<>();
        try {
            for (int number = 0; number < ratio.total(); number++) {
                EcFiles destination = Objects.requireNonNull(shards.get(number));
                writers.add(new ShardWriter(
                        disk, destination.shard(number), layout.shardBytes(), ShardChecksums.BLOCK_BYTES));
            }
            byte[][] data = new byte[ratio.data()][WINDOW_BYTES];
            byte[][] parity = new byte[ratio.parity()][WINDOW_BYTES];
            ReedSolomon code = ReedSolomon.of(ratio);
            for (long at = 0; at < layout.shardBytes(); ) {
                if (cancelled.getAsBoolean()) throw new IOException("encoding was cancelled");
                int bytes = (int) Math.min(WINDOW_BYTES, layout.bytesToBlockEnd(at));
                for (int shard = 0; shard < data.length; shard++)
                    fill(dat, layout.datOffset(shard, at), data[shard], bytes);
                code.encode(data, parity, bytes);
                for (int shard = 0; shard < ratio.total(); shard++) {
                    writers.get(shard).write(shard < data.length ? data[shard] : parity[shard - data.length], bytes);
                }
                at += bytes;
            }
            for (ShardWriter writer : writers) writer.sync();
            if (layout.shardBytes() > 0) {
                ShardChecksums checksums = new ShardChecksums(
                        ratio,
                        ShardChecksums.BLOCK_BYTES,
                        layout.shardBytes(),
                        writers.stream().map(ShardWriter::checksums).toList(),
                        run);
                for (EcFiles destination : destinations)
                    StagedFile.write(disk, destination.ecsum(), checksums.encode());
            }
            for (ShardWriter writer : writers) writer.install();
            for (EcFiles destination : destinations) disk.syncDirectory(destination.data());
        } finally {
            for (ShardWriter writer : writers) writer.close();
        }
    }

    /** Reads from the data file, padding with zeros past its end. */
    private static void fill(DiskFile dat, long offset, byte[] target, int bytes) throws IOException {
        ByteBuffer buffer = ByteBuffer.wrap(target, 0, bytes);
        while (buffer.hasRemaining()) {
            if (dat.read(buffer, offset + buffer.position()) < 0) break;
        }
        Arrays.fill(target, buffer.position(), bytes, (byte) 0);
    }
}
