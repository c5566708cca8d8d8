package dev.kelpfs.tables;

import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.entry.SnapshotPaths;
import dev.kelpfs.entry.TableAttributes;
import dev.kelpfs.entry.TableAttributes.Reference;
import dev.kelpfs.filerclient.Listing;
import dev.kelpfs.filesystem.object.FolderEntry;
import dev.kelpfs.fs.Changes;
import dev.kelpfs.tables.TableException.Reason;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Marks, releases and deletes the files of the tables in one bucket, which are named by key. Thread-safe.
 *
 * <p>Source: docs/design/tables.md, Protected files.
 */
public final class TableFiles {
    /** The maximum number of files in one transaction. Their entries list their chunks, so they can be large. */
    static final int BATCH_SIZE = 64;

    private final Directories directories;
    private final String bucket;

    TableFiles(Directories directories, String bucket) {
        this.directories = directories;
        this.bucket = bucket;
    }

    /** Receives files. */
    @FunctionalInterface
    public interface Visitor {
        void visit(String key, Entry file) throws IOException;
    }

    /** Returns the file with this key, if any. */
    public Optional<Entry> find(String key) throws IOException {
        return directories.files().find(directories.path(bucket, key)).filter(EntryMode::isRegular);
    }

    /** Visits all files below a directory. */
    public void walk(String directory, Visitor visitor) throws IOException {
        Listing children = directories.files().list(directories.path(bucket, directory));
        while (children.hasNext()) {
            Entry entry = children.next();
            String key = directory + "/" + entry.getName();
            if (EntryMode.isRegular(entry)) visitor.visit(key, entry);
            else if (EntryMode.isDirectory(entry) && !entry.containsExtended(SnapshotPaths.MARKER)) walk(key, visitor);
        }
    }

    /**
     * Marks files as referenced.
     *
     * @param mustExist whether to reject a missing file rather than skip it
     */
    public void protect(List<String> keys, Reference reference, boolean mustExist) throws IOException {
        inBatches(keys, (changes, batch) -> protect(changes, batch, reference, mustExist));
    }

    void protect(Changes changes, List<String> keys, Reference reference, boolean mustExist) throws IOException {
        for (String key : keys) {
            EntryPath path = directories.path(bucket, key);
            Optional<Entry> file = changes.find(path).filter(EntryMode::isRegular);
            if (mustExist && (file.isEmpty() || file.get().getAttributes().getTtlSec() > 0)) {
                throw Reason.INVALID.failure("Cannot commit: " + TableLocations.url(bucket, key)
                        + (file.isEmpty() ? " does not exist" : " has a TTL and would expire"));
            }
            if (file.isPresent() && !isNewer(file.get(), reference)) changes.put(path, reference.addTo(file.get()));
        }
    }

    /**
     * Ends the protection of files that a table no longer references.
     *
     * @param examined the version in which they are unreferenced; files that a later version has added are kept
     */
    public void release(List<String> keys, Reference examined) throws IOException {
        inBatches(keys, (changes, batch) -> {
            for (String key : batch) release(changes, directories.path(bucket, key), examined);
        });
    }

    /** Like {@link #release}, but also deletes the files and the directories that this leaves empty. */
    public void delete(List<String> keys, Reference examined) throws IOException {
        inBatches(keys, (changes, batch) -> {
            for (String key : batch) {
                EntryPath path = directories.path(bucket, key);
                if (release(changes, path, examined)) changes.delete(path);
            }
        });
        for (EntryPath parent : keys.stream()
                .map(key -> directories.path(bucket, key).parent())
                .distinct()
                .toList()) removeIfEmpty(parent);
    }

    /** Returns whether the file exists and this table does not protect it any longer. */
    static boolean release(Changes changes, EntryPath path, Reference examined) throws IOException {
        Optional<Entry> file = changes.find(path).filter(EntryMode::isRegular);
        if (file.isEmpty() || isNewer(file.get(), examined)) return false;
        // The mark of another table stays, so that the filer rejects the deletion if that table still exists.
        if (Reference.of(file.get()).map(Reference::tableId).equals(Optional.of(examined.tableId()))) {
            changes.put(
                    path,
                    file.get().toBuilder()
                            .removeExtended(TableAttributes.REFERENCE)
                            .build());
        }
        return true;
    }

    private static boolean isNewer(Entry file, Reference than) {
        return Reference.of(file)
                .filter(mark -> mark.tableId().equals(than.tableId()) && mark.version() > than.version())
                .isPresent();
    }

    private void removeIfEmpty(EntryPath directory) throws IOException {
        if (!directory.isBelow(directories.path(bucket))) return;
        if (!directories.children(directory, NameRange.ALL, 1, entry -> true).isEmpty()) return;
        boolean isRemoved = directories.files().change(List.of(directory), changes -> {
            boolean isUnused = changes.find(directory)
                            .filter(entry -> EntryMode.isDirectory(entry)
                                    && FolderEntry.of(entry).isDisposable())
                            .isPresent()
                    && changes.isEmpty(directory);
            if (isUnused) changes.delete(directory);
            return isUnused;
        });
        if (isRemoved) removeIfEmpty(directory.parent());
    }

    private interface Batch {
        void apply(Changes changes, List<String> keys) throws IOException;
    }

    private void inBatches(List<String> keys, Batch step) throws IOException {
        for (int from = 0; from < keys.size(); from += BATCH_SIZE) {
            List<String> batch = keys.subList(from, Math.min(keys.size(), from + BATCH_SIZE));
            List<EntryPath> paths =
                    batch.stream().map(key -> directories.path(bucket, key)).toList();
            directories.files().change(paths, changes -> {
                step.apply(changes, batch);
                return batch;
            });
        }
    }
}
