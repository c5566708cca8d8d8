package dev.kelpfs.storage.ec;

import com.github.benmanes.caffeine.cache.Cache;
import dev.kelpfs.core.Caches;
import dev.kelpfs.core.ShardRatio;
import java.util.Arrays;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Reed-Solomon codec that computes shards from other shards, byte by byte. Thread-safe.
 *
 * <p>Source: docs/protocol/erasure-coding.md, Parity.
 */
public final class ReedSolomon {
    private static final int MAX_CACHED = 256;
    /** Input size at which the bitwise kernel becomes faster than the table kernel. */
    private static final int BITWISE_THRESHOLD_BYTES = 512;

    private static final ConcurrentHashMap<ShardRatio, ReedSolomon> CODES = new ConcurrentHashMap<>();

    private final ShardRatio ratio;
    private final CodingMatrix all;

    /** Kernel cache. Building a kernel takes longer than applying it to a small file. */
    private final Cache<KernelKey, MatrixKernel> kernels = Caches.bounded(MAX_CACHED);

    /** Cache key: the input and output shard masks, and whether the input is long enough for the bitwise kernel. */
    private record KernelKey(int from, int shards, boolean isLong) {}

    private ReedSolomon(ShardRatio ratio) {
        this.ratio = ratio;
        this.all = CodingMatrix.ofAllShards(ratio);
    }

    public static ReedSolomon of(ShardRatio ratio) {
        return CODES.computeIfAbsent(ratio, ReedSolomon::new);
    }

    /**
     * Computes all parity shards.
     *
     * @param data one array per data shard
     * @param parity one array per parity shard; overwritten
     */
    public void encode(byte[][] data, byte[][] parity, int bytes) {
        int dataBits = ShardBits.first(ratio.data());
        compute(dataBits, data, ~dataBits & allBits(), parity, bytes);
    }

    /**
     * Reconstructs shards from any sufficient subset of the shards.
     *
     * @param fromBits bit mask of the input shards; their count must equal the number of data shards
     * @param from the input data, in shard order
     * @param outputBits bit mask of the shards to compute
     * @param outputs receives the computed shards, in shard order
     */
    public void compute(int fromBits, byte[][] from, int outputBits, byte[][] outputs, int bytes) {
        if (Integer.bitCount(fromBits) != ratio.data() || from.length != ratio.data()) {
            throw new IllegalArgumentException("expected " + ratio.data() + " input shards, got " + from.length);
        }
        if (outputs.length != Integer.bitCount(outputBits) || ((fromBits | outputBits) & ~allBits()) != 0) {
            throw new IllegalArgumentException("invalid shards " + Arrays.toString(ShardBits.numbers(outputBits))
                    + " requested from a code with " + ratio.total() + " shards");
        }
        kernels.get(new KernelKey(fromBits, outputBits, bytes >= BITWISE_THRESHOLD_BYTES), this::kernel)
                .multiply(from, outputs, bytes);
    }

    private MatrixKernel kernel(KernelKey sets) {
        CodingMatrix toData = all.select(ShardBits.numbers(sets.from)).inverted();
        CodingMatrix matrix = all.select(ShardBits.numbers(sets.shards)).times(toData);
        return sets.isLong ? new BitwiseKernel(matrix) : new TableKernel(matrix);
    }

    private int allBits() {
        return ShardBits.first(ratio.total());
    }
}
