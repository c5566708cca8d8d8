package dev.kelpfs.storage.ec;

import java.lang.foreign.MemorySegment;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * A GF(2^8) matrix kernel that processes eight bytes at a time using shifts and XORs on {@code long}s. The loops are
 * kept simple so that the JIT compiler vectorizes them. Uses Horner's method: for each coefficient bit, from highest to
 * lowest, doubles the accumulator and adds the inputs whose coefficient has that bit set. Three times faster than
 * lookup tables for long inputs, but slower for short inputs.
 */
final class BitwiseKernel implements MatrixKernel {
    /** Block size in {@code long}s, chosen so that a block's inputs and accumulator fit in the L1 cache. */
    private static final int BLOCK_LONGS = 128;

    private static final int BLOCK_BYTES = BLOCK_LONGS * Long.BYTES;
    private static final long HIGH_BITS = 0x8080_8080_8080_8080L;
    /** The field's reduction polynomial (0x1d), replicated into every byte lane. */
    private static final long POLYNOMIAL = 0x1d1d_1d1d_1d1d_1d1dL;

    /** For each row and bit, the columns whose coefficient has that bit set. */
    private final int[][][] columns;

    BitwiseKernel(CodingMatrix matrix) {
        this.columns = new int[matrix.rows()][Byte.SIZE][];
        for (int row = 0; row < matrix.rows(); row++) {
            for (int bit = 0; bit < Byte.SIZE; bit++) {
                int in = row;
                int mask = 1 << bit;
                columns[row][bit] = IntStream.range(0, matrix.columns())
                        .filter(column -> (matrix.at(in, column) & mask) != 0)
                        .toArray();
            }
        }
    }

    @Override
    public void multiply(byte[][] inputs, byte[][] outputs, int bytes) {
        long[][] block = new long[inputs.length][BLOCK_LONGS];
        long[] sum = new long[BLOCK_LONGS];
        for (int from = 0; from < bytes; from += BLOCK_BYTES) {
            int length = Math.min(BLOCK_BYTES, bytes - from);
            for (int column = 0; column < inputs.length; column++) {
                MemorySegment.copy(
                        MemorySegment.ofArray(inputs[column]), from, MemorySegment.ofArray(block[column]), 0, length);
            }
            for (int row = 0; row < columns.length; row++) {
                for (int bit = Byte.SIZE - 1; bit >= 0; bit--) doubleAndAdd(sum, block, columns[row][bit]);
                MemorySegment.copy(MemorySegment.ofArray(sum), 0, MemorySegment.ofArray(outputs[row]), from, length);
                Arrays.fill(sum, 0);
            }
        }
    }

    /**
     * Doubles the accumulator and adds the given inputs. Uses a specialized loop for each input count, because an inner
     * loop over the inputs would prevent vectorization.
     */
    private static void doubleAndAdd(long[] sum, long[][] block, int[] added) {
        int next = switch (added.length) {
            case 0 -> {
                doubleInPlace(sum);
                yield 0;
            }
            case 1 -> {
                doubleAndXor(sum, block[added[0]]);
                yield 1;
            }
            case 2 -> {
                doubleAndXor(sum, block[added[0]], block[added[1]]);
                yield 2;
            }
            case 3 -> {
                doubleAndXor(sum, block[added[0]], block[added[1]], block[added[2]]);
                yield 3;
            }
            case 4 -> {
                doubleAndXor(sum, block[added[0]], block[added[1]], block[added[2]], block[added[3]]);
                yield 4;
            }
            default -> {
                doubleAndXor(sum, block[added[0]], block[added[1]], block[added[2]], block[added[3]], block[added[4]]);
                yield 5;
            }
        };
        for (; next + 2 < added.length; next += 3)
            add(sum, block[added[next]], block[added[next + 1]], block[added[next + 2]]);
        for (; next < added.length; next++) add(sum, block[added[next]]);
    }

    private static void doubleInPlace(long[] sum) {
        for (int i = 0; i < BLOCK_LONGS; i++) {
            long high = sum[i] & HIGH_BITS;
            sum[i] = (sum[i] ^ high) << 1 ^ (high - (high >>> 7) & POLYNOMIAL);
        }
    }

    private static void doubleAndXor(long[] sum, long[] a) {
        for (int i = 0; i < BLOCK_LONGS; i++) {
            long high = sum[i] & HIGH_BITS;
            sum[i] = (sum[i] ^ high) << 1 ^ (high - (high >>> 7) & POLYNOMIAL) ^ a[i];
        }
    }

    private static void doubleAndXor(long[] sum, long[] a, long[] b) {
        for (int i = 0; i < BLOCK_LONGS; i++) {
            long high = sum[i] & HIGH_BITS;
            sum[i] = (sum[i] ^ high) << 1 ^ (high - (high >>> 7) & POLYNOMIAL) ^ a[i] ^ b[i];
        }
    }

    private static void doubleAndXor(long[] sum, long[] a, long[] b, long[] c) {
        for (int i = 0; i < BLOCK_LONGS; i++) {
            long high = sum[i] & HIGH_BITS;
            sum[i] = (sum[i] ^ high) << 1 ^ (high - (high >>> 7) & POLYNOMIAL) ^ a[i] ^ b[i] ^ c[i];
        }
    }

    private static void doubleAndXor(long[] sum, long[] a, long[] b, long[] c, long[] d) {
        for (int i = 0; i < BLOCK_LONGS; i++) {
            long high = sum[i] & HIGH_BITS;
            sum[i] = (sum[i] ^ high) << 1 ^ (high - (high >>> 7) & POLYNOMIAL) ^ a[i] ^ b[i] ^ c[i] ^ d[i];
        }
    }

    private static void doubleAndXor(long[] sum, long[] a, long[] b, long[] c, long[] d, long[] e) {
        for (int i = 0; i < BLOCK_LONGS; i++) {
            long high = sum[i] & HIGH_BITS;
            sum[i] = (sum[i] ^ high) << 1 ^ (high - (high >>> 7) & POLYNOMIAL) ^ a[i] ^ b[i] ^ c[i] ^ d[i] ^ e[i];
        }
    }

    private static void add(long[] sum, long[] a) {
        for (int i = 0; i < BLOCK_LONGS; i++) sum[i] ^= a[i];
    }

    private static void add(long[] sum, long[] a, long[] b, long[] c) {
        for (int i = 0; i < BLOCK_LONGS; i++) sum[i] ^= a[i] ^ b[i] ^ c[i];
    }
}
