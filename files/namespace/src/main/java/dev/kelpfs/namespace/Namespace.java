package dev.kelpfs.namespace;

import dev.kelpfs.core.Ttl;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.namespace.NamespaceException.Reason;
import dev.kelpfs.namespace.changelog.ChangeLog;
import dev.kelpfs.namespace.changelog.EntryVersion;
import dev.kelpfs.namespace.changelog.Origin;
import dev.kelpfs.namespace.rules.PathRules;
import dev.kelpfs.namespace.store.EntryStore;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.filer.FuseAttributes;
import dev.kelpfs.wire.filer.SubscribeMetadataResponse;
import dev.kelpfs.wire.kelp.DirectoryMove;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutorService;
import java.util.function.Supplier;

/**
 * The files and directories of a filer. Changes and their events are atomic, also if the process crashes; only the
 * deletion of a directory with very many entries can be incomplete. Safe for all threads; calls block for a limited
 * time.
 *
 * <p>All methods throw {@link IOException} if the store failed; it is unknown then whether a change was made. Requests
 * that are impossible or not allowed fail with a {@link NamespaceException} and change nothing.
 */
public final class Namespace implements AutoCloseable {
    private static final int ROOT_MODE = EntryMode.DIRECTORY | 0755;
    /** Steps in one transaction of a change that need not be atomic, because others wait while it is written. */
    private static final int DEFAULT_STEPS = 1000;
    private static final int MAX_STEPS_IN_CHANGE = 20_000;

    private final EntryStore store;
    private final ChangeLog log;
    private final InstantSource clock;
    private final BucketPaths buckets;
    private final PathLocks locks = new PathLocks();
    private final Entries entries;
    private final DefaultTtl ttl;
    private final Writes writes;
    private final Deletes deletes;
    private final Renames renames;
    private final MovedFiles moved;
    private final RenameEventPublisher announcer;
    private final ReplicatedStates replicated;
    private final Entry root;

    private Namespace(
            EntryStore store, ChangeLog log, InstantSource clock, BucketPaths buckets, Supplier<PathRules> rules, StoredData data,
            ExecutorService threads) {
        this.store = store;
        this.log = log;
        this.clock = clock;
        this.buckets = buckets;
        this.entries = new Entries(() -> store, clock);
        PathGuard guard = new PathGuard(rules, buckets);
        this.ttl = new DefaultTtl(guard, buckets);
        this.writes = new Writes(buckets, guard, ttl, data);
        this.deletes = new Deletes(store, locks, buckets, guard, data);
        this.renames = new Renames(buckets, guard, writes, deletes);
        this.announcer = new RenameEventPublisher(store, entries, log, locks, threads);
        this.moved = new MovedFiles(this, rules, ttl, entries, data);
        this.replicated = new ReplicatedStates(log, writes);
        long now = entries.nowSeconds();
        this.root = Entry.newBuilder().setIsDirectory(true)
                .setAttributes(FuseAttributes.newBuilder().setFileMode(ROOT_MODE).setMtime(now).setCrtime(now).setCtime(now).setAtime(now))
                .build();
    }

    /**
     * Opens the namespace of a store, and completes interrupted renames. The store stays open after {@link #close}.
     *
     * @param rules called for every change, because the rules can change
     */
    public static Namespace open(EntryStore store, ChangeLog log, InstantSource clock, BucketPaths buckets, Supplier<PathRules> rules)
            throws IOException {
        return open(store, log, clock, buckets, rules, StoredData.NONE, RenameEventPublisher.threads());
    }

    /** The same. @param data of the files */
    public static Namespace open(
            EntryStore store, ChangeLog log, InstantSource clock, BucketPaths buckets, Supplier<PathRules> rules, StoredData data)
            throws IOException {
        return open(store, log, clock, buckets, rules, data, RenameEventPublisher.threads());
    }

    /** The same. @param threads for the contents of renamed directories, whose events follow the rename; closed with the namespace */
    public static Namespace open(
            EntryStore store, ChangeLog log, InstantSource clock, BucketPaths buckets, Supplier<PathRules> rules, ExecutorService threads)
            throws IOException {
        return open(store, log, clock, buckets, rules, StoredData.NONE, threads);
    }

    private static Namespace open(
            EntryStore store, ChangeLog log, InstantSource clock, BucketPaths buckets, Supplier<PathRules> rules, StoredData data,
            ExecutorService threads) throws IOException {
        Namespace namespace = new Namespace(store, log, clock, buckets, rules, data, threads);
        try {
            namespace.announcer.resume();
            return namespace;
        } catch (NamespaceException locked) {
            throw new IllegalStateException("no locks should be held yet", locked);
        }
    }

    /** Finds an entry. The root always exists. */
    public Optional<Entry> find(EntryPath path) throws IOException {
        if (path.isRoot()) return Optional.of(root);
        Optional<Entry> stored = entries.stored(path);
        if (stored.isEmpty() || !entries.isExpired(stored.get())) return stored;
        expire(List.of(path));
        return Optional.empty();
    }

    /** Finds an entry without waiting for anything; for event loops. Empty if it is not known now: {@link #find} tells. */
    public Optional<Entry> findNow(EntryPath path) throws IOException {
        return path.isRoot() ? Optional.empty()
                : store.findNow(path).filter(entry -> entry.getHardLinkId().isEmpty() && !entries.isExpired(entry));
    }

    /** Finds what readers of a path get: as {@link #find}, but of an object with versions the latest one. */
    public Optional<Entry> findForReaders(EntryPath path) throws IOException {
        Optional<Entry> found = find(path);
        return hasVersions(path) ? new LatestVersion(this).of(path, found) : found;
    }

    /** The same without waiting for anything, as {@link #findNow}. */
    public Optional<Entry> findForReadersNow(EntryPath path) throws IOException {
        Optional<String> bucket = buckets.of(path);
        boolean isPlain = bucket.isEmpty()
                || findNow(buckets.directory().child(bucket.get())).filter(entry -> !BucketPaths.hasVersions(entry)).isPresent();
        return isPlain ? findNow(path) : Optional.empty();
    }

    private boolean hasVersions(EntryPath path) throws IOException {
        Optional<String> bucket = buckets.of(path);
        return bucket.isPresent() && find(buckets.directory().child(bucket.get())).filter(BucketPaths::hasVersions).isPresent();
    }

    /**
     * Checks the name of the bucket that a file would create, for callers that store the data first.
     *
     * @throws NamespaceException if no such bucket exists and none can have this name
     */
    public void requireBucketName(EntryPath path) throws NamespaceException, IOException {
        Optional<String> name = buckets.of(path);
        if (name.isEmpty() || BucketPaths.isName(name.get())) return;
        EntryPath bucket = buckets.directory().child(name.get());
        if (find(bucket).filter(EntryMode::isDirectory).isEmpty()) buckets.requireName(bucket);
    }

    /**
     * Checks that a path is not that of an object with versions. Only the S3 gateway keeps those: it would not find what is written past
     * it, and go on with the latest version.
     *
     * @throws NamespaceException if it is
     */
    public void requireNoVersions(EntryPath path) throws NamespaceException, IOException {
        if (!hasVersions(path)) return;
        Optional<EntryPath> versions = BucketPaths.versionsOf(path);
        if (versions.isEmpty() || find(versions.get()).isEmpty()) return;
        throw new NamespaceException(Reason.ALREADY_EXISTS,
                path + " is a versioned object; nothing was changed; modify it through the S3 gateway");
    }

    /** The bucket whose collection has the data at a path: the one that contains the path, or the path itself if it is a bucket. */
    public Optional<String> bucketOf(EntryPath path) throws IOException {
        boolean isBucket = buckets.isBucket(path) && find(path).filter(EntryMode::isDirectory).isPresent();
        return isBucket ? Optional.of(path.name()) : buckets.of(path);
    }

    /**
     * Lists a directory, ordered by the bytes of the names, until the visitor returns false. A file or a missing
     * directory has no entries. Entries that are created or deleted meanwhile may be missing; all others are visited
     * exactly once.
     */
    public void list(EntryPath directory, NameRange names, EntryVisitor visitor) throws IOException {
        expire(EntryPages.show(entries, directory, names, visitor));
    }

    /**
     * Visits everything below a directory, depth first: names ordered by their bytes, a directory before and after its
     * contents.
     */
    public void walk(EntryPath directory, TreeVisitor visitor) throws NamespaceException, IOException {
        TreeWalk.below(directory, entries, new TreeVisitor() {
            @Override
            public boolean enter(EntryPath path, Entry entry) throws NamespaceException, IOException {
                return !entries.isExpired(entry) && visitor.enter(path, entry);
            }

            @Override
            public void leave(EntryPath path, Entry entry) throws NamespaceException, IOException {
                visitor.leave(path, entry);
            }
        });
    }

    /**
     * Creates or replaces an entry; creation time and inode of an existing one are kept. Data that only the old one had
     * is deleted later. A file cannot replace a directory, nor a directory a file.
     */
    public Written create(EntryPath path, Entry entry, WriteOptions options) throws NamespaceException, IOException {
        return write(path, current -> entry, options, true);
    }

    /** Atomically changes or creates an entry, depending on its current state. If the edit changes nothing, there is no event. */
    public Written edit(EntryPath path, EntryEdit edit, WriteOptions options) throws NamespaceException, IOException {
        return write(path, edit, options, false);
    }

    /**
     * Appends chunks to a file, whatever their offsets; creates a missing file.
     *
     * @throws NamespaceException also if the content of the file is in its entry; it must be written again then
     */
    public Written append(EntryPath path, List<FileChunk> chunks, WriteOptions options) throws NamespaceException, IOException {
        return edit(path, current -> EntryRules.appended(path, current, chunks, entries.nowSeconds()), options);
    }

    private Written write(EntryPath path, EntryEdit edit, WriteOptions options, boolean alwaysNotify)
            throws NamespaceException, IOException {
        if (path.isRoot()) return new Written(root, Optional.empty());
        return locks.run(List.of(PathLocks.key(path)), held -> {
            LockedTransaction change = new LockedTransaction(held, log, clock, DEFAULT_STEPS);
            Entry entry = writes.write(change, path, edit, options, alwaysNotify);
            return new Written(entry, change.commit());
        });
    }

    /** The TTL of data that is stored for a path before its entry, if that will come without a TTL. */
    public Ttl dataTtl(EntryPath path) throws IOException {
        return ttl.ofData(path, entries);
    }

    /** The TTL of a file that is written as a whole, if its writer names none: for the data and the entry. */
    public Ttl usualTtl(EntryPath path) throws IOException {
        return ttl.ofWholeFile(path, entries);
    }

    /**
     * For callers that delete the data of a bucket first.
     *
     * @throws NamespaceException if something in it must not be deleted, or if files of other filers may have data in its collection
     */
    public void requireDeletable(String bucket) throws NamespaceException, IOException {
        deletes.requireOnlyOwner(bucket);
        EntryPath path = buckets.directory().child(bucket);
        locks.run(List.of(PathLocks.key(path)), held -> {
            deletes.requireDeletable(new LockedTransaction(held, log, clock, DEFAULT_STEPS), path);
            return true;
        });
    }

    /** @return the event; empty if the entry did not exist */
    public Optional<SubscribeMetadataResponse> delete(EntryPath path, DeleteOptions options) throws NamespaceException, IOException {
        if (path.isRoot()) return Optional.empty();
        return locks.run(List.of(PathLocks.key(path)), held -> {
            LockedTransaction change = new LockedTransaction(held, log, clock, DEFAULT_STEPS);
            deletes.delete(change, path, options);
            return change.commit();
        });
    }

    /**
     * Renames an entry; replaces an existing file or empty directory. A directory is moved with its contents,
     * atomically. The events for the contents follow, and both paths cannot be written until they are complete.
     *
     * @return the event of the entry itself; empty if both paths are equal
     */
    public Optional<SubscribeMetadataResponse> rename(EntryPath from, EntryPath to, Origin origin) throws NamespaceException, IOException {
        return rename(from, to, RenameOptions.DEFAULT.from(origin));
    }

    /** The same under conditions. Files get the time to live of their new path, for which their data may have to be copied. */
    public Optional<SubscribeMetadataResponse> rename(EntryPath from, EntryPath to, RenameOptions options)
            throws NamespaceException, IOException {
        boolean isRefused = !options.replaces() && find(to).isPresent();
        if (isRefused || !moved.mayChange(from, to)) return move(from, to, options);
        moved.lengthen(from, to);
        Optional<SubscribeMetadataResponse> event = move(from, to, options);
        if (event.isPresent()) moved.shorten(from, to);
        return event;
    }

    /** The time to live in seconds that a copy of a file takes along: 0 if it was that of the rules for its path. */
    public int ownTtlSeconds(EntryPath path, Entry file) throws IOException {
        return moved.ownSeconds(path, file);
    }

    private Optional<SubscribeMetadataResponse> move(EntryPath from, EntryPath to, RenameOptions options)
            throws NamespaceException, IOException {
        return locks.run(List.of(PathLocks.key(from), PathLocks.key(to)), held -> {
            LockedTransaction change = new LockedTransaction(held, log, clock, MAX_STEPS_IN_CHANGE);
            Optional<DirectoryMove> contents = renames.rename(change, from, to, options);
            try {
                Optional<SubscribeMetadataResponse> event = change.commit();
                if (contents.isPresent()) announcer.start(event.orElseThrow().getTsNs(), contents.get(), held.handOver());
                return event;
            } catch (IOException unknown) {
                if (contents.isPresent()) announcer.startIfMade(contents.get(), held);
                throw unknown;
            }
        });
    }

    /** Several changes in one transaction. May run more than once, so it must not have other side effects. */
    @FunctionalInterface
    public interface Transactional<T> {
        T run(Changes changes) throws NamespaceException, IOException;
    }

    /**
     * Makes several changes atomically: all, or none if one is refused.
     *
     * @param paths paths to lock, as far as they are known in advance
     */
    public <T> T change(Collection<EntryPath> paths, Transactional<T> together) throws NamespaceException, IOException {
        return change(paths, false, together);
    }

    /** The same for S3 gateways, which check who may end a lock of an object in the mode GOVERNANCE. */
    public <T> T changeObjects(Collection<EntryPath> paths, Transactional<T> together) throws NamespaceException, IOException {
        return change(paths, true, together);
    }

    private <T> T change(Collection<EntryPath> paths, boolean isOfGateway, Transactional<T> together)
            throws NamespaceException, IOException {
        Changes[] last = new Changes[1];
        T made = locks.run(paths.stream().map(PathLocks::key).toList(), held -> {
            LockedTransaction change = new LockedTransaction(held, log, clock, MAX_STEPS_IN_CHANGE, isOfGateway);
            Changes changes = new Changes(change, writes, deletes, moved);
            last[0] = changes;
            boolean isDecided = false;
            try {
                T result = together.run(changes);
                isDecided = true;
                change.commit();
                return result;
            } finally {
                if (!isDecided) changes.giveUp();
            }
        });
        last[0].settle();
        return made;
    }

    /** Brings a path to its state at another filer, if that is newer than the one here. */
    public PathState.Outcome apply(PathState state) throws NamespaceException, IOException {
        return locks.run(List.of(PathLocks.key(state.path())), held -> {
            LockedTransaction change = new LockedTransaction(held, log, clock, MAX_STEPS_IN_CHANGE);
            PathState.Outcome outcome = replicated.apply(change, state);
            change.commit();
            return outcome;
        });
    }

    /**
     * Sends a directory to the other filers again: one of them deleted it while it got contents here.
     *
     * @param deletion over which the directory has to win
     */
    public void restore(EntryPath directory, EntryVersion deletion) throws NamespaceException, IOException {
        locks.run(List.of(PathLocks.key(directory)), held -> {
            LockedTransaction change = new LockedTransaction(held, log, clock, MAX_STEPS_IN_CHANGE);
            change.steps().winOver(deletion);
            Optional<Entry> current = change.entries.find(directory);
            current.ifPresent(entry -> change.steps().replace(directory, entry, entry, Origin.HERE));
            return change.commit();
        });
    }

    /** Removes expired entries, unless they are locked. Reads ignore expired entries in any case. */
    private void expire(List<EntryPath> paths) throws IOException {
        if (paths.isEmpty()) return;
        Set<String> keys = new TreeSet<>();
        paths.forEach(path -> keys.add(PathLocks.key(path)));
        try {
            Optional<PathLocks.Held> free = locks.acquire(keys, Duration.ZERO);
            if (free.isEmpty()) return;
            try (PathLocks.Held held = free.get()) {
                LockedTransaction change = new LockedTransaction(held, log, clock, DEFAULT_STEPS);
                for (EntryPath path : paths) {
                    Optional<Entry> stored = change.entries.stored(path);
                    if (stored.isPresent() && change.entries.isExpired(stored.get())) Deletes.expire(change, path, stored.get());
                }
                change.commit();
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Stops the background work, which continues after the next {@link #open}. Must be the last call. */
    @Override
    public void close() {
        announcer.close();
    }
}
