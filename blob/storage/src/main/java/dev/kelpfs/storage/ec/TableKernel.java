package dev.kelpfs.storage.ec;

import java.util.Arrays;

/**
 * A GF(2^8) matrix kernel based on lookup tables: for each input shard and byte value, one int packs the products for
 * four outputs. Blocks are kept small, so that the accumulators stay in the L1 cache.
 */
final class TableKernel implements MatrixKernel {
    private static final int OUTPUTS_PER_TABLE = Integer.BYTES;
    private static final int BLOCK_BYTES = 2048;
    private static final int BYTE_MASK = 0xff;

    /** Product tables, indexed by row group (four rows each), column and byte value. */
    private final int[][][] products;

    private final int rows;

    TableKernel(CodingMatrix matrix) {
        this.rows = matrix.rows();
        this.products = new int[Math.ceilDiv(rows, OUTPUTS_PER_TABLE)][matrix.columns()][GaloisField.SIZE];
        for (int row = 0; row < rows; row++) {
            for (int column = 0; column < matrix.columns(); column++) {
                int[] table = products[row / OUTPUTS_PER_TABLE][column];
                int factor = matrix.at(row, column);
                int shift = row % OUTPUTS_PER_TABLE * Byte.SIZE;
                for (int value = 0; value < table.length; value++)
                    table[value] |= GaloisField.multiply(factor, value) << shift;
            }
        }
    }

    @Override
    public void multiply(byte[][] inputs, byte[][] outputs, int bytes) {
        int[] sums = new int[Math.min(bytes, BLOCK_BYTES)];
        for (int group = 0; group < products.length; group++) {
            int first = group * OUTPUTS_PER_TABLE;
            for (int from = 0; from < bytes; from += BLOCK_BYTES) {
                int length = Math.min(BLOCK_BYTES, bytes - from);
                Arrays.fill(sums, 0, length, 0);
                for (int column = 0; column < inputs.length; column++)
                    add(products[group][column], inputs[column], from, length, sums);
                for (int row = first; row < Math.min(rows, first + OUTPUTS_PER_TABLE); row++) {
                    spread(sums, (row - first) * Byte.SIZE, outputs[row], from, length);
                }
            }
        }
    }

    private static void add(int[] table, byte[] input, int from, int length, int[] sums) {
        for (int i = 0; i < length; i++) sums[i] ^= table[input[from + i] & BYTE_MASK];
    }

    private static void spread(int[] sums, int shift, byte[] output, int from, int length) {
        for (int i = 0; i < length; i++) output[from + i] = (byte) (sums[i] >>> shift);
    }
}
