package dev.kelpfs.storage.ec;

import dev.kelpfs.core.ShardRatio;
import java.util.Arrays;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Computes shards from others, byte position by byte position. Safe for all threads.
 *
 * <p>Source: docs/protocol/erasure-coding.md, Parity.
 */
public final class ReedSolomon {
    private static final int MAX_CACHED = 256;
    /** From here on bits are faster than tables. */
    private static final int LONG_BYTES = 512;
    private static final ConcurrentHashMap<ShardRatio, ReedSolomon> CODES = new ConcurrentHashMap<>();

    private final ShardRatio ratio;
    private final CodingMatrix all;

    /** Cached, because creating one takes longer than using it for a small file. */
    private final ConcurrentHashMap<Wanted, MatrixKernel> kernels = new ConcurrentHashMap<>();

    /** Cache key: input and output shards, one bit for each, and whether there are enough bytes for the faster loop. */
    private record Wanted(int from, int shards, boolean isLong) {}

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
     * @param data one array for each data shard
     * @param parity one for each parity shard, overwritten
     */
    public void encode(byte[][] data, byte[][] parity, int bytes) {
        int dataBits = ShardBits.first(ratio.data());
        compute(dataBits, data, ~dataBits & allBits(), parity, bytes);
    }

    /**
     * Computes shards from any others.
     *
     * @param fromBits input shards, one bit for each, as many as there are data shards
     * @param from their data, ordered by number
     * @param wantedBits shards to compute, one bit for each
     * @param wanted receives their data, ordered by number
     */
    public void compute(int fromBits, byte[][] from, int wantedBits, byte[][] wanted, int bytes) {
        if (Integer.bitCount(fromBits) != ratio.data() || from.length != ratio.data()) {
            throw new IllegalArgumentException("expected " + ratio.data() + " input shards, got " + from.length);
        }
        if (wanted.length != Integer.bitCount(wantedBits) || ((fromBits | wantedBits) & ~allBits()) != 0) {
            throw new IllegalArgumentException("invalid shards " + Arrays.toString(ShardBits.numbers(wantedBits)) + " requested from a code with " + ratio.total() + " shards");
        }
        if (kernels.size() > MAX_CACHED) kernels.clear();
        kernels.computeIfAbsent(new Wanted(fromBits, wantedBits, bytes >= LONG_BYTES), this::kernel).multiply(from, wanted, bytes);
    }

    private MatrixKernel kernel(Wanted sets) {
        CodingMatrix toData = all.select(ShardBits.numbers(sets.from)).inverted();
        CodingMatrix matrix = all.select(ShardBits.numbers(sets.shards)).times(toData);
        return sets.isLong ? new BitwiseKernel(matrix) : new TableKernel(matrix);
    }

    private int allBits() {
        return ShardBits.first(ratio.total());
    }
}
