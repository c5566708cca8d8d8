package dev.kelpfs.namespace.store.external;

import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.Expiry;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.filerstore.FilerStore;
import dev.kelpfs.filerstore.RowChange;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * Moves everything below a directory in batches. Each entry is written to its new path before it is removed from the
 * old one, and a directory is removed after its contents, so everything remains reachable after a crash.
 */
final class ContentsMover {
    private static final int BATCH_SIZE = 500;

    private final FilerStore database;
    private final DatabaseEntries stored;
    private final InstantSource clock;

    ContentsMover(FilerStore database, DatabaseEntries stored, InstantSource clock) {
        this.database = database;
        this.stored = stored;
        this.clock = clock;
    }

    /** A directory being moved, identified by its old path, and the listing cursor within it. */
    private static final class Level {
        final EntryPath path;
        final Entry directory;
        String last = "";

        Level(EntryPath path, Entry directory) {
            this.path = path;
            this.directory = directory;
        }
    }

    void move(EntryPath from, EntryPath to) throws IOException {
        Deque<Level> levels = new ArrayDeque<>(List.of(new Level(from, Entry.getDefaultInstance())));
        while (true) {
            Level level = levels.element();
            List<Entry> page = new ArrayList<>();
            stored.list(level.path, NameRange.after(level.last), entry -> {
                page.add(entry);
                return page.size() < BATCH_SIZE && !EntryMode.isDirectory(entry);
            });
            if (page.isEmpty()) {
                levels.pop();
                if (levels.isEmpty()) return;
                move(List.of(level.directory), level.path.parent(), from, to);
                continue;
            }
            Entry last = page.getLast();
            level.last = last.getName();
            if (EntryMode.isDirectory(last)) {
                page.removeLast();
                levels.push(new Level(level.path.child(last.getName()), last));
            }
            move(page, level.path, from, to);
        }
    }

    private void move(List<Entry> entries, EntryPath directory, EntryPath from, EntryPath to) throws IOException {
        if (entries.isEmpty()) return;
        long now = clock.instant().getEpochSecond();
        String next = directory.moved(from, to).toString();
        List<RowChange> puts = new ArrayList<>();
        List<RowChange> deletes = new ArrayList<>();
        for (Entry entry : entries) {
            puts.add(new RowChange.Put(next, entry.getName(), RowValue.encode(entry), Expiry.secondsLeft(entry, now)));
            deletes.add(new RowChange.Delete(directory.toString(), entry.getName()));
        }
        database.write(puts);
        database.write(deletes);
    }
}
