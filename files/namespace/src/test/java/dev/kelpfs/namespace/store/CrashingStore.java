package dev.kelpfs.namespace.store;

import com.google.protobuf.ByteString;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A store that simulates a process crash at a given write. That write may or may not be applied, the caller cannot tell
 * which, and all later writes fail.
 */
public final class CrashingStore implements EntryStore {
    private final EntryStore store;
    private final long lastWrite;
    private final boolean isApplied;
    private long writes;

    /**
     * Creates a store that crashes at the given write.
     *
     * @param lastWrite the one-based number of the write to crash at
     * @param isApplied whether that write is applied
     */
    public CrashingStore(EntryStore store, long lastWrite, boolean isApplied) {
        this.store = store;
        this.lastWrite = lastWrite;
        this.isApplied = isApplied;
    }

    /** Returns the number of writes, including failed ones. */
    public synchronized long writes() {
        return writes;
    }

    public synchronized boolean hasCrashed() {
        return writes >= lastWrite;
    }

    @Override
    public synchronized void apply(List<StoreChange> changes) throws IOException {
        writes++;
        if (writes < lastWrite || writes == lastWrite && isApplied) store.apply(changes);
        if (writes >= lastWrite) throw new IOException("simulated crash at write " + lastWrite);
    }

    @Override
    public Optional<Entry> find(EntryPath path) throws IOException {
        return store.find(path);
    }

    @Override
    public void list(EntryPath directory, NameRange names, Predicate<Entry> visitor) throws IOException {
        store.list(directory, names, visitor);
    }

    @Override
    public Optional<ByteString> value(ByteString key) throws IOException {
        return store.value(key);
    }

    @Override
    public void read(Journal journal, long after, Predicate<JournalRecord> visitor) throws IOException {
        store.read(journal, after, visitor);
    }

    @Override
    public long lastNumber(Journal journal) throws IOException {
        return store.lastNumber(journal);
    }

    @Override
    public void sync() throws IOException {
        store.sync();
    }

    @Override
    public void close() {}
}
