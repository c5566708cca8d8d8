package dev.kelpfs.filer.copy;

import com.google.protobuf.ByteString;
import dev.kelpfs.entry.ChunkIds;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.namespace.store.EntryStore;
import dev.kelpfs.namespace.store.StoreChange;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.EventNotification;
import dev.kelpfs.wire.filer.SubscribeMetadataResponse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Writes to the target in atomic batches, each together with the position. It writes no journals, so a filer that later
 * opens the store finds no data to delete. Not thread-safe, and unusable after a failure.
 *
 * <p>Replaying events over a scan that ran concurrently with them converges, because every event sets the state of its
 * paths outright, and a renamed or deleted directory has an event for each entry in it.
 */
final class CopyWriter {
    private static final int MAX_BATCH_CHANGES = 500;
    private static final int MAX_BATCH_BYTES = 1 << 20;

    private final FilerClient source;
    private final EntryStore store;
    private final StoredTree tree;
    private final List<StoreChange> changes = new ArrayList<>();
    /** The hard links that the batch affects. Events do not carry the shared state that remains after an unlink. */
    private final Set<ByteString> links = new HashSet<>();

    private long bytes;
    private CopyPosition position;

    CopyWriter(FilerClient source, EntryStore store, StoredTree tree, CopyPosition position) {
        this.source = source;
        this.store = store;
        this.tree = tree;
        this.position = position;
    }

    /** Applies the next event of the source's log. */
    void apply(SubscribeMetadataResponse event) throws IOException {
        EventNotification change = event.getEventNotification();
        Entry old = change.getOldEntry();
        Entry entry = change.getNewEntry();
        if (change.hasOldEntry()) {
            EntryPath from = EntryPath.of(event.getDirectory(), old.getName());
            if (!change.hasNewEntry()) remove(from, old);
            else if (!from.equals(newPath(change))) vacate(from, old, newPath(change), event.getTsNs());
            refreshLink(old);
        }
        if (change.hasNewEntry()) put(newPath(change), entry);
        position = position.at(event.getTsNs());
        commitIfLarge();
    }

    private static EntryPath newPath(EventNotification change) {
        return EntryPath.of(change.getNewParentPath(), change.getNewEntry().getName());
    }

    /**
     * Frees the old path of a renamed entry. A directory takes its contents along, so that the copy is complete even if
     * the source is lost before it has published their events. That is wrong for a rename during the scan, which may
     * have copied entries that were created at the old path afterwards.
     */
    private void vacate(EntryPath from, Entry old, EntryPath to, long nanos) throws IOException {
        if (EntryMode.isDirectory(old) && nanos > position.scanEndNanos()) {
            commit();
            if (store.find(from).isPresent() && store.find(to).isEmpty()) {
                changes.add(new StoreChange.Move(from, to));
                return;
            }
        }
        remove(from, old);
    }

    void put(EntryPath path, Entry entry) {
        changes.add(new StoreChange.Put(path, ChunkIds.toNumeric(entry)));
        bytes += entry.getSerializedSize();
        refreshLink(entry);
    }

    /** Removes an entry and everything below it, which includes expired entries that have no events. */
    void remove(EntryPath path, Entry entry) throws IOException {
        if (EntryMode.isDirectory(entry)) {
            commit();
            removeContents(path);
        }
        changes.add(new StoreChange.Delete(path));
        refreshLink(entry);
    }

    private void removeContents(EntryPath directory) throws IOException {
        tree.list(directory, "", entry -> {
            EntryPath path = directory.child(entry.getName());
            if (EntryMode.isDirectory(entry)) removeContents(path);
            changes.add(new StoreChange.Delete(path));
            refreshLink(entry);
            commitIfLarge();
            return true;
        });
    }

    private void refreshLink(Entry entry) {
        if (!entry.getHardLinkId().isEmpty()) links.add(entry.getHardLinkId());
    }

    void commitIfLarge() throws IOException {
        if (changes.size() >= MAX_BATCH_CHANGES || bytes >= MAX_BATCH_BYTES) commit();
    }

    /** Commits the batch, if it has any changes. */
    void commit() throws IOException {
        if (!changes.isEmpty()) commit(position);
    }

    /** Commits the batch with a new position. */
    void commit(CopyPosition next) throws IOException {
        for (ByteString link : links) changes.add(new StoreChange.PutValue(link, source.value(link)));
        // Check after all reads: another filer may have taken over the address since the batch began.
        int signature = source.configuration().getSignature();
        if (signature != next.signature()) {
            throw new IOException("the filer's store changed during the copy: expected signature " + next.signature()
                    + ", got " + signature);
        }
        changes.add(next.write());
        store.apply(List.copyOf(changes));
        position = next;
        changes.clear();
        links.clear();
        bytes = 0;
    }
}
