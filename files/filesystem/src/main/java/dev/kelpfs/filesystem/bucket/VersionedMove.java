package dev.kelpfs.filesystem.bucket;

import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.filesystem.object.FolderEntry;
import dev.kelpfs.namespace.DeleteOptions;
import dev.kelpfs.namespace.NamespaceException;
import dev.kelpfs.namespace.NamespaceException.Reason;
import dev.kelpfs.namespace.Parents;
import dev.kelpfs.namespace.RenameOptions;
import dev.kelpfs.namespace.WriteOptions;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A rename in a versioned bucket. As with S3's copy and delete, each file gets a new version under its new name and a delete marker under the old one, but all in one commit.
 */
final class VersionedMove {
    /** Bounds the size of the commit. Clients copy larger directories themselves, as they do between buckets. */
    private static final int MAX_ENTRIES = 4000;

    private final BucketChanges changes;
    private final RenameOptions options;
    private final Instant now;
    private final Map<EntryPath, Entry> moved = new LinkedHashMap<>();

    VersionedMove(BucketChanges changes, RenameOptions options, Instant now) {
        this.changes = changes;
        this.options = options;
        this.now = now;
    }

    /**
     * Renames an entry within its bucket.
     *
     * @return the entry as it was
     */
    Entry run(EntryPath from, EntryPath to) throws NamespaceException, IOException {
        if (to.isBelow(from))
            throw new NamespaceException(Reason.INVALID, "cannot move " + from + " into itself (" + to + ")");
        Entry source = changes.find(from).orElseThrow(() -> new NamespaceException(Reason.NOT_FOUND, from));
        if (from.equals(to)) return source;
        if (!options.createsParents()) changes.requireParents(to, Parents.REQUIRED);
        requireReplaceable(source, to);
        collect(from, source);
        WriteOptions writing = WriteOptions.DEFAULT.complete().from(options.origin());
        // Directories first, so that the files are applied together and their copies are ordered at once.
        for (boolean directories : List.of(true, false)) {
            for (Map.Entry<EntryPath, Entry> each : moved.entrySet()) {
                if (EntryMode.isDirectory(each.getValue()) != directories) continue;
                changes.create(each.getKey().moved(from, to), renamed(each.getValue()), writing);
                if (!directories)
                    changes.delete(
                            each.getKey(), DeleteOptions.DEFAULT.keepingData().from(options.origin()));
            }
        }
        changes.delete(from, DeleteOptions.DEFAULT.recursively().from(options.origin()), false);
        return source;
    }

    private void requireReplaceable(Entry source, EntryPath to) throws NamespaceException, IOException {
        Optional<Entry> target = changes.find(to);
        options.target().check(target);
        if (target.isEmpty()) return;
        if (!options.replaces()) throw new NamespaceException(Reason.ALREADY_EXISTS, to);
        boolean isDirectory = EntryMode.isDirectory(target.get());
        if (isDirectory != EntryMode.isDirectory(source))
            throw new NamespaceException(isDirectory ? Reason.IS_DIRECTORY : Reason.IS_FILE, to);
        if (isDirectory && !changes.inside(to).children(to, NameRange.ALL, 1).isEmpty())
            throw new NamespaceException(Reason.NOT_EMPTY, to);
        // Otherwise the new file would count as a change to the old one.
        if (!isDirectory) changes.delete(to, DeleteOptions.DEFAULT.from(options.origin()));
    }

    private void collect(EntryPath path, Entry entry) throws NamespaceException, IOException {
        moved.put(path, entry);
        if (moved.size() > MAX_ENTRIES)
            throw new NamespaceException(
                    Reason.CROSS_BUCKET,
                    "a versioned bucket renames at most " + MAX_ENTRIES
                            + " entries at once; copy the directory instead");
        if (!EntryMode.isDirectory(entry)) return;
        for (Entry child : changes.inside(path).children(path, NameRange.ALL, MAX_ENTRIES)) {
            EntryPath below = path.child(child.getName());
            ObjectView view = changes.view(below);
            if (EntryMode.isDirectory(child)
                    && view.latest(view.rules().location(below)).isPresent())
                throw new NamespaceException(
                        Reason.NOT_PERMITTED,
                        below + " is both an object and a directory; move the object through S3 first");
            collect(below, changes.find(below).orElse(child));
        }
    }

    private Entry renamed(Entry entry) {
        Entry.Builder next = (EntryMode.isDirectory(entry)
                        ? FolderEntry.of(entry).directory()
                        : entry)
                .toBuilder().clearHardLinkId().clearHardLinkCounter();
        next.getAttributesBuilder().setCtime(now.getEpochSecond()).setCtimeNs(now.getNano());
        return next.build();
    }
}
