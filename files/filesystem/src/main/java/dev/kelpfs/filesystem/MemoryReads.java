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
 * Lets a handler run on an event loop, where it must not wait: a filer in the same process then finds only entries that are in memory.
 * Whatever would wait ends the attempt. For one request.
 */
public final class MemoryReads {
    private static final ScopedValue<MemoryReads> CURRENT = ScopedValue.newInstance();

    private final EntryPath path;
    private final Optional<Entry> entry;
    private Optional<SmallFile> file = Optional.empty();

    /** @param entry that was found at this path a moment ago, so that it need not be found again */
    public MemoryReads(EntryPath path, Entry entry) {
        this.path = path;
        this.entry = Optional.of(entry);
    }

    /** For a request that is about no file. */
    public MemoryReads() {
        this.path = EntryPath.ROOT;
        this.entry = Optional.empty();
    }

    /** A file at the volume server in this process. */
    public record SmallFile(FileId id, long bytes) {}

    /** Ends an attempt. The handler has had no effect. */
    public static final class WouldWaitException extends RuntimeException {
        private static final long serialVersionUID = 1L;
        @SuppressWarnings("StaticAssignmentOfThrowable") // has no stack trace; shared to avoid allocation on the read path
        private static final WouldWaitException ONLY = new WouldWaitException();

        private WouldWaitException() {
            super("cannot be served from memory", null, false, false);
        }
    }

    /** @throws WouldWaitException if it needs a thread that may wait */
    public <T> T during(Callable<T> handling) throws Exception {
        return ScopedValue.where(CURRENT, this).call(handling::call);
    }

    /** The file that is the whole content of the object; empty if it is large, or kept in another way. */
    public Optional<SmallFile> file() {
        return file;
    }

    /** Whether the caller must not wait. */
    static boolean isOn() {
        return CURRENT.isBound();
    }

    /** The entry that this attempt began with; empty for other paths. */
    static Optional<Entry> known(EntryPath path) {
        MemoryReads reads = CURRENT.get();
        return reads.path.equals(path) ? reads.entry : Optional.empty();
    }

    /** Ends the attempt, if there is one. Called before everything that waits. */
    public static void requireWaiting() {
        if (isOn()) throw unknown();
    }

    static WouldWaitException unknown() {
        return WouldWaitException.ONLY;
    }

    /** Notes the content that the response will have. */
    static void noteContent(List<FileChunk> chunks, long bytes) {
        if (isOn()) CURRENT.get().file = LocalContent.onlyChunk(chunks, bytes).map(id -> new SmallFile(id, bytes));
    }
}
