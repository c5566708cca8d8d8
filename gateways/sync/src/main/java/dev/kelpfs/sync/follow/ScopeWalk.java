package dev.kelpfs.sync.follow;

import dev.kelpfs.entry.EntryName;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.filerclient.Listing;
import dev.kelpfs.sync.follow.Change.Located;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;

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
        visit(filer, scope, scope.directory(), visitor);
    }

    private static void visit(FilerClient filer, Scope scope, String directory, Visitor visitor)
            throws IOException, InterruptedException {
        for (Listing entries = filer.list(directory); entries.hasNext(); ) {
            Entry entry = entries.next();
            String path = new EntryName(directory, entry.getName()).path();
            if (!scope.contains(path)) continue;
            visitor.visit(new Located(path, entry), entry.getSerializedSize());
            if (entry.getIsDirectory()) visit(filer, scope, path, visitor);
        }
    }
}
