package dev.kelpfs.sync.follow;

import dev.kelpfs.entry.EntryName;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.filerclient.Listing;
import dev.kelpfs.sync.follow.Change.Located;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.util.function.Predicate;

/**
 * Walks all entries in a scope, visiting each directory before its children. Holds one page per open directory in
 * memory.
 */
public final class ScopeWalk {

    /** Callback for each entry. */
    @FunctionalInterface
    public interface Visitor {
        /**
         * Visits one entry.
         *
         * @param bytes the entry's size in memory
         */
        void visit(Located entry, int bytes) throws IOException, InterruptedException;
    }

    private ScopeWalk() {}

    public static void visit(FilerClient filer, Scope scope, Visitor visitor) throws IOException, InterruptedException {
        visit(filer, scope, _ -> true, visitor);
    }

    /** Like {@link #visit(FilerClient, Scope, Visitor)}, but lists only the subdirectories that a predicate accepts. */
    static void visit(FilerClient filer, Scope scope, Predicate<Entry> isListed, Visitor visitor)
            throws IOException, InterruptedException {
        visit(filer, scope, scope.directory(), isListed, visitor);
    }

    private static void visit(
            FilerClient filer, Scope scope, String directory, Predicate<Entry> isListed, Visitor visitor)
            throws IOException, InterruptedException {
        for (Listing entries = filer.list(directory); entries.hasNext(); ) {
            Entry entry = entries.next();
            String path = new EntryName(directory, entry.getName()).path();
            if (!scope.contains(path)) continue;
            visitor.visit(new Located(path, entry), entry.getSerializedSize());
            if (entry.getIsDirectory() && isListed.test(entry)) visit(filer, scope, path, isListed, visitor);
        }
    }
}
