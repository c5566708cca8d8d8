package dev.kelpfs.filesystem.bucket;

import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.filesystem.EntryLookup;
import dev.kelpfs.fs.Changes;
import dev.kelpfs.namespace.DeleteOptions;
import dev.kelpfs.namespace.NamespaceException;
import dev.kelpfs.namespace.Precondition;
import dev.kelpfs.namespace.WriteOptions;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A namespace transaction in the form that {@code ObjectVersions} expects.
 *
 * @param options those of the write that the changes carry out
 * @param replaces whether that write replaces a file, rather than editing it
 * @param deletesData whether deletions include the data
 */
record StoredEntries(dev.kelpfs.namespace.Changes changes, WriteOptions options, boolean replaces, boolean deletesData)
        implements Changes {
    /** Carries a rejection through code that only knows {@link IOException}. */
    static final class Rejected extends RuntimeException {
        private static final long serialVersionUID = 1L;

        final NamespaceException rejection;

        Rejected(NamespaceException rejection) {
            super(null, null, false, false);
            this.rejection = rejection;
        }
    }

    /** Returns a lookup that locks what it reads, and sees the transaction's own changes. */
    static EntryLookup lookup(dev.kelpfs.namespace.Changes changes) {
        return new EntryLookup() {
            @Override
            public Optional<Entry> find(EntryPath path) throws IOException {
                return changes.find(path);
            }

            @Override
            public void list(EntryPath directory, NameRange range, Predicate<Entry> visitor) throws IOException {
                changes.list(directory, range, visitor::test);
            }
        };
    }

    StoredEntries keepingData() {
        return new StoredEntries(changes, options, replaces, false);
    }

    @Override
    public Optional<Entry> find(EntryPath path) throws IOException {
        return changes.find(path);
    }

    @Override
    public boolean isEmpty(EntryPath directory) throws IOException {
        boolean[] isEmpty = {true};
        changes.list(directory, NameRange.ALL, _ -> isEmpty[0] = false);
        return isEmpty[0];
    }

    @Override
    public void put(EntryPath path, Entry entry) throws IOException {
        try {
            if (replaces) changes.create(path, entry, options);
            else changes.edit(path, _ -> entry, options);
        } catch (NamespaceException e) {
            throw new Rejected(e);
        }
    }

    @Override
    public void putUnfinished(EntryPath path, Entry entry) throws IOException {
        new StoredEntries(changes, WriteOptions.DEFAULT.from(options.origin()), replaces, deletesData).put(path, entry);
    }

    @Override
    public void delete(EntryPath path) throws IOException {
        delete(path, deletesData);
    }

    @Override
    public void deleteKeepingData(EntryPath path) throws IOException {
        delete(path, false);
    }

    private void delete(EntryPath path, boolean withData) throws IOException {
        try {
            changes.delete(path, new DeleteOptions(Precondition.NONE, true, withData, options.origin()));
        } catch (NamespaceException e) {
            throw new Rejected(e);
        }
    }
}
