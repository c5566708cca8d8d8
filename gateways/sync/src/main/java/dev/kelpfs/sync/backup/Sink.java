package dev.kelpfs.sync.backup;

import dev.kelpfs.remote.RemoteStorage.Content;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.util.random.RandomGenerator;

/**
 * A backup destination, which stores copies of files by path. Paths are relative, slash-separated, and have no empty,
 * {@code .} or {@code ..} components. Thread-safe; calls may block.
 */
public interface Sink extends AutoCloseable {

    /** Returns the sink type, as SeaweedFS names it: {@code local}, {@code s3} or {@code azure}. */
    String name();

    /** Returns the configured directory at the destination. */
    String directory();

    /**
     * Returns the address that is displayed and used as the offset key. It is unique only among the destinations of
     * this machine; see {@link #id}.
     */
    default String address() {
        return name() + ":" + directory();
    }

    /**
     * Returns the ID that distinguishes this destination from others with the same address on other machines or disks.
     * It is stored at the destination and created if missing. Empty if the address alone is unique.
     *
     * @param isExpected whether a backup must already exist
     * @throws IOException if a backup is expected but missing
     */
    default String id(boolean isExpected, RandomGenerator random) throws IOException {
        return "";
    }

    /**
     * Checks up front, as far as possible, that backups can be stored here. An unreachable destination is not an error;
     * the backup waits for it.
     *
     * @throws IOException if operator action is needed, because the bucket does not exist or the credentials are
     *     rejected
     */
    default void check() throws IOException {}

    /** Returns whether the file exists with the entry's size and modification time. */
    boolean has(String path, Entry entry) throws IOException;

    /** Stores or replaces a file atomically and durably. */
    void put(String path, Entry entry, Content content) throws IOException;

    /**
     * Creates a directory, or updates its permissions to match the entry. Does nothing if the destination has no
     * directories.
     */
    void createDirectory(String path, Entry entry) throws IOException;

    /** Deletes a file or an empty directory. Does nothing if it is missing or is a non-empty directory. */
    void delete(String path, boolean isDirectory) throws IOException;

    /** Returns whether a failure affects the whole destination rather than one file. */
    boolean isOutage(IOException failure);

    @Override
    void close();
}
