package dev.kelpfs.fs;

import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.util.Optional;

/** Forwards all calls to another transaction. Subclasses override the ones they need. Not thread-safe. */
public abstract class ForwardingChanges implements Changes {
    /** The transaction that receives the calls. */
    protected final Changes changes;

    protected ForwardingChanges(Changes changes) {
        this.changes = changes;
    }

    @Override
    public Optional<Entry> find(EntryPath path) throws IOException {
        return changes.find(path);
    }

    @Override
    public boolean isEmpty(EntryPath directory) throws IOException {
        return changes.isEmpty(directory);
    }

    @Override
    public void put(EntryPath path, Entry entry) throws IOException {
        changes.put(path, entry);
    }

    @Override
    public void putUnfinished(EntryPath path, Entry entry) throws IOException {
        changes.putUnfinished(path, entry);
    }

    @Override
    public void delete(EntryPath path) throws IOException {
        changes.delete(path);
    }

    @Override
    public void deleteKeepingData(EntryPath path) throws IOException {
        changes.deleteKeepingData(path);
    }
}
