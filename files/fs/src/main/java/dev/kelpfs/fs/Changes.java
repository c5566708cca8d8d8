package dev.kelpfs.fs;

import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.util.Optional;

/** A transaction over several entries. Confined to the thread that runs the {@link Step}. */
public interface Changes {
    /** Looks up an entry and locks it until the transaction ends. */
    Optional<Entry> find(EntryPath path) throws IOException;

    /** Like {@link #find}, but throws NOT_FOUND if the entry does not exist. */
    default Entry require(EntryPath path) throws IOException {
        return find(path).orElseThrow(() -> FileApi.notFound(path));
    }

    /** Returns whether the directory is empty, and locks it until the transaction ends. */
    boolean isEmpty(EntryPath directory) throws IOException;

    /**
     * Creates or replaces an entry, creating parent directories as needed. Data referenced only by the old entry is
     * deleted. A file with new content is marked complete, after which path rules may write-protect it.
     */
    void put(EntryPath path, Entry entry) throws IOException;

    /**
     * Stores an incomplete entry, such as an upload part, which can later be modified or deleted regardless of path
     * rules.
     */
    void putUnfinished(EntryPath path, Entry entry) throws IOException;

    /** Deletes an entry if it exists; directories are deleted recursively. */
    void delete(EntryPath path) throws IOException;

    /** Deletes an entry but keeps its data, because another entry uses it. */
    void deleteKeepingData(EntryPath path) throws IOException;

    /**
     * The body of a transaction. It may run more than once, so it must have no other side effects. If it throws,
     * nothing is changed.
     */
    @FunctionalInterface
    interface Step<T> {
        T run(Changes changes) throws IOException;
    }
}
