package dev.kelpfs.storage.ec;

import dev.kelpfs.core.ShardRatio;
import dev.kelpfs.disk.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Rebuilds lost shards from the surviving shards. If checksums are available, corrupt shards are excluded as inputs and
 * rebuilt too, and the results are verified before being renamed into place. Not thread-safe.
 *
 * <p>Source: docs/protocol/erasure-coding.md, Rebuilding shards.
 */
final class EcRebuild {
    private static final Logger LOG = LoggerFactory.getLogger(EcRebuild.class);
    private static final int WINDOW_BYTES = 256 << 10;

    private final Disk disk;
    private final ShardRatio ratio;
    private final StripeLayout layout;
    private final Optional<ShardChecksums> expected;
    private final ShardSource source;
    private final BooleanSupplier cancelled;

    /**
     * Creates a rebuild.
     *
     * @param expected the shard checksums, if known
     */
    EcRebuild(
            Disk disk,
            ShardRatio ratio,
            StripeLayout layout,
            Optional<ShardChecksums> expected,
            ShardSource source,
            BooleanSupplier cancelled) {
        this.disk = disk;
        this.ratio = ratio;
        this.layout = layout;
        this.expected = expected;
        this.source = source;
        this.cancelled = cancelled;
    }

    /**
     * Rebuilds shards.
     *
     * @param target the directory of the checksums, and of the shards that replace corrupt ones
     * @param places the directories of the requested shards
     * @param fromBits the readable shards
     * @param requestedBits the shards to write
     * @param replaceable the subset of {@code fromBits} to rebuild if found corrupt
     * @return the rebuilt shards
     * @throws IOException if too few shards are intact, on a disk error, or on cancellation; nothing is written in that
     *     case
     */
    int run(EcFiles target, Map<Integer, EcFiles> places, int fromBits, int requestedBits, int replaceable)
            throws IOException {
        int from = fromBits;
        int requested = requestedBits;
        while (requested != 0) {
            if (Integer.bitCount(from) < ratio.data()) {
                throw new IOException("volume " + target.name() + " has only " + Integer.bitCount(from)
                        + " intact shards, but a rebuild needs " + ratio.data());
            }
            int corrupt = write(target, places, lowest(from, ratio.data()), requested);
            if (corrupt == 0) return requested;
            LOG.warn(
                    "ignoring corrupt shards {} of volume {}",
                    Arrays.toString(ShardBits.numbers(corrupt)),
                    target.name());
            from &= ~corrupt;
            requested |= corrupt & replaceable;
        }
        return requested;
    }

    private static int lowest(int bits, int count) {
        int chosen = 0;
        for (int number : Arrays.copyOf(ShardBits.numbers(bits), count)) chosen |= 1 << number;
        return chosen;
    }

    /**
     * Computes and writes the requested shards.
     *
     * @return a bit mask of the corrupt input shards; nothing is written if there are any
     */
    private int write(EcFiles target, Map<Integer, EcFiles> places, int fromBits, int requestedBits)
            throws IOException {
        int[] from = ShardBits.numbers(fromBits);
        int[] requested = ShardBits.numbers(requestedBits);
        int blockBytes = expected.map(ShardChecksums::blockBytes).orElse(ShardChecksums.BLOCK_BYTES);
        BlockChecksums[] read = new BlockChecksums[from.length];
        Arrays.setAll(read, i -> new BlockChecksums(layout.shardBytes(), blockBytes));
        List<ShardWriter> writers = new ArrayList<>();
        try {
            for (int number : requested)
                writers.add(new ShardWriter(
                        disk, places.getOrDefault(number, target).shard(number), layout.shardBytes(), blockBytes));
            byte[][] inputs = new byte[from.length][WINDOW_BYTES];
            byte[][] outputs = new byte[requested.length][WINDOW_BYTES];
            for (long at = 0; at < layout.shardBytes(); at += WINDOW_BYTES) {
                if (cancelled.getAsBoolean())
                    throw new IOException("rebuild of volume " + target.name() + " was cancelled");
                int bytes = (int) Math.min(WINDOW_BYTES, layout.shardBytes() - at);
                for (int i = 0; i < from.length; i++) {
                    source.read(from[i], at, ByteBuffer.wrap(inputs[i], 0, bytes));
                    read[i].add(inputs[i], bytes);
                }
                ReedSolomon.of(ratio).compute(fromBits, inputs, requestedBits, outputs, bytes);
                for (int i = 0; i < requested.length; i++) writers.get(i).write(outputs[i], bytes);
            }
            int corrupt = 0;
            for (int i = 0; i < from.length; i++) {
                if (!isExpected(from[i], read[i].all())) corrupt |= 1 << from[i];
            }
            if (corrupt != 0) return corrupt;
            install(target, requested, writers);
            for (EcFiles place : Set.copyOf(places.values())) disk.syncDirectory(place.data());
            return 0;
        } finally {
            for (ShardWriter writer : writers) writer.close();
        }
    }

    private boolean isExpected(int shard, int[] checksums) {
        return expected.isEmpty() || Arrays.equals(expected.get().shards().get(shard), checksums);
    }

    private void install(EcFiles target, int[] requested, List<ShardWriter> writers) throws IOException {
        for (int i = 0; i < requested.length; i++) {
            if (!isExpected(requested[i], writers.get(i).checksums())) {
                throw new IOException("shard " + requested[i] + " of volume " + target.name()
                        + " was rebuilt from intact shards but does not match " + target.ecsum()
                        + "; that file is from another encoder run, remove it and retry");
            }
            writers.get(i).sync();
        }
        for (ShardWriter writer : writers) writer.install();
        disk.syncDirectory(target.data());
    }
}
