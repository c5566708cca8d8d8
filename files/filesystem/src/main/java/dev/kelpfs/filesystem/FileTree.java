package dev.kelpfs.filesystem;

import dev.kelpfs.chunks.DecryptingStream;
import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.chunks.WriteSpec;
import dev.kelpfs.chunks.WrittenContent;
import dev.kelpfs.content.ContentSource;
import dev.kelpfs.content.InMemoryContent;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.fs.Changes.Step;
import dev.kelpfs.fs.FileApi;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.filer.SubscribeMetadataResponse;
import dev.kelpfs.wire.kelp.KeyRange;
import java.io.IOException;
import java.io.InputStream;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Predicate;

/**
 * The file API, plus what only servers need: buckets, response bodies, change events and cached settings. Thread-safe.
 */
public interface FileTree extends FileApi, EntryLookup {
    // Both supertypes declare these two. Unless they are redeclared, javac 25 fails on lambda arguments.
    @Override
    Optional<Entry> find(EntryPath path) throws IOException;

    @Override
    void list(EntryPath directory, NameRange range, Predicate<Entry> visitor) throws IOException;

    /** Returns the parent directory of all buckets. */
    EntryPath buckets();

    /**
     * Serves one request. The request sees every change that any filer acknowledged before it began, also in the
     * settings that {@link #watch} keeps cached. Reads are linearizable without this, but cost less within it.
     */
    default <T> T current(Callable<T> request) throws Exception {
        refreshCaches();
        return request.call();
    }

    /**
     * Like {@link #change}, but allows bypassing GOVERNANCE-mode Object Lock. Only for S3 gateways, which authorize the
     * bypass themselves.
     */
    <T> T changeObjects(Collection<EntryPath> paths, Step<T> step) throws IOException;

    /**
     * Atomically renames a file or directory tree. Replaces an existing file or empty directory, and creates missing
     * parents.
     */
    void rename(EntryPath from, EntryPath to) throws IOException;

    /**
     * Stores one part of a multipart file, whose entry is written later. If writing the entry fails, the caller must
     * {@link #discard} the part.
     */
    WrittenContent store(EntryPath path, InputStream content, WriteSpec spec) throws IOException;

    /** Wraps a chunk list in a {@link ContentSource} for use as a response body. */
    default ContentSource content(List<FileChunk> chunks, long bytes) {
        return StoredContent.of((from, count) -> open(chunks, from, count), bytes);
    }

    /** Returns a chunked file's content for use as a response body. It fails now if a key is unavailable. */
    default ContentSource content(Entry file) throws IOException {
        if (EntryContent.isEncryptedInline(file)) {
            try (InputStream inline = open(file, 0, file.getContent().size())) {
                return new InMemoryContent(inline.readAllBytes());
            }
        }
        if (!file.getContent().isEmpty())
            return new InMemoryContent(file.getContent().toByteArray());
        long bytes = EntryContent.size(file);
        if (!EntryContent.isEncryptedByGateway(file)) return content(file.getChunksList(), bytes);
        List<KeyRange> keys = keys(file, 0, bytes);
        return StoredContent.of(
                (from, count) -> new DecryptingStream(open(file.getChunksList(), from, count), keys, from), bytes);
    }

    /**
     * Returns the time of the latest change, in nanoseconds since the epoch on the filer's clock. All events up to that
     * time are readable.
     */
    long latestChange() throws IOException;

    /** Receives change events. */
    @FunctionalInterface
    interface Visitor {
        void visit(SubscribeMetadataResponse event);
    }

    /** Visits, in order, the events later than {@code afterNanos} and no later than {@code untilNanos}. */
    void readChanges(long afterNanos, long untilNanos, Visitor visitor) throws IOException;

    /** Receives events as they occur. */
    @FunctionalInterface
    interface Follower {
        /**
         * Handles one message.
         *
         * @param message an event, or a heartbeat indicating that there are no further events up to its timestamp
         */
        void next(SubscribeMetadataResponse message) throws IOException;
    }

    /**
     * Replays the events under the buckets directory after the given time, in order, then streams new ones. Only
     * undelivered events are held in memory. Runs until the follower throws, the thread is interrupted, or the filer
     * stops.
     *
     * @param afterNanos the exclusive start time, or 0 to start at the oldest retained event
     * @throws ChangesExpiredException if events after that time are no longer retained
     */
    void follow(long afterNanos, Follower follower) throws IOException;

    /**
     * Registers an action to run after entries in a directory change. Several changes may be coalesced into one run. A
     * directory can have multiple watchers.
     */
    void watch(EntryPath directory, Runnable action);

    /** Loads cached settings from the file tree. */
    @FunctionalInterface
    interface Loader {
        void load() throws IOException;
    }

    /**
     * Registers a cache of the direct children of {@link #buckets} or of directories below {@code /etc}, for
     * {@link #refreshCaches}. This has no effect with an in-process filer, which waits for the {@link #watch} actions.
     */
    default void addCache(List<EntryPath> directories, Loader loader) {}

    /**
     * Registers a cache of the buckets' entries that is filled on demand. After {@link #refreshCaches}, it has been cleared
     * if a bucket has changed. Unlike {@link #watch}, this does not subscribe to a remote filer.
     */
    default void addBucketCache(Runnable clear) {
        addCache(List.of(buckets()), clear::run);
    }

    /**
     * Makes all {@linkplain #addCache caches} reflect every change that was acknowledged before this call. With a
     * remote or replicated filer, this blocks for one request that concurrent callers share.
     *
     * @throws IOException if no filer confirms that the caches are current
     */
    default void refreshCaches() throws IOException {}
}
