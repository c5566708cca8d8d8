package dev.kelpfs.namespace;

import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.Expiry;
import dev.kelpfs.namespace.NamespaceException.Reason;
import dev.kelpfs.namespace.changelog.ConflictException;
import dev.kelpfs.namespace.changelog.HeldJournal;
import dev.kelpfs.namespace.changelog.Origin;
import dev.kelpfs.namespace.store.EntryStore;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Deletes entries and directory trees. */
final class Deletes {
    private final EntryStore store;
    private final PathLocks locks;
    private final BucketPaths buckets;
    private final PathGuard guard;
    private final StoredData data;

    Deletes(EntryStore store, PathLocks locks, BucketPaths buckets, PathGuard guard, StoredData data) {
        this.data = data;
        this.store = store;
        this.locks = locks;
        this.buckets = buckets;
        this.guard = guard;
    }

    /** Deletes an entry if it exists. */
    void delete(LockedTransaction change, EntryPath path, DeleteOptions options)
            throws NamespaceException, IOException {
        change.held.require(path);
        change.requireLive(path);
        Optional<Entry> current = change.entries.find(path);
        options.precondition().check(current);
        if (current.isEmpty()) {
            deleteBelow(change, path, options);
            return;
        }
        change.held.requireLink(current.get());
        guard.requireRemovable(path, current.get(), change);
        boolean isDirectory = EntryMode.isDirectory(current.get());
        boolean isBucket = isDirectory && buckets.isBucket(path);
        // A replicated namespace deletes the objects one by one and then the empty volumes: the masters could not tell
        // a deposed leader's late request to drop the collection from a current one, and would drop a recreated bucket.
        boolean isHeld = isBucket && holdsData(change, path);
        boolean dropsCollection = isBucket && !isHeld && !change.isReplicated() && isOnlyOwner(path, current.get());
        boolean isLinked = false;
        if (isDirectory) {
            if (!options.recursive() && !change.entries.isEmpty(path))
                throw new NamespaceException(Reason.NOT_EMPTY, path);
            // Fail up front rather than after part of the tree has been deleted.
            change.requireNoSnapshots(path);
            store.requireListableTree(path);
            guard.requireRemovableBelow(path, change);
            isLinked = dropsCollection && LinkedBuckets.hasLinks(change, path);
            dropsCollection &= !isLinked;
            clear(
                    change,
                    path,
                    options.deletesData() && !dropsCollection,
                    options.origin().ofSideEffect());
        }
        Entry removed = isDirectory ? requireStillDirectory(change, path, current.get()) : current.get();
        remove(change, path, removed, options.deletesData(), options.origin());
        if (dropsCollection) change.steps().deleteCollection(path.name());
        else if (isBucket && change.isReplicated() && !isShared(path, current.get()))
            change.steps().pruneCollection(path.name());
        else if (isLinked || (isHeld && !change.isReplicated())) change.steps().pruneCollection(path.name());
        if (isHeld) change.steps().pruneCollectionLater(path);
    }

    /** Returns whether a bucket's collection has held data, or would have once the bucket's files are deleted. */
    private boolean holdsData(LockedTransaction change, EntryPath bucket) throws IOException {
        return change.retention().mayHoldBelow(bucket)
                || new HeldJournal(store, store, buckets::of).usage().containsKey(bucket.name());
    }

    /**
     * Checks that a tree can be deleted.
     *
     * @throws NamespaceException if anything at or below the path is protected
     */
    void requireDeletable(LockedTransaction change, EntryPath path) throws NamespaceException, IOException {
        if (holdsData(change, path))
            throw new NamespaceException(
                    Reason.INVALID,
                    "the deleted data of " + path
                            + " is retained, so its collection cannot be dropped; delete the bucket instead, then use fs.purge");
        Optional<Entry> current = change.entries.find(path);
        if (current.isPresent()) guard.requireRemovable(path, current.get(), change);
        guard.requireRemovableBelow(path, change);
        if (buckets.isBucket(path) && LinkedBuckets.hasLinks(change, path))
            throw new NamespaceException(
                    Reason.INVALID,
                    "files outside " + path
                            + " may be hard links to its data; delete only the bucket, not its collection");
    }

    /**
     * Checks that only this namespace uses a collection.
     *
     * @throws NamespaceException if it may hold data of other filers' files
     */
    void requireOnlyOwner(String collection) throws NamespaceException, IOException {
        if (data.files(collection) == 0 || data.isSoleNamespace()) return;
        throw new NamespaceException(
                Reason.INVALID,
                "collection " + collection
                        + " may contain data from filers with a different namespace, including stopped ones (see"
                        + " cluster.ps); nothing was deleted. Use s3.bucket.delete in weed shell to delete only the bucket"
                        + " and its own data");
    }

    /** Returns whether the bucket is the only user of its collection. */
    private boolean isOnlyOwner(EntryPath path, Entry bucket) {
        return !isShared(path, bucket) && data.isSoleNamespace();
    }

    /** Returns whether other files of this namespace use the bucket's collection. */
    private boolean isShared(EntryPath path, Entry bucket) {
        return BucketPaths.sharesCollection(bucket)
                || guard.hasCollection(path.name())
                || data.isDefaultCollection(path.name());
    }

    /** Deletes the children of a directory that has no entry itself. Files can be stored without a parent entry. */
    private void deleteBelow(LockedTransaction change, EntryPath path, DeleteOptions options)
            throws NamespaceException, IOException {
        if (change.entries.isEmpty(path)) return;
        if (!options.recursive()) throw new NamespaceException(Reason.NOT_EMPTY, path);
        change.requireNoSnapshots(path);
        guard.requireRemovableBelow(path, change);
        clear(change, path, options.deletesData(), options.origin().ofSideEffect());
    }

    /** Deletes everything in a directory, using several commits if it is very large. */
    void clear(LockedTransaction change, EntryPath directory, boolean deletesData, Origin origin)
            throws NamespaceException, IOException {
        TreeWalk.below(directory, change.entries, new TreeVisitor() {
            @Override
            public boolean enter(EntryPath path, Entry entry) throws NamespaceException, IOException {
                if (!EntryMode.isDirectory(entry)) removeContent(path, entry);
                return true;
            }

            @Override
            public void leave(EntryPath path, Entry entry) throws NamespaceException, IOException {
                removeContent(path, entry);
            }

            private void removeContent(EntryPath path, Entry listed) throws NamespaceException, IOException {
                Optional<Entry> current = revalidated(change, path, listed);
                if (current.isEmpty()) return;
                Entry entry = current.get();
                if (change.entries.isExpired(entry)) expire(change, path, entry);
                else if (!entry.getHardLinkId().isEmpty()) removeLink(change, path, entry, deletesData, origin);
                else remove(change, path, entry, deletesData, origin);
                change.commitIfLarge();
            }
        });
        if (change.isReplicated() && !change.entries.isEmpty(directory)) throw new ConflictException();
    }

    /**
     * Reads a listed entry again if other filers may have changed it. Its listing may belong to a batch that is already
     * committed, in which case the next commit would not validate it.
     */
    private static Optional<Entry> revalidated(LockedTransaction change, EntryPath path, Entry listed)
            throws IOException {
        if (!change.isReplicated()) return Optional.of(listed);
        Optional<Entry> current = change.entries.stored(path);
        if (current.filter(EntryMode::isDirectory).isPresent() && !change.entries.isEmpty(path))
            throw new ConflictException();
        return current;
    }

    /** Reads a cleared directory again, because another filer may have moved or replaced it between two batches. */
    private static Entry requireStillDirectory(LockedTransaction change, EntryPath path, Entry directory)
            throws IOException {
        return revalidated(change, path, directory)
                .filter(EntryMode::isDirectory)
                .orElseThrow(ConflictException::new);
    }

    private void remove(LockedTransaction change, EntryPath path, Entry entry, boolean deletesData, Origin origin)
            throws NamespaceException, IOException {
        // Another filer may have created a snapshot since an earlier batch checked.
        if (EntryMode.isDirectory(entry)) change.requireNoSnapshots(path);
        change.steps().delete(path, entry, deletesData, origin);
        boolean unneeded = HardLinks.removed(change.steps(), entry, change.entries.nowSeconds());
        if (!unneeded) LinkedBuckets.unlinked(change, buckets, path);
        if (unneeded && deletesData && !guard.rule(path).getDisableChunkDeletion()) {
            change.steps().releaseData(path, buckets.isInUpload(path), entry.getChunksList(), List.of());
        }
    }

    /**
     * Removes one path of a hard-linked file. The shared state is reread under the link's lock, because it can be
     * modified through the file's other paths.
     */
    private void removeLink(LockedTransaction change, EntryPath path, Entry entry, boolean deletesData, Origin origin)
            throws NamespaceException, IOException {
        locks.run(List.of(PathLocks.linkKey(entry.getHardLinkId())), link -> {
            remove(change, path, change.entries.stored(path).orElse(entry), deletesData, origin);
            return change.commit();
        });
    }

    /** Removes an expired entry. Its data expires with its volume, which has the same TTL. */
    static void expire(LockedTransaction change, EntryPath path, Entry entry) {
        if (!Expiry.isGatewayObject(entry)) {
            change.steps().deleteQuietly(path);
            return;
        }
        change.steps().delete(path, entry, true, Origin.LOCAL);
    }
}
