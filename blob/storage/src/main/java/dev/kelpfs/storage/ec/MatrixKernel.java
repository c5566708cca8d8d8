package dev.kelpfs.storage.ec;

/** Multiplies shard data by a fixed coding matrix. This is the inner loop of all encoding and decoding. Thread-safe. */
interface MatrixKernel {
    /**
     * Computes {@code outputs[row][i]} from all {@code inputs[column][i]}, for {@code i} from 0 to {@code bytes}.
     *
     * @param inputs one array per matrix column
     * @param outputs one array per matrix row; overwritten
     */
    void multiply(byte[][] inputs, byte[][] outputs, int bytes);
}
