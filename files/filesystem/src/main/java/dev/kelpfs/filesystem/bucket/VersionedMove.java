package dev.kelpfs.filesystem.bucket;

import com.google.protobuf.ByteString;
import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.entry.WriteAttributes;
import dev.kelpfs.filesystem.object.FolderEntry;
import dev.kelpfs.filesystem.quota.BucketUsage;
import dev.kelpfs.fs.EncryptedContentException;
import dev.kelpfs.namespace.DeleteOptions;
import dev.kelpfs.namespace.NamespaceException;
import dev.kelpfs.namespace.NamespaceException.Reason;
import dev.kelpfs.namespace.Parents;
import dev.kelpfs.namespace.RenameOptions;
import dev.kelpfs.namespace.WriteOptions;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A rename in a versioned bucket. As with S3's copy and delete, each file gets a new version under its new name and a delete marker under the old one, but both in one commit. A directory that is too large for one commit moves in batches. Until the last one the two directories name each other, so that repeating an interrupted rename completes it, and no other rename takes the rest. Not thread-safe.
 *
 * <p>Source: docs/design/buckets.md, Renames.
 */
final class VersionedMove {
    private static final int MAX_BATCH_ENTRIES = 1000;
    /** A commit holds each entry about five times, in rows and events, and must fit into the replicated log. */
    private static final int MAX_BATCH_BYTES = 768 << 10;
    /** How often the source is walked, since other clients may add to the part that has been moved. */
    private static final int MAX_PASSES = 5;

    private final BucketFiles files;
    private final EntryPath from;
    private final EntryPath to;
    private final RenameOptions options;
    private final Instant now;

    /**
     * The state after a batch.
     *
     * @param next where the next batch starts; empty if the rename is complete
     */
    private record Progress(Entry source, Optional<EntryPath> next) {}

    VersionedMove(BucketFiles files, EntryPath from, EntryPath to, RenameOptions options) {
        this.files = files;
        this.from = from;
        this.to = to;
        this.options = options;
        this.now = files.parts().clock().instant();
    }

    /**
     * Renames an entry within its bucket.
     *
     * @return the entry as it was
     * @throws IOException also for a rejection after part of a directory has been moved
     */
    Entry run() throws NamespaceException, IOException {
        if (to.isBelow(from))
            throw new NamespaceException(Reason.INVALID, "cannot move " + from + " into itself (" + to + ")");
        files.stored().loadTree(from);
        Progress progress = files.run(List.of(from, to), changes -> new Batch(changes, from).moveAll());
        if (progress.next.isEmpty()) return progress.source;
        if (BucketChanges.isHurried(options.origin())) throw NamespaceException.slow();
        files.requireRoom(to, retainedBytes(from));
        progress = moveBatch(from);
        try {
            for (int passes = 1; progress.next.isPresent(); progress = moveBatch(progress.next.get())) {
                if (progress.next.get().equals(from) && ++passes > MAX_PASSES)
                    throw new NamespaceException(Reason.BUSY, "other clients keep writing to " + from);
            }
            return progress.source;
        } catch (NamespaceException e) {
            throw new IOException(
                    "only part of " + from + " was moved to " + to + " (" + e.getMessage()
                            + "); repeat the rename to move the rest",
                    e);
        }
    }

    private Progress moveBatch(EntryPath start) throws NamespaceException, IOException {
        return files.run(List.of(from, to), changes -> new Batch(changes, start).movePart());
    }

    /** Returns by how much moving a tree grows the bucket. Rejects a tree with a file that cannot be moved. */
    private long retainedBytes(EntryPath directory) throws NamespaceException, IOException {
        ObjectView view = files.view(directory);
        long bytes = 0;
        for (List<Entry> page = view.children(directory, NameRange.ALL, MAX_BATCH_ENTRIES);
                !page.isEmpty();
                page = view.children(directory, NameRange.after(page.getLast().getName()), MAX_BATCH_ENTRIES)) {
            for (Entry child : page) {
                EntryPath path = directory.child(child.getName());
                boolean isDirectory = EntryMode.isDirectory(child);
                if (isDirectory) bytes += retainedBytes(path);
                Entry file = isDirectory ? view.object(path).orElse(Entry.getDefaultInstance()) : child;
                if (EntryContent.needsCustomerKey(file))
                    throw new NamespaceException(
                            Reason.NOT_PERMITTED, path + " is " + EncryptedContentException.REASON);
                if (WriteAttributes.isRetained(file)) bytes += BucketUsage.size(file);
            }
        }
        return bytes;
    }

    /** One attempt of one commit. It takes the entries in depth-first order. */
    private final class Batch {
        private final BucketChanges changes;
        private final EntryPath start;
        /** Parents precede their children. */
        private final Map<EntryPath, Entry> directories = new LinkedHashMap<>();

        private final Map<EntryPath, Entry> objects = new LinkedHashMap<>();
        /** The directories whose last entry is in this batch. Children precede their parents. */
        private final List<EntryPath> walked = new ArrayList<>();

        private int entries;
        private long bytes;

        Batch(BucketChanges changes, EntryPath start) {
            this.changes = changes;
            this.start = start;
        }

        /** Moves everything, or nothing if that does not fit. */
        Progress moveAll() throws NamespaceException, IOException {
            Entry source = source();
            if (from.equals(to)) return new Progress(source, Optional.empty());
            requireTarget(source);
            if (collect(from, source).isPresent()) return new Progress(source, Optional.of(from));
            changes.actFor(options.origin());
            move();
            return new Progress(source, Optional.empty());
        }

        Progress movePart() throws NamespaceException, IOException {
            Entry source = source();
            requireTarget(source);
            Optional<EntryPath> next = collect(from, source);
            if (move()) {
                // The client's receipt belongs to the last commit only.
                changes.actFor(options.origin());
                return new Progress(source, Optional.empty());
            }
            Entry target = renamed(source).toBuilder()
                    .putExtended(WriteAttributes.RENAME, identity(marked(source)))
                    .build();
            changes.create(to, target, writing());
            return new Progress(source, Optional.of(next.orElse(from)));
        }

        /** Records the target in the source, and returns the source as it is then. */
        private Entry marked(Entry source) throws NamespaceException, IOException {
            if (startedTarget(source).equals(Optional.of(to))) return source;
            Entry marked = FolderEntry.of(source).directory().toBuilder()
                    .putExtended(WriteAttributes.RENAME_TARGET, ByteString.copyFromUtf8(to.toString()))
                    .build();
            return changes.edit(from, _ -> marked, writing());
        }

        /** Rejects a source of which a part has moved elsewhere, for as long as that directory waits for the rest. */
        private void requireNoOtherTarget(Entry source) throws NamespaceException, IOException {
            Optional<EntryPath> other = startedTarget(source).filter(path -> !path.equals(to));
            if (other.isPresent() && isTargetOf(source, files.find(other.get())))
                throw new NamespaceException(
                        Reason.NOT_PERMITTED,
                        from + " is being moved to " + other.get() + "; finish that rename first, or rename "
                                + other.get() + " to abandon it");
        }

        private Entry source() throws NamespaceException, IOException {
            return changes.find(from).orElseThrow(() -> new NamespaceException(Reason.NOT_FOUND, from));
        }

        private void requireTarget(Entry source) throws NamespaceException, IOException {
            if (!options.createsParents()) changes.requireParents(to, Parents.REQUIRED);
            requireNoOtherTarget(source);
            Optional<Entry> target = changes.find(to);
            if (isTargetOf(source, target)) return;
            options.target().check(target);
            if (target.isEmpty()) return;
            if (!options.replaces()) throw new NamespaceException(Reason.ALREADY_EXISTS, to);
            boolean isDirectory = EntryMode.isDirectory(target.get());
            if (isDirectory != EntryMode.isDirectory(source))
                throw new NamespaceException(isDirectory ? Reason.IS_DIRECTORY : Reason.IS_FILE, to);
            if (isDirectory && !isEmpty(to)) throw new NamespaceException(Reason.NOT_EMPTY, to);
        }

        private boolean isEmpty(EntryPath directory) throws IOException {
            return changes.inside(directory)
                    .children(directory, NameRange.ALL, 1)
                    .isEmpty();
        }

        /** Adds a tree to the batch, and returns the first path that does not fit. */
        private Optional<EntryPath> collect(EntryPath path, Entry entry) throws IOException {
            boolean isDirectory = EntryMode.isDirectory(entry);
            // An object with the name of the renamed directory itself stays, as it does when the directory is removed.
            Optional<Entry> object = isDirectory && path.equals(from) ? Optional.empty() : changes.findObject(path);
            // The way to the start does not count, so that every batch makes progress.
            if (!start.isWithin(path)) {
                bytes += object.orElse(entry).getSerializedSize()
                        + path.toString().length()
                        + to.toString().length();
                if (++entries > MAX_BATCH_ENTRIES || bytes > MAX_BATCH_BYTES) return Optional.of(path);
            }
            object.ifPresent(file -> objects.put(path, file));
            if (!isDirectory) return Optional.empty();
            directories.put(path, entry);
            NameRange range = start.isBelow(path) ? new NameRange(childTowardStart(path), true, "") : NameRange.ALL;
            // With the child that leads to the start and one more than fits, a full page always ends the batch.
            for (Entry child : changes.inside(path).children(path, range, MAX_BATCH_ENTRIES - entries + 2)) {
                Optional<EntryPath> next = collect(path.child(child.getName()), child);
                if (next.isPresent()) return next;
            }
            walked.add(path);
            return Optional.empty();
        }

        private String childTowardStart(EntryPath directory) {
            EntryPath child = start;
            while (!child.isIn(directory)) child = child.parent();
            return child.name();
        }

        /** Applies the batch, and returns whether nothing is left of the source. */
        private boolean move() throws NamespaceException, IOException {
            // Directories first, so that the files are applied together and their copies are ordered at once.
            for (Map.Entry<EntryPath, Entry> each : directories.entrySet())
                changes.create(each.getKey().moved(from, to), renamed(each.getValue()), writing());
            // A target directory was empty when the rename began, so an object in it was written since.
            boolean replaces = directories.isEmpty();
            for (Map.Entry<EntryPath, Entry> each : objects.entrySet())
                changes.moveObject(
                        each.getKey(), each.getKey().moved(from, to), renamed(each.getValue()), writing(), replaces);
            changes.flush();
            for (EntryPath directory : walked) {
                if (isEmpty(directory)) changes.delete(directory, DeleteOptions.DEFAULT.from(options.origin()), false);
            }
            return directories.isEmpty()
                    || changes.find(from).filter(EntryMode::isDirectory).isEmpty();
        }
    }

    private WriteOptions writing() {
        return WriteOptions.DEFAULT.complete().from(options.origin());
    }

    private static Optional<EntryPath> startedTarget(Entry source) {
        return Optional.ofNullable(source.getExtendedMap().get(WriteAttributes.RENAME_TARGET))
                .map(path -> EntryPath.parseStored(path.toStringUtf8()));
    }

    private boolean isTargetOf(Entry source, Optional<Entry> target) {
        return target.map(entry -> entry.getExtendedMap().get(WriteAttributes.RENAME))
                .equals(Optional.of(identity(source)));
    }

    /** Tells the source from a directory that takes its name later. */
    private ByteString identity(Entry source) {
        return ByteString.copyFromUtf8(
                source.getAttributes().getInode() + " " + source.getAttributes().getCrtime() + " " + from);
    }

    private Entry renamed(Entry entry) {
        Entry.Builder next = (EntryMode.isDirectory(entry)
                        ? FolderEntry.of(entry).directory()
                        : entry)
                .toBuilder()
                        .clearHardLinkId()
                        .clearHardLinkCounter()
                        .removeExtended(WriteAttributes.RENAME)
                        .removeExtended(WriteAttributes.RENAME_TARGET);
        next.getAttributesBuilder().setCtime(now.getEpochSecond()).setCtimeNs(now.getNano());
        return next.build();
    }
}
