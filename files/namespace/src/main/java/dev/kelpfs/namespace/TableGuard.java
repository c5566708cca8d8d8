package dev.kelpfs.namespace;

import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.TableAttributes;
import dev.kelpfs.entry.TableAttributes.Reference;
import dev.kelpfs.namespace.NamespaceException.Reason;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.util.Optional;

/**
 * Keeps tables readable by protecting their catalog entries and the files that their metadata references. Stateless.
 *
 * <p>Source: docs/design/tables.md, Protected files.
 */
final class TableGuard {
    private TableGuard() {}

    /** Checks that an entry may be deleted or renamed. */
    static void requireRemovable(EntryPath path, Entry entry, Entries entries) throws NamespaceException, IOException {
        if (entry.containsExtended(TableAttributes.STATE)
                || entry.containsExtended(TableAttributes.LOCATION)
                || isReferenced(path, entry, entries)) throw inUse(path);
    }

    /**
     * Checks that an entry may be written.
     *
     * @param shared the state shared with other hard links; empty if there are none
     */
    static void requireWritable(
            EntryPath path, Optional<Entry> current, Optional<Entry> shared, Entry next, Entries entries)
            throws NamespaceException, IOException {
        if (TableAttributes.isTableBucket(next) && BucketPaths.hasVersions(next)) {
            throw new NamespaceException(
                    Reason.NOT_PERMITTED, path + " is a table bucket, which cannot have versioning or Object Lock");
        }
        // The other names of a hard link are unknown, so its reference counts wherever it is.
        Optional<Entry> linked = shared.filter(file -> Reference.of(file).isPresent());
        if (linked.isPresent() && EntryRules.hasDifferentData(linked.get(), next)) throw inUse(path);
        if (current.isPresent()
                && isReferenced(path, current.get(), entries)
                && EntryRules.hasDifferentData(current.get(), next)) throw inUse(path);
    }

    private static boolean isReferenced(EntryPath path, Entry file, Entries entries) throws IOException {
        Optional<Reference> reference = Reference.of(file);
        if (reference.isEmpty()) return false;
        for (EntryPath directory = path.parent(); !directory.isRoot(); directory = directory.parent()) {
            Optional<String> owner =
                    entries.find(directory).map(entry -> TableAttributes.text(entry, TableAttributes.LOCATION));
            if (owner.equals(reference.map(Reference::tableId))) return true;
        }
        return false;
    }

    private static NamespaceException inUse(EntryPath path) {
        return new NamespaceException(
                Reason.WRITE_ONCE,
                path + " is in use by an Iceberg table; expire the snapshots that reference it, or drop the table");
    }
}
