package dev.kelpfs.filesystem;

import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.filesystem.FileTree.Changes;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Predicate;

/** Reads filer entries, inside or outside a transaction. */
public interface EntryLookup {
    Optional<Entry> find(EntryPath path) throws IOException;

    /** Lists a directory in byte order of the names, until the visitor returns false. */
    void list(EntryPath directory, NameRange names, Predicate<Entry> visitor) throws IOException;

    /**
     * Returns a lookup within a transaction, which locks the entries it finds. Listings show the state before the
     * transaction, so they must precede any changes, and the directory must have been looked up first.
     */
    static EntryLookup in(Changes changes, FileTree files) {
        return new EntryLookup() {
            @Override
            public Optional<Entry> find(EntryPath path) throws IOException {
                return changes.find(path);
            }

            @Override
            public void list(EntryPath directory, NameRange names, Predicate<Entry> visitor) throws IOException {
                files.list(directory, names, visitor);
            }
        };
    }
}
