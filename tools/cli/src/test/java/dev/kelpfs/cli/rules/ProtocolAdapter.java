package dev.kelpfs.cli.rules;

import java.io.Closeable;
import java.io.IOException;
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

    @Override
    default void close() throws IOException {}
}
