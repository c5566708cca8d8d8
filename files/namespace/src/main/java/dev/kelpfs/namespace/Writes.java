package dev.kelpfs.namespace;

import dev.kelpfs.entry.DeletedDirectory;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.Expiry;
import dev.kelpfs.entry.ImpliedDirectory;
import dev.kelpfs.namespace.NamespaceException.Reason;
import dev.kelpfs.namespace.changelog.ChangeLog;
import dev.kelpfs.namespace.changelog.DroppedCollections;
import dev.kelpfs.namespace.changelog.Origin;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.filer.FilerConf.PathConf;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/** Writes individual entries and creates their parent directories. */
final class Writes {
    private final BucketPaths buckets;
    private final PathGuard guard;
    private final DefaultTtl ttl;
    private final StoredData data;

    Writes(BucketPaths buckets, PathGuard guard, DefaultTtl ttl, StoredData data) {
        this.data = data;
        this.buckets = buckets;
        this.guard = guard;
        this.ttl = ttl;
    }

    /**
     * Writes an entry.
     *
     * @param alwaysNotify whether a no-op write also emits an event
     * @return the resulting entry
     */
    Entry write(LockedTransaction change, EntryPath path, EntryEdit edit, WriteOptions options, boolean alwaysNotify)
            throws NamespaceException, IOException {
        change.held.require(path);
        change.requireLive(path);
        if (options.parents() != Parents.IGNORED && !path.parent().isRoot())
            change.steps().readAhead(List.of(path, path.parent()));
        Optional<Entry> current = change.entries.find(path);
        if (current.isPresent()) change.held.requireLink(current.get());
        options.precondition().check(current);
        PathConf rule = guard.rule(path);
        Entry edited = ImpliedDirectory.unmark(edit.apply(current));
        if (ChangeLog.isReservedKey(edited.getHardLinkId()))
            throw new NamespaceException(Reason.INVALID, "the hard link id of " + path + " is reserved for the filer");
        change.held.requireLink(edited);
        // A link is created by writing both names in one transaction.
        if (!edited.getHardLinkId().isEmpty())
            buckets.requireLink(change.linkedPaths.computeIfAbsent(edited.getHardLinkId(), _ -> path), path);
        Optional<Entry> shared =
                options.isSameContent() ? Optional.empty() : HardLinks.ofOtherLinks(change.entries, current, edited);
        Entry ruled = options.isSameContent() ? edited : PathGuard.keepProtection(rule, shared, edited);
        Entry sent = options.isComplete() ? guard.protect(rule, current, ruled, change.entries.nowSeconds()) : ruled;
        // Skip the default TTL: internal rewrites set the TTL themselves, and linking or moving must not make an
        // existing file expire.
        boolean keepsTtl = options.isSameContent()
                || change.moveTargets.contains(path)
                || (current.isEmpty() && shared.isPresent());
        int ttlSeconds = keepsTtl ? sent.getAttributes().getTtlSec() : ttl.ofEntry(path, sent, current, change.entries);
        Entry accepted =
                EntryRules.accept(path, sent, current, options.isComplete(), ttlSeconds, change.entries.nowSeconds());
        Entry all = options.isSameContent()
                ? accepted
                : EntryRules.withRestartedTtl(current, accepted, change.entries.nowSeconds());
        Entry visible = options.isSameContent()
                ? EntryRules.withoutHidden(all)
                : PathGuard.protectReadOnly(rule, current, EntryRules.withoutHidden(all), change.entries.nowSeconds());
        Entry next = buckets.isBucket(path)
                        && current.filter(BucketPaths::sharesCollection).isPresent()
                ? BucketPaths.sharingCollection(visible)
                : visible;
        if (!alwaysNotify && current.isPresent() && current.get().equals(next)) return next;
        if (!options.isSameContent()) {
            guard.requireWritable(path, rule, current, next, change.entries.nowSeconds());
            guard.requireShared(path, shared, next, change.entries.nowSeconds());
            TableGuard.requireWritable(path, current, shared, next, change.entries);
        }

        if (options.durable() || rule.getFsync()) change.steps().syncOnCommit();
        prepareParents(change, path, next, options);
        Entry stored = current.isEmpty() && EntryMode.isDirectory(next) ? newDirectory(change, path, next, next) : next;
        if (current.isPresent()) change.steps().replace(path, current.get(), stored, options.origin());
        else change.steps().create(path, stored, options.origin());
        List<FileChunk> candidates = new ArrayList<>(all == visible ? List.of() : all.getChunksList());
        boolean isUnneeded = HardLinks.replaced(change.steps(), current, stored, change.entries.nowSeconds());
        if (isUnneeded) current.ifPresent(old -> candidates.addAll(old.getChunksList()));
        else LinkedBuckets.unlinked(change, buckets, path);
        List<FileChunk> dropped = EntryRules.dropped(candidates, stored);
        boolean keepsData = rule.getDisableChunkDeletion() && !options.isSameContent();
        if (!keepsData)
            change.steps().releaseData(path, buckets.isInUpload(path), dropped, EntryRules.keptBeside(dropped, stored));
        return stored;
    }

    /**
     * Prepares a new directory entry for storage. If it is a bucket whose collection already contains other data, the
     * bucket is marked so that deleting it does not drop the collection. When in doubt the bucket is marked, which only
     * makes deleting it slower.
     *
     * @param first the entry whose write creates the directory
     */
    private Entry newDirectory(LockedTransaction change, EntryPath path, Entry directory, Entry first)
            throws NamespaceException, IOException {
        if (!buckets.isBucket(path)) return directory;
        requireNoOldData(change, path, first);
        long files;
        try {
            files = data.files(path.name());
        } catch (IOException e) {
            return BucketPaths.sharingCollection(directory);
        }
        if (files == 0) LinkedBuckets.forget(change, path);
        return files <= first.getChunksCount() ? directory : BucketPaths.sharingCollection(directory);
    }

    /**
     * Checks that the data of a deleted bucket with the same name is not still being removed, which would also remove
     * the new bucket's data.
     *
     * @param first the entry whose write creates the bucket; its data is lost if it was stored before the old bucket
     *     was deleted
     */
    private void requireNoOldData(LockedTransaction change, EntryPath newDirectory, Entry first)
            throws NamespaceException, IOException {
        DroppedCollections dropped = change.droppedCollections();
        if (!dropped.awaitDeleted(newDirectory.name())) {
            throw new NamespaceException(
                    Reason.BUSY,
                    "data of deleted bucket \"" + newDirectory.name()
                            + "\" is still being removed, which requires a master and the volume servers;"
                            + " try again later or use another name");
        }
        for (FileChunk chunk : first.getChunksList()) {
            if (!dropped.isDroppedSince(newDirectory.name(), chunk.getModifiedTsNs())) continue;
            throw new NamespaceException(
                    Reason.NOT_FOUND,
                    "bucket \"" + newDirectory.name() + "\" was deleted while the file was being stored");
        }
    }

    private void prepareParents(LockedTransaction change, EntryPath path, Entry entry, WriteOptions options)
            throws NamespaceException, IOException {
        switch (options.parents()) {
            case CREATED -> createParents(change, path, entry, options.origin());
            case IMPLIED -> createParents(change, path, entry, options.origin(), ParentKind.IMPLIED);
            case CREATED_UNLESS_FILE -> {
                requireNoFileAbove(change, path);
                createParents(change, path, entry, options.origin());
            }
            case REQUIRED -> requireDirectoryAbove(change, path);
            case IGNORED -> {}
        }
    }

    /** Checks that the parent is a directory. Ancestors cannot move while the path is locked. */
    static void requireDirectoryAbove(LockedTransaction change, EntryPath path) throws NamespaceException, IOException {
        EntryPath directory = path.parent();
        if (directory.isRoot()) return;
        Entry above =
                change.entries.find(directory).orElseThrow(() -> new NamespaceException(Reason.NOT_FOUND, directory));
        if (!EntryMode.isDirectory(above)) throw new NamespaceException(Reason.IS_FILE, directory);
    }

    private static void requireNoFileAbove(LockedTransaction change, EntryPath path)
            throws NamespaceException, IOException {
        for (EntryPath parent = path.parent(); !parent.isRoot(); parent = parent.parent()) {
            Optional<Entry> above = change.entries.find(parent);
            if (above.isEmpty()) continue;
            if (!EntryMode.isDirectory(above.get())) throw new NamespaceException(Reason.IS_FILE, parent);
            return;
        }
    }

    private enum ParentKind {
        ORDINARY,
        IMPLIED
    }

    /**
     * Creates missing parent directories, top down. An ancestor that is a file becomes a directory, unless it has a
     * TTL.
     */
    void createParents(LockedTransaction change, EntryPath path, Entry child, Origin origin)
            throws NamespaceException, IOException {
        createParents(change, path, child, origin, ParentKind.ORDINARY);
    }

    private void createParents(LockedTransaction change, EntryPath path, Entry child, Origin origin, ParentKind kind)
            throws NamespaceException, IOException {
        Deque<EntryPath> missing = new ArrayDeque<>();
        for (EntryPath parent = path.parent(); !parent.isRoot(); parent = parent.parent()) {
            Optional<Entry> above = change.entries
                    .find(parent)
                    .filter(entry -> EntryMode.isDirectory(entry) && !DeletedDirectory.isDeleted(entry));
            if ((kind == ParentKind.IMPLIED ? above : ImpliedDirectory.hide(above)).isPresent()) break;
            missing.push(parent);
        }
        if (missing.isEmpty()) return;
        change.held.require(missing.element());
        for (EntryPath parent : missing) {
            Optional<Entry> file = change.entries.find(parent);
            buckets.requireValidName(parent);
            // A file with a TTL cannot become a directory: its data would expire but the directory would not.
            boolean hasTtl = file.isPresent() && Expiry.secondsLeft(file.get(), change.entries.nowSeconds()) > 0;
            if (hasTtl) {
                throw new NamespaceException(
                        Reason.INVALID, parent + " is a file with a TTL; nothing can be stored below it");
            }
            if (file.isPresent()) {
                Entry directory = DeletedDirectory.unmark(ImpliedDirectory.unmark(EntryRules.asDirectory(file.get())));
                change.steps().createParent(parent, newDirectory(change, parent, directory, child), origin);
            } else {
                Entry newDirectory = newDirectory(
                        change, parent, EntryRules.parentOf(child, parent, change.entries.nowSeconds()), child);
                change.steps()
                        .createParent(
                                parent,
                                kind == ParentKind.IMPLIED ? ImpliedDirectory.mark(parent, newDirectory) : newDirectory,
                                origin);
            }
        }
    }
}
