package dev.kelpfs.namespace.store;

import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Stores entries by path, values by key, and journals of numbered records. It performs no validation, so an entry may
 * be in a directory that does not exist; the namespace decides what is written.
 *
 * <p>Concurrency: any number of threads may read at any time, including during a write. Calls to {@link #apply} and
 * {@link #sync} must be serialized, but see {@link #supportsConcurrentSync}. A read sees all changes whose
 * {@code apply} returned before the read started. Changes are atomic.
 *
 * <p>Every method throws {@link IOException} if the store fails or contains corrupt data; the message identifies the
 * directory.
 */
public interface EntryStore extends EntryReader, AutoCloseable {
    /**
     * Looks up an entry without blocking, for use on event loops. Returns empty if it is not immediately available;
     * call {@link #find} for a definitive result.
     */
    default Optional<Entry> findNow(EntryPath path) throws IOException {
        return Optional.empty();
    }

    /** Like {@link #find}, for the few entries that most requests read. A store in a remote database answers from memory. */
    default Optional<Entry> findCached(EntryPath path) throws IOException {
        return find(path);
    }

    /** Reads the journal records numbered above {@code after} in ascending order, until the visitor returns false. */
    void read(Journal journal, long after, Predicate<JournalRecord> visitor) throws IOException;

    /** Returns the highest record number in the journal, or 0 if it is empty. */
    long lastNumber(Journal journal) throws IOException;

    /**
     * Applies all changes in order and atomically, even if the process crashes. They survive a process crash
     * immediately, but a power loss only after {@link #sync}.
     */
    void apply(List<StoreChange> changes) throws IOException;

    /**
     * Checks that a directory tree can be listed.
     *
     * @throws IOException if the store cannot list this directory or a descendant, so that it cannot be deleted with
     *     its contents
     */
    default void requireListableTree(EntryPath directory) throws IOException {}

    /** Returns how long events are retained for subscribers. */
    default Duration eventRetention() {
        return Duration.ofDays(30);
    }

    /**
     * Waits for the store to finish moving a renamed directory's contents. Call this before committing a change below
     * the directory, which would otherwise block all later commits while it waits.
     *
     * @throws IOException if the store fails or the wait exceeds one minute
     */
    default void settle(EntryPath directory) throws IOException {}

    /**
     * Returns whether {@link #apply} makes changes durable without a {@link #sync}, as a database server or a
     * replicated log does. Data must then be synced before a change references it. The result may change while the
     * store is open.
     */
    default boolean isDurableOnApply() {
        return false;
    }

    /** Makes all previously applied changes durable across a power loss. */
    void sync() throws IOException;

    /**
     * Returns whether {@link #sync} may run concurrently with {@link #apply}, so that changes need not wait for the
     * disk.
     */
    default boolean supportsConcurrentSync() {
        return false;
    }

    /**
     * Makes the store's content and the data that it references durable, and leaves the durability of all later changes
     * to the consensus log that they come from. Called when the store becomes a replica.
     */
    default void becomeReplica() throws IOException {
        sync();
    }

    @Override
    void close() throws IOException;
}
