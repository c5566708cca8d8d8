package dev.kelpfs.filerstore;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A database that stores a filer's metadata: rows keyed by directory and name, plus key-value pairs. All values are
 * opaque bytes.
 *
 * <p>Directories and names are strings without NUL characters. A directory is either an absolute path such as
 * {@code /pictures}, or starts with {@code kelp.} for the filer's internal records. Strings are distinct if any byte of
 * their UTF-8 encoding differs, so the database must not fold case or trim spaces.
 *
 * <p>Concurrency: any number of threads may read at any time, but calls to {@link #write} are serialized. A read sees
 * every write that returned before the read began.
 *
 * <p>Every method throws {@link IOException} within a bounded time if the database fails or is unreachable. The message
 * identifies the database and its address.
 */
public interface FilerStore extends AutoCloseable {
    /**
     * Returns the value of one row. Called by many threads concurrently; {@link GroupedReads} can batch these calls
     * into fewer requests.
     */
    Optional<byte[]> find(String directory, String name) throws IOException;

    /**
     * Returns the values of several rows, in order. Implementations should use a single request if the database
     * supports it.
     */
    default List<Optional<byte[]>> findAll(List<RowName> rows) throws IOException {
        List<Optional<byte[]>> values = new ArrayList<>();
        for (RowName row : rows) values.add(find(row.directory(), row.name()));
        return values;
    }

    /**
     * Returns the next rows of a directory, ordered by the UTF-8 bytes of their names.
     *
     * @param from the name to start at, which need not exist; empty to start at the beginning
     * @param inclusive whether to include the row {@code from} itself
     * @param limit the number of rows to return, at least 1; fewer are returned only at the end of the directory
     */
    List<Row> list(String directory, String from, boolean inclusive, int limit) throws IOException;

    /**
     * Checks that a directory tree can be listed.
     *
     * @throws IOException if the store keeps no listing for this directory or a descendant, in which case the tree
     *     cannot be renamed
     */
    default void requireListableTree(String directory) throws IOException {}

    /** Returns the value of a key. */
    Optional<byte[]> value(byte[] key) throws IOException;

    /**
     * Applies changes. No row, directory or key appears twice. If this method throws, any subset of the changes may
     * have been applied.
     *
     * @param changes any number of changes
     */
    void write(List<RowChange> changes) throws IOException;

    /**
     * Applies changes with a fencing token. A store can use it to keep a delayed write from replacing a later one.
     *
     * @param token the token of the first change; each further change has the next number. Tokens rise across all filers
     *     that have owned the database, and are close to the time in microseconds since the epoch
     */
    default void write(List<RowChange> changes, long token) throws IOException {
        write(changes);
    }

    /**
     * Returns whether a write that arrives after its filer was deposed never replaces what the successor wrote. Otherwise
     * no second filer may stand by for this database.
     */
    default boolean fencesDelayedWrites() {
        return false;
    }

    /**
     * Returns the maximum number of changes that {@link #write} applies atomically, meaning all or nothing and visible
     * to readers at the same instant. At least 1. The filer writes larger batches to a journal first and replays them
     * after a crash.
     */
    int maxAtomicChanges();

    /**
     * Returns the maximum total size of names and values in an atomic write, since a database may limit the request
     * size.
     */
    default long maxAtomicBytes() {
        return Long.MAX_VALUE;
    }

    /** Returns whether all rows are held in memory. If so, the filer retains events for a day instead of a month. */
    default boolean isInMemory() {
        return false;
    }

    /**
     * Checks whether the database is configured to keep acknowledged writes across a power loss. Called once at startup.
     *
     * @return the offending setting and the value it needs, for a warning; empty if there is none, or if the settings
     *     cannot be read
     */
    default Optional<String> durabilityProblem() {
        return Optional.empty();
    }

    /** Makes all earlier writes durable, to the extent that the database can guarantee it. */
    void sync() throws IOException;

    /** Closes all connections. */
    @Override
    void close() throws IOException;
}
