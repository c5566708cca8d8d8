package dev.kelpfs.namespace.store.external;

import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NameOrder;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Lists a directory whose entries are being moved from an old path to a new one. */
final class MovingDirectoryListing {
    private static final int PAGE_SIZE = 500;

    private final DatabaseEntries stored;
    private final EntryPath oldPath;
    private final EntryPath newPath;

    MovingDirectoryListing(DatabaseEntries stored, EntryPath oldPath, EntryPath newPath) {
        this.stored = stored;
        this.oldPath = oldPath;
        this.newPath = newPath;
    }

    void list(NameRange range, Predicate<Entry> visitor) throws IOException {
        NameRange rest = range;
        while (true) {
            // Read the old path first: an entry that was moved before that read is then guaranteed to be at the new
            // path.
            List<Entry> atOldPath = page(oldPath, rest);
            List<Entry> atNewPath = page(newPath, rest);
            TreeMap<String, Entry> both = new TreeMap<>(NameOrder.BY_BYTES);
            atOldPath.forEach(entry -> both.put(entry.getName(), entry));
            atNewPath.forEach(entry -> both.putIfAbsent(entry.getName(), entry));
            // A full page may be followed by more names, so drop everything after its last name.
            if (atOldPath.size() == PAGE_SIZE)
                both.tailMap(atOldPath.getLast().getName(), false).clear();
            if (atNewPath.size() == PAGE_SIZE)
                both.tailMap(atNewPath.getLast().getName(), false).clear();
            for (Entry entry : both.values()) {
                if (!visitor.test(entry)) return;
            }
            if (atOldPath.size() < PAGE_SIZE && atNewPath.size() < PAGE_SIZE) return;
            rest = range.continuedAfter(both.lastKey());
        }
    }

    private List<Entry> page(EntryPath directory, NameRange range) throws IOException {
        List<Entry> page = new ArrayList<>();
        stored.list(directory, range, entry -> {
            page.add(entry);
            return page.size() < PAGE_SIZE;
        });
        return page;
    }
}
