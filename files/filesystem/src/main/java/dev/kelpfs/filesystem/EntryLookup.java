package dev.kelpfs.filesystem;

import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.fs.Changes;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Predicate;

/** Reads filer entries, inside or outside a transaction. */
public interface EntryLookup {
    Optional<Entry> find(EntryPath path) throws IOException;

    /** Lists a directory in byte order of the names, until the visitor returns false. */
    void list(EntryPath directory, NameRange range, Predicate<Entry> visitor) throws IOException;

    /**
     * Returns a lookup that runs within a transaction and locks the entries it finds. Listings do not see the
     * transaction's own writes, so list a directory after looking it up and before making any changes.
     */
    static EntryLookup in(Changes changes, EntryLookup files) {
        return new EntryLookup() {
            @Override
            public Optional<Entry> find(EntryPath path) throws IOException {
                return changes.find(path);
            }

            @Override
            public void list(EntryPath directory, NameRange range, Predicate<Entry> visitor) throws IOException {
                files.list(directory, range, visitor);
            }
        };
    }
}
