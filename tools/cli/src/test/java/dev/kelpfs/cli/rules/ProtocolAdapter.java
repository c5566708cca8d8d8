package dev.kelpfs.cli.rules;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Set;

/** A protocol or API through which clients access files. */
interface ProtocolAdapter extends Closeable {
    String name();

    /** Returns whether the protocol authenticates users, so that policies apply. */
    default boolean hasUsers() {
        return false;
    }

    /** Returns the operations that this protocol does not support. Every other operation has a cell for each rule. */
    Set<Operation> unsupported();

    /**
     * Performs an operation on absolute paths.
     *
     * @throws RejectedException if a rule may have caused the operation to be rejected; any other exception is a test
     *     failure
     */
    void run(Operation operation, String from, String to) throws Exception;

    /**
     * Reads a range of a file.
     *
     * @param out receives the bytes as they arrive, so that a failed read leaves those that it had delivered
     */
    void read(String path, int from, int count, OutputStream out) throws Exception;

    /** Copies at most {@code count} bytes, without buffering any. */
    static void copy(InputStream in, int count, OutputStream out) throws IOException {
        byte[] buffer = new byte[32 << 10];
        for (int remaining = count; remaining > 0; ) {
            int bytes = in.read(buffer, 0, Math.min(buffer.length, remaining));
            if (bytes < 0) return;
            out.write(buffer, 0, bytes);
            remaining -= bytes;
        }
    }

    @Override
    default void close() throws IOException {}
}
