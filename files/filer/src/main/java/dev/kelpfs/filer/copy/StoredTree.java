package dev.kelpfs.filer.copy;

import com.google.protobuf.ByteString;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.Expiry;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.namespace.EntryVisitor;
import dev.kelpfs.namespace.store.EntryStore;
import dev.kelpfs.namespace.store.StoreChange;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads the target store directly, in pages, so that the store can be written during a traversal. */
final class StoredTree {
    private static final int PAGE_ENTRIES = 500;

    /** Receives the pages of a traversal. */
    @FunctionalInterface
    interface PageVisitor {
        /** Handles a page that was just read, and returns false to stop. */
        boolean visit(EntryPath directory, List<Entry> page) throws IOException;
    }

    private final EntryStore store;
    private final InstantSource clock;

    StoredTree(EntryStore store, InstantSource clock) {
        this.store = store;
        this.clock = clock;
    }

    List<Entry> page(EntryPath directory, String after) throws IOException {
        List<Entry> page = new ArrayList<>();
        store.list(
                directory,
                NameRange.after(after).expecting(PAGE_ENTRIES),
                entry -> page.add(entry) && page.size() < PAGE_ENTRIES);
        return page;
    }

    /** Lists the stored entries after a name, until the visitor returns false. */
    void list(EntryPath directory, String after, EntryVisitor visitor) throws IOException {
        for (List<Entry> page = page(directory, after); !page.isEmpty(); page = next(directory, page)) {
            for (Entry entry : page) if (!visitor.visit(entry)) return;
        }
    }

    private List<Entry> next(EntryPath directory, List<Entry> page) throws IOException {
        return page.size() < PAGE_ENTRIES
                ? List.of()
                : page(directory, page.getLast().getName());
    }

    /** Lists a directory as a filer on this store would: with the shared state of hard links, and nothing expired. */
    void listVisible(EntryPath directory, EntryVisitor visitor) throws IOException {
        list(directory, "", stored -> {
            Optional<ByteString> shared =
                    stored.getHardLinkId().isEmpty() ? Optional.empty() : store.value(stored.getHardLinkId());
            Entry entry = shared.isEmpty()
                    ? stored
                    : Entry.parseFrom(shared.get()).toBuilder()
                            .setName(stored.getName())
                            .build();
            return isExpired(entry) || visitor.visit(entry);
        });
    }

    /** Visits all pages below a directory, and returns false if the visitor stopped the traversal. */
    boolean walk(EntryPath directory, PageVisitor visitor) throws IOException {
        for (List<Entry> page = page(directory, ""); !page.isEmpty(); page = next(directory, page)) {
            if (!visitor.visit(directory, page)) return false;
            for (Entry entry : page) {
                if (EntryMode.isDirectory(entry) && !walk(directory.child(entry.getName()), visitor)) return false;
            }
        }
        return true;
    }

    /** Removes the expired files in a page that was just read. The source removes its own without events. */
    void removeExpired(EntryPath directory, List<Entry> page) throws IOException {
        List<StoreChange> removals = new ArrayList<>();
        for (Entry entry : page) {
            if (!EntryMode.isDirectory(entry) && entry.getHardLinkId().isEmpty() && isExpired(entry))
                removals.add(new StoreChange.Delete(directory.child(entry.getName())));
        }
        if (!removals.isEmpty()) store.apply(removals);
    }

    private boolean isExpired(Entry entry) {
        return Expiry.isExpired(entry, clock.instant().getEpochSecond());
    }
}
