package dev.kelpfs.admin.files;

import dev.kelpfs.admin.ProgressMeter;
import dev.kelpfs.entry.EntryName;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.filerclient.Listing;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** Walks a filer's directories page by page, so that memory use does not grow with directory size. */
public final class EntryWalk {

    private final FilerClient filer;
    private final Runnable onEntry;

    public EntryWalk(FilerClient filer) {
        this(filer, () -> {});
    }

    /**
     * Creates a walk that reports progress.
     *
     * @param progress counts the visited entries
     */
    public EntryWalk(FilerClient filer, ProgressMeter progress) {
        this(filer, () -> progress.add(1, 0));
    }

    private EntryWalk(FilerClient filer, Runnable onEntry) {
        this.filer = filer;
        this.onEntry = onEntry;
    }

    /** Receives entries one at a time. */
    @FunctionalInterface
    public interface Visitor {
        void visit(String directory, Entry entry) throws IOException;
    }

    /**
     * Visits the entries of one directory in name order.
     *
     * @param prefix visit only names with this prefix
     */
    public void children(String directory, String prefix, Visitor visitor) throws IOException {
        for (Listing entries = filer.list(directory, prefix); entries.hasNext(); ) {
            Entry entry = entries.next();

            visitor.visit(directory, entry);
            onEntry.run();
        }
    }

    /** Visits all entries under a directory breadth-first; each directory is visited before its children. */
    public void below(String directory, Visitor visitor) throws IOException {
        Deque<String> queue = new ArrayDeque<>(List.of(directory));
        while (!queue.isEmpty()) {
            children(queue.poll(), "", (parent, entry) -> {
                visitor.visit(parent, entry);
                if (entry.getIsDirectory()) queue.add(join(parent, entry.getName()));
            });
        }
    }

    public static String join(String directory, String name) {
        return new EntryName(directory, name).path();
    }
}
