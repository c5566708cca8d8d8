package dev.kelpfs.filesystem;

import dev.kelpfs.core.FileId;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filesystem.data.LocalContent;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;

/**
 * An attempt to serve one request from memory on an event loop, where blocking is not allowed. During the attempt, an
 * in-process filer finds only cached entries, and any operation that would block aborts the attempt.
 */
public final class MemoryReads {
    private static final ScopedValue<MemoryReads> CURRENT = ScopedValue.newInstance();

    private final EntryPath path;
    private final Optional<Entry> entry;
    private Optional<SmallFile> file = Optional.empty();

    /**
     * Creates an attempt for a request on a file.
     *
     * @param entry the entry just found at this path, which saves a second lookup
     */
    public MemoryReads(EntryPath path, Entry entry) {
        this.path = path;
        this.entry = Optional.of(entry);
    }

    /** Creates an attempt for a request that does not target a file. */
    public MemoryReads() {
        this.path = EntryPath.ROOT;
        this.entry = Optional.empty();
    }

    /** A file on the in-process volume server. */
    public record SmallFile(FileId id, long bytes) {}

    /** Thrown to abort an attempt that would block. The handler has had no side effects at that point. */
    public static final class WouldBlockException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        @SuppressWarnings(
                "StaticAssignmentOfThrowable") // has no stack trace; shared to avoid allocation on the read path
        private static final WouldBlockException INSTANCE = new WouldBlockException();

        private WouldBlockException() {
            super("cannot be served from memory", null, false, false);
        }
    }

    /**
     * Runs a handler in non-blocking mode.
     *
     * @throws WouldBlockException if the handler must be rerun on a thread that may block
     */
    public <T> T during(Callable<T> handler) throws Exception {
        return ScopedValue.where(CURRENT, this).call(handler::call);
    }

    /**
     * Returns the single chunk that holds the object's entire content, or empty if the object is large or not stored as
     * one plain chunk.
     */
    public Optional<SmallFile> file() {
        return file;
    }

    /** Returns whether the caller must not block. */
    public static boolean isActive() {
        return CURRENT.isBound();
    }

    /**
     * Returns the entry that was looked up before this attempt started, or empty if {@code path} is a different path.
     */
    public static Optional<Entry> known(EntryPath path) {
        MemoryReads reads = CURRENT.get();
        return reads.path.equals(path) ? reads.entry : Optional.empty();
    }

    /** Aborts the current attempt, if any. Called before every blocking operation. */
    public static void requireBlockingAllowed() {
        if (isActive()) throw wouldBlock();
    }

    /** Returns the exception that aborts the current attempt. */
    public static WouldBlockException wouldBlock() {
        return WouldBlockException.INSTANCE;
    }

    /** Records the content that the response will carry. */
    public static void recordContent(List<FileChunk> chunks, long bytes) {
        if (isActive())
            CURRENT.get().file = LocalContent.onlyChunk(chunks, bytes).map(id -> new SmallFile(id, bytes));
    }
}
