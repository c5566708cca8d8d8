package dev.kelpfs.namespace;

import dev.kelpfs.core.Ttl;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.namespace.changelog.ChangeLog;
import dev.kelpfs.namespace.changelog.ConflictException;
import dev.kelpfs.namespace.changelog.Origin;
import dev.kelpfs.namespace.changelog.SnapshotRows;
import dev.kelpfs.namespace.rules.PathRules;
import dev.kelpfs.namespace.store.EntryStore;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.filer.FuseAttributes;
import dev.kelpfs.wire.filer.SubscribeMetadataResponse;
import dev.kelpfs.wire.kelp.DirectoryMove;
import dev.kelpfs.wire.kelp.DirectorySnapshot;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.function.Supplier;

/**
 * The files and directories of a filer. Changes and their events are atomic, even across a process crash; only deleting
 * a very large directory can be left incomplete. Thread-safe; calls block for a bounded time.
 *
 * <p>All methods throw {@link IOException} if the store fails, in which case the outcome of a change is unknown.
 * Reads are linearizable, also if other filers replicate the namespace. Invalid or disallowed requests fail with a {@link NamespaceException} and change nothing.
 */
public final class Namespace implements EntryTree, AutoCloseable {
    private static final int ROOT_MODE = EntryMode.DIRECTORY | 0755;
    /**
     * Maximum number of steps per transaction for changes that need not be atomic. Kept small because other commits
     * wait while a transaction is written.
     */
    private static final int DEFAULT_STEPS = 1000;

    private static final int MAX_STEPS_IN_CHANGE = 20_000;

    private final EntryStore store;
    private final ChangeLog log;
    private final ChangeReceipts receipts;
    private final Transactions transactions;
    private final BucketPaths buckets;
    private final PathLocks locks = new PathLocks();
    private final Entries entries;
    private final DefaultTtl ttl;
    private final Writes writes;
    private final Deletes deletes;
    private final Renames renames;
    private final MovedFiles moved;
    private final RenameEventPublisher renamePublisher;
    private final SnapshotView snapshots;
    private final Entry root;

    private Namespace(
            EntryStore store,
            ChangeLog log,
            InstantSource clock,
            BucketPaths buckets,
            Supplier<PathRules> rules,
            StoredData data,
            ExecutorService threads) {
        this.store = store;
        this.log = log;
        this.receipts = new ChangeReceipts(store, log, clock);
        this.transactions = new Transactions(store, log, locks, receipts, clock);
        this.buckets = buckets;
        this.entries = new Entries(transactions::reader, clock);
        PathGuard guard = new PathGuard(rules, buckets);
        this.ttl = new DefaultTtl(guard, buckets);
        this.writes = new Writes(buckets, guard, ttl, data);
        this.deletes = new Deletes(store, locks, buckets, guard, data);
        this.renames = new Renames(buckets, guard, writes, deletes);
        this.renamePublisher = new RenameEventPublisher(store, entries, log, locks, threads);
        this.moved = new MovedFiles(this, rules, ttl, entries, data);
        this.snapshots = new SnapshotView(store, log, clock, buckets);
        long now = entries.nowSeconds();
        this.root = Entry.newBuilder()
                .setIsDirectory(true)
                .setAttributes(FuseAttributes.newBuilder()
                        .setFileMode(ROOT_MODE)
                        .setMtime(now)
                        .setCrtime(now)
                        .setCtime(now)
                        .setAtime(now))
                .build();
    }

    /**
     * Opens the namespace of a store and completes any interrupted renames. {@link #close} does not close the store.
     *
     * @param rules supplies the current path rules; called on every write
     */
    public static Namespace open(
            EntryStore store, ChangeLog log, InstantSource clock, BucketPaths buckets, Supplier<PathRules> rules)
            throws IOException {
        return open(store, log, clock, buckets, rules, StoredData.NONE, RenameEventPublisher.threads());
    }

    /**
     * Opens the namespace with access to file data.
     *
     * @param data the files' stored data
     */
    public static Namespace open(
            EntryStore store,
            ChangeLog log,
            InstantSource clock,
            BucketPaths buckets,
            Supplier<PathRules> rules,
            StoredData data)
            throws IOException {
        return open(store, log, clock, buckets, rules, data, RenameEventPublisher.threads());
    }

    /**
     * Opens the namespace with a custom executor.
     *
     * @param threads publishes the events for the contents of renamed directories in the background; closed with the
     *     namespace
     */
    public static Namespace open(
            EntryStore store,
            ChangeLog log,
            InstantSource clock,
            BucketPaths buckets,
            Supplier<PathRules> rules,
            ExecutorService threads)
            throws IOException {
        return open(store, log, clock, buckets, rules, StoredData.NONE, threads);
    }

    private static Namespace open(
            EntryStore store,
            ChangeLog log,
            InstantSource clock,
            BucketPaths buckets,
            Supplier<PathRules> rules,
            StoredData data,
            ExecutorService threads)
            throws IOException {
        Namespace namespace = new Namespace(store, log, clock, buckets, rules, data, threads);
        try {
            namespace.renamePublisher.resume();
            return namespace;
        } catch (NamespaceException e) {
            throw new IllegalStateException("no locks should be held yet", e);
        }
    }

    /** Sets the source of directories that are loaded on demand. */
    public void loadWith(DirectoryLoader loader) {
        transactions.loadWith(loader);
    }

    /** Returns the receipts of the changes that have an id in their {@link Origin}. */
    public ChangeReceipts receipts() {
        return receipts;
    }

    /** Returns the entry that a path had when a snapshot of it or an ancestor was created. */
    public Optional<Entry> find(DirectorySnapshot snapshot, EntryPath path) throws IOException {
        return snapshots.find(snapshot, path);
    }

    /** Looks up an entry. The root always exists. */
    @Override
    public Optional<Entry> find(EntryPath path) throws IOException {
        if (path.isRoot()) return Optional.of(root);
        log.awaitCurrent();
        if (snapshots.covers(path)) return snapshots.find(path);
        Optional<Entry> stored = entries.stored(path);
        if (stored.isEmpty() && transactions.load(path.parent())) stored = entries.stored(path);
        if (stored.isEmpty() || !entries.isExpired(stored.get())) return stored;
        expire(List.of(path));
        return Optional.empty();
    }

    /** Like {@link #find}, for a bucket's entry. It costs no request to an external database. */
    public Optional<Entry> findBucket(EntryPath bucket) throws IOException {
        log.awaitCurrent();
        // A replica's reads are local, and must be validated with the calling thread's transaction.
        return log.isReplicated() || snapshots.covers(bucket) ? find(bucket) : store.findCached(bucket);
    }

    /**
     * Looks up an entry without blocking, for use on event loops. Returns empty if it is not immediately available;
     * call {@link #find} for a definitive result.
     */
    @Override
    public Optional<Entry> findNow(EntryPath path) throws IOException {
        return path.isRoot() || !log.isCurrent() || path.isWithin(SnapshotRows.ROOT)
                ? Optional.empty()
                : store.findNow(path).filter(entry -> entry.getHardLinkId().isEmpty() && !entries.isExpired(entry));
    }

    /**
     * Validates the name of the bucket that a file would implicitly create, for callers that store the data first.
     *
     * @throws NamespaceException if the bucket does not exist and its name is invalid
     */
    public void requireBucketName(EntryPath path) throws NamespaceException, IOException {
        Optional<String> name = buckets.of(path);
        if (name.isEmpty() || BucketPaths.isValidName(name.get())) return;
        EntryPath bucket = buckets.directory().child(name.get());
        if (find(bucket).filter(EntryMode::isDirectory).isEmpty()) buckets.requireValidName(bucket);
    }

    /**
     * Returns the bucket whose collection holds the data at a path: the containing bucket, or the path itself if it is
     * a bucket.
     */
    public Optional<String> bucketOf(EntryPath path) throws IOException {
        boolean isBucket = buckets.isBucket(path)
                && find(path).filter(EntryMode::isDirectory).isPresent();
        return isBucket ? Optional.of(path.name()) : buckets.of(path);
    }

    /**
     * Lists a directory in byte order of the names, until the visitor returns false. A file or missing directory has no
     * entries. Concurrently created or deleted entries may be missed; all others are visited exactly once.
     */
    @Override
    public void list(EntryPath directory, NameRange range, EntryVisitor visitor) throws IOException {
        log.awaitCurrent();
        transactions.load(directory);
        if (snapshots.covers(directory)) snapshots.list(directory, range, visitor);
        else expire(EntryPages.list(entries, directory, range, visitor));
    }

    /**
     * Visits everything below a directory, depth first in byte order of the names. Each directory is visited before and
     * after its contents.
     */
    public void walk(EntryPath directory, TreeVisitor visitor) throws NamespaceException, IOException {
        log.awaitCurrent();
        if (snapshots.covers(directory)) {
            snapshots.walk(directory, visitor);
            return;
        }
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
     * Creates or replaces an entry, keeping an existing entry's creation time and inode. Data referenced only by the
     * old entry is deleted later. A file cannot replace a directory or vice versa.
     */
    public Written create(EntryPath path, Entry entry, WriteOptions options) throws NamespaceException, IOException {
        return write(path, current -> entry, options, true);
    }

    /** Atomically modifies or creates an entry based on its current state. A no-op edit emits no event. */
    public Written edit(EntryPath path, EntryEdit edit, WriteOptions options) throws NamespaceException, IOException {
        return write(path, edit, options, false);
    }

    /**
     * Appends chunks to a file regardless of their offsets, creating the file if necessary.
     *
     * @throws NamespaceException also if the file has inline content, in which case it must be rewritten
     */
    public Written append(EntryPath path, List<FileChunk> chunks, WriteOptions options)
            throws NamespaceException, IOException {
        return edit(path, current -> EntryRules.appended(path, current, chunks, entries.nowSeconds()), options);
    }

    private Written write(EntryPath path, EntryEdit edit, WriteOptions options, boolean alwaysNotify)
            throws NamespaceException, IOException {
        if (path.isRoot()) return new Written(root, Optional.empty());
        return transactions.run(List.of(path), DEFAULT_STEPS, false, change -> {
            change.actFor(options.origin());
            Entry entry = writes.write(change, path, edit, options, alwaysNotify);
            return new Written(entry, change.finish(entry));
        });
    }

    /** Returns the TTL for chunks that are uploaded before their entry, when the client does not specify a TTL. */
    public Ttl dataTtl(EntryPath path) throws IOException {
        log.awaitCurrent();
        return ttl.ofData(path, entries);
    }

    /** Returns the default TTL for a whole-file write, which applies to both the data and the entry. */
    public Ttl defaultTtl(EntryPath path) throws IOException {
        log.awaitCurrent();
        return ttl.ofWholeFile(path, entries);
    }

    /**
     * Checks that a bucket can be deleted, for callers that delete its data first.
     *
     * @throws NamespaceException if anything in it is protected, or if its collection may hold data of other filers'
     *     files
     */
    public void requireDeletable(String bucket) throws NamespaceException, IOException {
        deletes.requireOnlyOwner(bucket);
        EntryPath path = buckets.directory().child(bucket);
        transactions.run(List.of(path), DEFAULT_STEPS, false, change -> {
            deletes.requireDeletable(change, path);
            return true;
        });
    }

    /**
     * Deletes an entry.
     *
     * @return the event, or empty if the entry did not exist
     */
    @Override
    public Optional<SubscribeMetadataResponse> delete(EntryPath path, DeleteOptions options)
            throws NamespaceException, IOException {
        if (path.isRoot()) return Optional.empty();
        return transactions.run(List.of(path), DEFAULT_STEPS, false, change -> {
            change.actFor(options.origin());
            deletes.delete(change, path, options);
            return change.finish();
        });
    }

    /**
     * Renames an entry, replacing an existing file or empty directory. A directory is moved atomically with its
     * contents. The events for the contents are emitted afterwards, and writes to both paths are blocked until that
     * completes.
     *
     * @return the event for the entry itself, or empty if the paths are equal
     */
    public Optional<SubscribeMetadataResponse> rename(EntryPath from, EntryPath to, Origin origin)
            throws NamespaceException, IOException {
        return rename(from, to, RenameOptions.DEFAULT.from(origin));
    }

    /**
     * Renames an entry with the given options. Files get the TTL of their new path if that is longer, which may require copying their
     * data.
     */
    @Override
    public Optional<SubscribeMetadataResponse> rename(EntryPath from, EntryPath to, RenameOptions options)
            throws NamespaceException, IOException {
        loadTree(from);
        boolean isRejected = !options.replaces() && find(to).isPresent();
        if (isRejected || !moved.mayChange(from, to)) return move(from, to, options);
        moved.extendTtls(from, to);
        Optional<SubscribeMetadataResponse> event = move(from, to, options);
        if (event.isPresent()) moved.protectMoved(from, to);
        return event;
    }

    /** Loads everything below a path that is {@linkplain #loadWith loaded on demand}. Call it before moving the entries, outside a transaction. */
    public void loadTree(EntryPath top) throws IOException {
        Deque<EntryPath> pending = new ArrayDeque<>(List.of(top));
        while (!pending.isEmpty() && transactions.load(pending.peek())) {
            EntryPath directory = pending.pop();
            list(directory, NameRange.ALL, entry -> {
                if (EntryMode.isDirectory(entry)) pending.push(directory.child(entry.getName()));
                return true;
            });
        }
    }

    /** Returns the TTL in seconds that a copy of a file inherits, or 0 if the file's TTL came from its path rules. */
    public int explicitTtlSeconds(EntryPath path, Entry file) throws IOException {
        return moved.explicitTtlSeconds(path, file);
    }

    private Optional<SubscribeMetadataResponse> move(EntryPath from, EntryPath to, RenameOptions options)
            throws NamespaceException, IOException {
        return transactions.run(List.of(from, to), MAX_STEPS_IN_CHANGE, false, change -> {
            change.actFor(options.origin());
            Optional<DirectoryMove> contents = renames.rename(change, from, to, options);
            try {
                Optional<SubscribeMetadataResponse> event = change.finish();
                if (contents.isPresent())
                    renamePublisher.start(event.orElseThrow().getTsNs(), contents.get(), change.held.handOver());
                return event;
            } catch (IOException e) {
                if (contents.isPresent()) renamePublisher.startIfCommitted(contents.get(), change.held);
                throw e;
            }
        });
    }

    /** The body of a transaction. May run more than once, so it must have no other side effects. */
    @FunctionalInterface
    public interface Transactional<T> {
        T run(Changes changes) throws NamespaceException, IOException;
    }

    /**
     * Applies several changes atomically; if any change is rejected, none is applied.
     *
     * @param paths the paths to lock up front; the body may lock more
     */
    @Override
    public <T> T change(Collection<EntryPath> paths, Transactional<T> body) throws NamespaceException, IOException {
        return change(paths, false, body::run);
    }

    /**
     * Like {@link #change}, but allows bypassing GOVERNANCE-mode Object Lock. Only for S3 gateways, which authorize the
     * bypass themselves.
     */
    public <T> T changeObjects(Collection<EntryPath> paths, Transactional<T> body)
            throws NamespaceException, IOException {
        return change(paths, true, body::run);
    }

    /** Like {@link #change}, for restores and for changes to the retention policy. */
    public <T> T recover(Collection<EntryPath> paths, RecoveryChanges.Body<T> body)
            throws NamespaceException, IOException {
        return change(paths, false, body);
    }

    private <T> T change(Collection<EntryPath> paths, boolean isFromGateway, RecoveryChanges.Body<T> body)
            throws NamespaceException, IOException {
        return transactions.run(paths, MAX_STEPS_IN_CHANGE, isFromGateway, change -> {
            StoredChanges changes = new StoredChanges(change, writes, deletes, moved, snapshots);

            boolean isDecided = false;
            try {
                T result = body.run(changes);
                isDecided = true;
                change.finish(changes.reported());
                return result;
            } catch (ConflictException e) {
                isDecided = false;
                throw e;
            } finally {
                if (!isDecided) changes.abort();
            }
        });
    }

    /**
     * Removes expired entries on a best-effort basis, skipping them if their paths are locked. Reads ignore expired
     * entries regardless.
     */
    private void expire(List<EntryPath> paths) throws IOException {
        if (paths.isEmpty()) return;
        transactions.tryRun(paths, DEFAULT_STEPS, change -> {
            for (EntryPath path : paths) {
                Optional<Entry> stored = change.entries.stored(path);
                if (stored.isPresent() && change.entries.isExpired(stored.get()))
                    Deletes.expire(change, path, stored.get());
            }
            change.commit();
        });
    }

    /**
     * Takes over the directory renames whose events another filer has stopped publishing. The leader of a replicated
     * namespace calls this periodically, from one thread.
     */
    public void resumeStalledRenames() throws IOException {
        renamePublisher.resumeStalled();
    }

    /** Stops background work, which resumes after the next {@link #open}. The namespace must not be used afterwards. */
    @Override
    public void close() {
        renamePublisher.close();
    }
}
