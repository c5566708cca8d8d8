package dev.kelpfs.storage.ec;

import dev.kelpfs.core.ShardRatio;
import java.util.Arrays;

/**
 * An immutable matrix over {@link GaloisField}, with factories for the matrices that compute shards from other shards.
 *
 * <p>Source: docs/protocol/erasure-coding.md, Parity.
 */
final class CodingMatrix {
    private final int[][] rows;

    private CodingMatrix(int[][] rows) {
        this.rows = rows;
    }

    /**
     * Returns the encoding matrix, with one row of data shard coefficients per shard. The first rows form the identity
     * and the rest produce parity. Any {@code ratio.data()} rows form an invertible matrix.
     */
    static CodingMatrix ofAllShards(ShardRatio ratio) {
        int[][] powers = new int[ratio.total()][ratio.data()];
        for (int row = 0; row < powers.length; row++) {
            for (int column = 0; column < ratio.data(); column++) powers[row][column] = GaloisField.power(row, column);
        }
        CodingMatrix vandermonde = new CodingMatrix(powers);
        return vandermonde.times(new CodingMatrix(Arrays.copyOf(powers, ratio.data())).inverted());
    }

    int rows() {
        return rows.length;
    }

    int columns() {
        return rows[0].length;
    }

    int at(int row, int column) {
        return rows[row][column];
    }

    /** Returns a matrix of the given rows, in the given order. */
    CodingMatrix select(int[] rowIndexes) {
        int[][] selected = new int[rowIndexes.length][];
        for (int i = 0; i < rowIndexes.length; i++) selected[i] = rows[rowIndexes[i]];
        return new CodingMatrix(selected);
    }

    CodingMatrix times(CodingMatrix other) {
        int[][] product = new int[rows()][other.columns()];
        for (int row = 0; row < rows(); row++) {
            for (int column = 0; column < other.columns(); column++) {
                for (int i = 0; i < columns(); i++)
                    product[row][column] ^= GaloisField.multiply(rows[row][i], other.rows[i][column]);
            }
        }
        return new CodingMatrix(product);
    }

    /**
     * Inverts the matrix (Gauss-Jordan elimination).
     *
     * @throws ArithmeticException if it is singular
     */
    CodingMatrix inverted() {
        int size = rows.length;
        int[][] left = new int[size][];
        int[][] right = new int[size][size];
        for (int row = 0; row < size; row++) {
            left[row] = rows[row].clone();
            right[row][row] = 1;
        }
        for (int column = 0; column < size; column++) {
            int pivot = column;
            while (pivot < size && left[pivot][column] == 0) pivot++;
            if (pivot == size) throw new ArithmeticException("matrix is singular");
            swap(left, pivot, column);
            swap(right, pivot, column);
            int factor = GaloisField.invert(left[column][column]);
            scale(left[column], factor);
            scale(right[column], factor);
            for (int row = 0; row < size; row++) {
                int times = left[row][column];
                if (row == column || times == 0) continue;
                subtract(left[row], left[column], times);
                subtract(right[row], right[column], times);
            }
        }
        return new CodingMatrix(right);
    }

    private static void swap(int[][] all, int one, int other) {
        int[] row = all[one];
        all[one] = all[other];
        all[other] = row;
    }

    private static void scale(int[] row, int factor) {
        for (int i = 0; i < row.length; i++) row[i] = GaloisField.multiply(row[i], factor);
    }

    private static void subtract(int[] from, int[] row, int times) {
        for (int i = 0; i < row.length; i++) from[i] ^= GaloisField.multiply(row[i], times);
    }
}
