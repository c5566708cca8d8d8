package dev.kelpfs.namespace;

import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;

/**
 * Visits everything below a directory, depth first in byte order of the names, visiting each directory before and after
 * its contents. Memory use is bounded by reading smaller pages at greater depths.
 */
final class TreeWalk {
    private static final int PAGE_ENTRIES = 1024;
    private static final int PAGE_BYTES = 4 << 20;

    private final Entries entries;
    private final Deque<Level> levels = new ArrayDeque<>();

    /** A directory on the current path. */
    private final class Level {
        final EntryPath path;
        final Entry directory;
        private final int pageBytes = PAGE_BYTES >> Math.min(levels.size(), Integer.SIZE - 1);
        private String last;
        private Iterator<Entry> page = List.<Entry>of().iterator();

        Level(EntryPath path, Entry directory, String last) {
            this.path = path;
            this.directory = directory;
            this.last = last;
        }

        boolean hasNext() throws IOException {
            if (!page.hasNext())
                page = entries.page(path, NameRange.after(last), PAGE_ENTRIES, pageBytes)
                        .iterator();
            return page.hasNext();
        }

        Entry next() {
            Entry next = page.next();
            last = next.getName();
            return next;
        }
    }

    private TreeWalk(Entries entries) {
        this.entries = entries;
    }

    /** Visits everything below the directory, but not the directory itself. */
    static void below(EntryPath directory, Entries entries, TreeVisitor visitor)
            throws NamespaceException, IOException {
        TreeWalk walk = new TreeWalk(entries);
        walk.levels.push(walk.new Level(directory, Entry.getDefaultInstance(), ""));
        walk.run(visitor);
    }

    /** Resumes an earlier walk after the given visited entry. */
    static void resume(EntryPath directory, EntryPath entered, Entries entries, TreeVisitor visitor)
            throws NamespaceException, IOException {
        TreeWalk walk = new TreeWalk(entries);
        Deque<EntryPath> ancestors = new ArrayDeque<>();
        for (EntryPath path = entered; path.isBelow(directory); path = path.parent()) ancestors.push(path);
        EntryPath above = directory;
        for (EntryPath next : ancestors) {
            walk.levels.push(
                    walk.new Level(above, entries.stored(above).orElse(Entry.getDefaultInstance()), next.name()));
            above = next;
        }
        walk.levels.push(walk.new Level(above, entries.stored(above).orElse(Entry.getDefaultInstance()), ""));
        walk.run(visitor);
    }

    private void run(TreeVisitor visitor) throws NamespaceException, IOException {
        while (true) {
            Level level = levels.element();
            if (level.hasNext()) {
                Entry entry = level.next();
                EntryPath path = level.path.child(entry.getName());
                boolean descend = visitor.enter(path, entry);
                if (descend && EntryMode.isDirectory(entry)) levels.push(new Level(path, entry, ""));
            } else {
                levels.pop();
                if (levels.isEmpty()) return;
                visitor.leave(level.path, level.directory);
            }
        }
    }
}
