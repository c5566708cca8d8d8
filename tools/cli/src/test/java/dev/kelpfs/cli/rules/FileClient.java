package dev.kelpfs.cli.rules;

import java.time.Instant;
import java.util.Map;

/**
 * Works with whole files through one protocol, as that protocol's usual clients do. Paths are absolute.
 *
 * <p>A method throws {@link UnsupportedOperationException} if the protocol has no such request, and {@link
 * RejectedException} if the server rejects it with a meaningful status. Any other exception is a test failure.
 */
interface FileClient {
    /** The size that {@link #list} reports for a directory. */
    long DIRECTORY = -1;

    String name();

    /** Creates a file in an existing directory, or replaces its content. */
    void write(String path, byte[] content) throws Exception;

    byte[] read(String path) throws Exception;

    /** Returns the sizes of a directory's entries by name. */
    Map<String, Long> list(String directory) throws Exception;

    /** Deletes a file or an empty directory. */
    void delete(String path) throws Exception;

    /** Renames an entry, replacing an existing file. */
    void rename(String from, String to) throws Exception;

    default void copy(String from, String to) throws Exception {
        write(to, read(from));
    }

    default void append(String path, byte[] content) throws Exception {
        throw new UnsupportedOperationException();
    }

    default void truncate(String path, long size) throws Exception {
        throw new UnsupportedOperationException();
    }

    default void link(String existing, String path) throws Exception {
        throw new UnsupportedOperationException();
    }

    default void setModified(String path, Instant time) throws Exception {
        throw new UnsupportedOperationException();
    }
}
