package dev.kelpfs.filesystem.bucket;

import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.filesystem.EntryLookup;
import dev.kelpfs.filesystem.object.FolderEntry;
import dev.kelpfs.filesystem.object.KeyLocation;
import dev.kelpfs.filesystem.object.ObjectVersions;
import dev.kelpfs.filesystem.object.PlainObjects;
import dev.kelpfs.filesystem.object.StoredObject;
import dev.kelpfs.filesystem.quota.BucketUsage;
import dev.kelpfs.namespace.BucketPaths;
import dev.kelpfs.namespace.Changes;
import dev.kelpfs.namespace.DeleteOptions;
import dev.kelpfs.namespace.EntryEdit;
import dev.kelpfs.namespace.EntryVisitor;
import dev.kelpfs.namespace.NamespaceException;
import dev.kelpfs.namespace.NamespaceException.Reason;
import dev.kelpfs.namespace.Parents;
import dev.kelpfs.namespace.Precondition;
import dev.kelpfs.namespace.WriteOptions;
import dev.kelpfs.namespace.changelog.Origin;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * One attempt of a transaction on the view. Changes to files under a bucket's rules are collected and applied together, so that a file that is deleted and written again gets one version. Everything else goes straight to the namespace. Not thread-safe.
 */
final class BucketChanges implements Changes {
    private static final int PAGE_ENTRIES = 1000;

    /** Aborts an attempt so that slow work can be done without locks. */
    static final class Unprepared extends RuntimeException {
        private static final long serialVersionUID = 1L;

        /** The buckets whose size must be counted. */
        final transient List<BucketRules> uncounted;

        Unprepared(List<BucketRules> uncounted) {
            super(null, null, false, false);
            this.uncounted = uncounted;
        }
    }

    private final BucketFiles files;
    private final BucketFiles.Parts parts;
    private final Changes stored;
    private final EntryLookup lookup;
    private final ObjectVersions versions;
    private final ContentCopies copies;
    private final boolean mayAbort;
    private final FoundFiles found;
    private final Map<EntryPath, FileChange> pending = new LinkedHashMap<>();
    private final Map<Optional<String>, BucketRules> rules = new HashMap<>(2);
    private final List<BucketUsage.Reservation> reservations = new ArrayList<>(0);
    private final Map<EntryPath, Entry> largeVersions = new HashMap<>(0);
    private Origin origin = Origin.LOCAL;

    /**
     * Starts an attempt.
     *
     * @param mayAbort false to do slow work under the locks, for an operation whose files keep changing
     */
    BucketChanges(BucketFiles files, Changes stored, ContentCopies copies, boolean mayAbort) {
        this.files = files;
        this.parts = files.parts();
        this.stored = stored;
        this.lookup = StoredEntries.lookup(stored);
        this.versions = new ObjectVersions(lookup, parts.random());
        this.copies = copies;
        this.mayAbort = mayAbort;
        this.found = new FoundFiles(parts.manifests(), parts.buckets());
    }

    /** Returns the view at a path. The bucket cannot change while anything in it is locked. */
    ObjectView view(EntryPath path) throws IOException {
        Optional<String> bucket = parts.buckets().of(path);
        if (bucket.isPresent() && !rules.containsKey(bucket)) {
            stored.find(path);
            rules.put(bucket, files.rules(path));
        }
        return new ObjectView(lookup, versions, rules.getOrDefault(bucket, BucketRules.NONE));
    }

    /** Returns the view of a directory's children. */
    ObjectView inside(EntryPath directory) throws IOException {
        if (!directory.isIn(parts.buckets().directory())) return view(directory);
        return new ObjectView(lookup, versions, files.rulesOfBucket(directory, stored.find(directory)));
    }

    @Override
    public void actFor(Origin client) {
        origin = client;
        stored.actFor(client);
    }

    @Override
    public Optional<Entry> find(EntryPath path) throws IOException {
        FileChange change = pending.get(path);
        if (change != null) return change.sent();
        Optional<Entry> entry = view(path).find(path);
        entry.ifPresent(file -> found.add(path, file));
        return entry;
    }

    @Override
    public void list(EntryPath directory, NameRange range, EntryVisitor visitor) throws IOException {
        flush();
        inside(directory).list(directory, range, visitor);
    }

    @Override
    public Entry create(EntryPath path, Entry entry, WriteOptions options) throws NamespaceException, IOException {
        return write(path, _ -> entry, options, true, Draft.NONE).entry();
    }

    @Override
    public Entry edit(EntryPath path, EntryEdit edit, WriteOptions options) throws NamespaceException, IOException {
        return write(path, edit, options, false, Draft.NONE).entry();
    }

    /**
     * The result of a write.
     *
     * @param before the entry that it replaces
     * @param change empty if the entry is stored already
     */
    record Result(Optional<Entry> before, Entry entry, Optional<FileChange> change) {}

    /**
     * Writes an entry.
     *
     * @param replaces whether to {@link #create} it, rather than {@link #edit} it
     */
    Result write(EntryPath path, EntryEdit edit, WriteOptions options, boolean replaces, Draft draft)
            throws NamespaceException, IOException {
        ObjectView view = view(path);
        view.rules().requireWritable(path);
        Optional<Entry> current = find(path);
        options.precondition().check(current);
        Entry entry = edit.apply(current);
        Optional<EntryPath> source = found.inOtherBucket(path, entry);
        if (source.isPresent()) throw BucketPaths.crossing(source.get(), path);
        boolean isDirectory = EntryMode.isDirectory(entry);
        if (current.isPresent() && EntryMode.isDirectory(current.get()) != isDirectory)
            throw new NamespaceException(isDirectory ? Reason.IS_FILE : Reason.IS_DIRECTORY, path);
        WriteOptions checked = new WriteOptions(
                Precondition.NONE,
                options.parents(),
                options.durable(),
                options.isComplete(),
                options.isSameContent(),
                options.origin());
        if (view.rules().isVersioned() && current.isEmpty()) requireParents(path, options.parents());
        if (isDirectory) flush();
        else if (isGoverned(path, view) || BucketRules.governs(entry)) {
            FileChange change = change(path, view);
            change.write(entry, checked, replaces, draft);
            return new Result(current, entry, Optional.of(change));
        }
        if (isDirectory && view.rules().isVersioned())
            new Directories(view, new StoredEntries(stored, checked.with(Parents.CREATED), replaces, true))
                    .put(path, entry);
        else if (replaces) stored.create(path, entry, checked);
        else stored.edit(path, _ -> entry, checked);
        return new Result(current, view.find(path).orElse(entry), Optional.empty());
    }

    private boolean isGoverned(EntryPath path, ObjectView view) throws IOException {
        return view.rules().governWrites()
                || pending.containsKey(path)
                || stored.find(path).filter(BucketRules::governs).isPresent();
    }

    private FileChange change(EntryPath path, ObjectView view) throws IOException {
        if (!pending.containsKey(path)) pending.put(path, new FileChange(path, view));
        return Objects.requireNonNull(pending.get(path));
    }

    /** Checks the parents as the view shows them. They cannot change while the path is locked. */
    void requireParents(EntryPath path, Parents handling) throws NamespaceException, IOException {
        if (handling != Parents.REQUIRED && handling != Parents.CREATED_UNLESS_FILE) return;
        for (EntryPath parent = path.parent(); ; parent = parent.parent()) {
            Optional<Entry> above = files.find(parent);
            if (above.filter(EntryMode::isDirectory).isPresent()) return;
            if (above.isPresent()) throw new NamespaceException(Reason.IS_FILE, parent);
            if (handling == Parents.REQUIRED) throw new NamespaceException(Reason.NOT_FOUND, parent);
        }
    }

    @Override
    public void delete(EntryPath path, DeleteOptions options) throws NamespaceException, IOException {
        delete(path, options, true);
    }

    /**
     * Deletes an entry.
     *
     * @param mayCommit whether a very large directory is deleted in several commits
     */
    void delete(EntryPath path, DeleteOptions options, boolean mayCommit) throws NamespaceException, IOException {
        ObjectView view = view(path);
        view.rules().requireVisible(path);
        Optional<Entry> current = find(path);
        options.precondition().check(current);
        DeleteOptions checked =
                new DeleteOptions(Precondition.NONE, options.recursive(), options.deletesData(), options.origin());
        if (current.filter(entry -> !EntryMode.isDirectory(entry)).isPresent() && isGoverned(path, view)) {
            deleteFile(path, view, checked);
            return;
        }

        if (pending.containsKey(path) || (current.isEmpty() && view.rules().isVersioned())) return;
        if (current.filter(EntryMode::isDirectory).isPresent()) flush();
        Optional<Entry> object = current.flatMap(Directories::objectOf);
        if (view.rules().isVersioned()) deleteDirectory(path, view, checked, mayCommit);
        else if (object.isPresent() && !files.holdsBuckets(path)) replaceDirectory(path, object.get(), checked);
        else if (current.isEmpty() || !files.holdsBuckets(path)) stored.delete(path, checked);
        else deleteBuckets(path, checked);
        if (!options.deletesData() && !view.rules().isVersioned()) found.release(path);
    }

    /** Deletes a directory, and leaves the object of the same name in its place. */
    private void replaceDirectory(EntryPath path, Entry object, DeleteOptions options)
            throws NamespaceException, IOException {
        // The object's data is in the directory's entry, and must not be deleted with it.
        ObjectView inside = inside(path);
        for (List<Entry> page = inside.children(path, NameRange.ALL, PAGE_ENTRIES);
                options.recursive() && !page.isEmpty();
                page = inside.children(path, NameRange.after(page.getLast().getName()), PAGE_ENTRIES)) {
            for (Entry child : page) stored.delete(path.child(child.getName()), options);
            stored.commitIfLarge();
        }
        stored.delete(path, options.keepingData());
        stored.create(path, object, WriteOptions.DEFAULT.withSameContent().from(options.origin()));
    }

    /** See {@link BucketFiles#deleteObjectAt}. */
    boolean deleteObjectAt(EntryPath directory, DeleteOptions options) throws NamespaceException, IOException {
        ObjectView view = view(directory);
        Optional<Entry> current = view.find(directory).filter(EntryMode::isDirectory);
        if (current.isEmpty()) return false;
        StoredEntries entries =
                new StoredEntries(stored, WriteOptions.DEFAULT.from(options.origin()), true, options.deletesData());
        if (view.rules().isVersioned()) {
            KeyLocation location = view.rules().location(directory);
            Optional<StoredObject> object = view.latest(location);
            if (object.isEmpty()) return false;
            options.precondition().check(object.map(StoredObject::entry));
            versions.delete(
                    entries,
                    view.rules().settings(),
                    location,
                    "",
                    parts.clock().instant());
            return true;
        }
        FolderEntry folder = FolderEntry.of(current.get());
        if (folder.object().isEmpty()) return false;
        options.precondition().check(current);
        PlainObjects.delete(entries, new KeyLocation(directory.parent(), directory.name()));
        return true;
    }

    /** Returns the object at a path in a versioned bucket, even if a directory hides it. */
    Optional<Entry> findObject(EntryPath path) throws IOException {
        Optional<Entry> object = view(path).object(path);
        object.ifPresent(file -> found.add(path, file));
        return object;
    }

    /**
     * Moves an object that {@link #findObject} has returned, and leaves the directories at both paths as they are.
     *
     * @param replaces whether an object at the target is replaced, rather than a reason to reject the move
     */
    void moveObject(EntryPath from, EntryPath to, Entry renamed, WriteOptions options, boolean replaces)
            throws NamespaceException, IOException {
        boolean exists = findObject(to).isPresent();
        if (exists && !replaces) throw new NamespaceException(Reason.ALREADY_EXISTS, to);
        DeleteOptions deleting = DeleteOptions.DEFAULT.from(options.origin());
        FileChange target = change(to, view(to));
        // Otherwise the new file would count as a change to the old one.
        if (exists) target.delete(deleting);
        target.write(renamed, options, true, Draft.NONE);
        change(from, view(from)).delete(deleting.keepingData());
    }

    private void deleteFile(EntryPath path, ObjectView view, DeleteOptions options) throws IOException {
        FileChange change = change(path, view);
        // A file that only exists within this transaction is how a client asks for data to be deleted.
        if (options.deletesData() && change.sent().isPresent()) {
            found.index();
            stored.deleteData(path, found.ownChunks(change.sent().get()), Entry.getDefaultInstance());
        }
        change.delete(options);
    }

    private void deleteDirectory(EntryPath path, ObjectView view, DeleteOptions options, boolean mayCommit)
            throws NamespaceException, IOException {
        List<Entry> page = view.children(path, NameRange.ALL, options.recursive() ? PAGE_ENTRIES : 1);
        if (!options.recursive() && !page.isEmpty()) throw new NamespaceException(Reason.NOT_EMPTY, path);
        while (!page.isEmpty()) {
            for (Entry child : page) {
                delete(path.child(child.getName()), options, mayCommit);
                // A directory may have hidden an object of the same name.
                if (EntryMode.isDirectory(child)) delete(path.child(child.getName()), options, mayCommit);
            }
            flush();
            if (mayCommit) stored.commitIfLarge();
            page = view.children(path, NameRange.after(page.getLast().getName()), PAGE_ENTRIES);
        }
        WriteOptions marking = WriteOptions.DEFAULT.from(options.origin());
        new Directories(view, new StoredEntries(stored, marking, false, true))
                .remove(path, parts.clock().instant());
    }

    /** Deletes a bucket or a directory above all buckets. As in S3, incomplete uploads do not prevent it, but versions do. */
    private void deleteBuckets(EntryPath path, DeleteOptions options) throws NamespaceException, IOException {
        EntryPath all = parts.buckets().directory();
        if (!options.recursive()
                && !inside(path).children(path, NameRange.ALL, 1).isEmpty())
            throw new NamespaceException(Reason.NOT_EMPTY, path);
        List<EntryPath> buckets = new ArrayList<>();
        if (path.isIn(all)) buckets.add(path);
        else stored.list(all, NameRange.ALL, bucket -> buckets.add(all.child(bucket.getName())));
        for (EntryPath bucket : buckets) {
            if (!inside(bucket).rules().isVersioned()) continue;
            boolean[] isEmpty = {true};
            stored.list(
                    bucket, NameRange.ALL, entry -> isEmpty[0] = entry.getName().equals(KeyLocation.UPLOADS));
            if (!isEmpty[0])
                throw new NamespaceException(
                        Reason.NOT_EMPTY,
                        bucket + " holds object versions; delete them through S3 or with s3.bucket.delete");
        }
        stored.delete(path, options.recursively());
    }

    /** Applies the collected changes. */
    void flush() throws IOException {
        if (pending.isEmpty()) return;
        Instant now = parts.clock().instant();
        for (FileChange change : pending.values()) {
            if (change.releasesData()) found.release(change.path);
        }
        try {
            for (FileChange change : pending.values()) change.plan(found, copies, now);
            reserveSpace(now);
            if (copies.hasOrders()) prepareCopies();
        } catch (NamespaceException e) {
            throw new StoredEntries.Rejected(e);
        }
        for (FileChange change : pending.values()) change.deleteOld(stored);
        for (FileChange change : pending.values()) change.apply(stored, copies, now, parts.random());
        for (FileChange change : pending.values()) change.addLargeVersion(largeVersions);
        pending.clear();
    }

    /** Returns whether a change comes from a remote client that waits only for the usual request timeout. */
    static boolean isHurried(Origin origin) {
        return origin.client().filter(client -> !client.id().getIsPatient()).isPresent();
    }

    private void prepareCopies() throws NamespaceException, IOException {
        if (isHurried(origin) && copies.orderedBytes() > BucketFiles.MAX_HURRIED_BYTES) throw NamespaceException.slow();
        if (mayAbort) throw new Unprepared(List.of());
        copies.makeOrdered();
    }

    /** Rejects an empty file that could not get a single byte, before it is left behind or has replaced the old content. */
    private void requireRoomForData(BucketRules full, long freedBytes) throws IOException {
        if (mayAbort && !parts.usage().isCounted(full.bucket())) throw new Unprepared(List.of(full));
        parts.usage().requireOneByte(full.bucket(), full.settings().getQuota(), freedBytes);
    }

    private void reserveSpace(Instant now) throws IOException {
        Map<BucketRules, Long> growth = new HashMap<>();
        for (FileChange change : pending.values()) {
            if (change.rules().settings().getQuota() <= 0) continue;
            growth.merge(change.rules(), change.growth(now), Long::sum);
            if (change.startsDraft()) requireRoomForData(change.rules(), -change.growth(now));
        }
        growth.values().removeIf(bytes -> bytes <= 0);
        List<BucketRules> uncounted = growth.keySet().stream()
                .filter(each -> !parts.usage().isCounted(each.bucket()))
                .toList();
        if (mayAbort && !uncounted.isEmpty()) throw new Unprepared(uncounted);
        for (Map.Entry<BucketRules, Long> each : growth.entrySet())
            reservations.add(parts.usage()
                    .require(each.getKey().bucket(), each.getKey().settings().getQuota(), each.getValue()));
    }

    /** Returns the new versions that need manifests, by their stored paths, which callers do not know. */
    Map<EntryPath, Entry> largeVersions() {
        return largeVersions;
    }

    /** Frees the reserved space, once the attempt has been committed or abandoned. */
    void end() {
        reservations.forEach(BucketUsage.Reservation::release);
    }

    @Override
    public void deleteData(EntryPath path, List<FileChunk> chunks, Entry successor) {
        stored.deleteData(path, chunks, successor);
    }

    @Override
    public void commitIfLarge() throws IOException {
        flush();
        stored.commitIfLarge();
    }

    @Override
    public void report(Entry written) {
        stored.report(written);
    }
}
