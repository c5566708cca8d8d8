package dev.kelpfs.filer.copy;

import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NameOrder;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/** Copies every entry that the source lists, and removes the target's other entries. Not thread-safe. */
final class FullScan {
    private static final int PAGE_ENTRIES = 1000;

    private final FilerClient source;
    private final StoredTree target;
    private final CopyWriter writer;
    private final AtomicLong copied;

    FullScan(FilerClient source, StoredTree target, CopyWriter writer, AtomicLong copied) {
        this.source = source;
        this.target = target;
        this.writer = writer;
        this.copied = copied;
    }

    /** Copies everything below a directory. The caller commits the last batch. */
    void copy(EntryPath directory) throws IOException {
        String after = "";
        while (true) {
            List<Entry> page = source.list(directory.toString(), after, "", PAGE_ENTRIES);
            removeStale(directory, after, page);
            for (Entry entry : page) {
                EntryPath path = directory.child(entry.getName());
                if (path.equals(Digests.EVENT_FILES)) continue;
                writer.put(path, entry);
                writer.commitIfLarge();
                copied.incrementAndGet();
                if (EntryMode.isDirectory(entry)) copy(path);
            }
            if (page.size() < PAGE_ENTRIES) return;
            after = page.getLast().getName();
        }
    }

    /** Removes the target's entries in the page's range of names that the page does not simply overwrite. */
    private void removeStale(EntryPath directory, String after, List<Entry> page) throws IOException {
        Map<String, Entry> listed = new HashMap<>();
        page.forEach(entry -> listed.put(entry.getName(), entry));
        target.list(directory, after, stored -> {
            if (page.size() >= PAGE_ENTRIES
                    && NameOrder.BY_BYTES.compare(
                                    stored.getName(), page.getLast().getName())
                            > 0) return false;
            Entry current = listed.get(stored.getName());
            if (current == null
                    || EntryMode.isDirectory(current) != EntryMode.isDirectory(stored)
                    || !current.getHardLinkId().equals(stored.getHardLinkId())) {
                writer.remove(directory.child(stored.getName()), stored);
                writer.commitIfLarge();
            }
            return true;
        });
    }
}
