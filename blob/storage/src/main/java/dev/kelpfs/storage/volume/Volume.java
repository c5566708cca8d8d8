package dev.kelpfs.storage.volume;

import dev.kelpfs.core.CollectionName;
import dev.kelpfs.core.Cookie;
import dev.kelpfs.core.DiskFault;
import dev.kelpfs.core.NeedleKey;
import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.core.Ttl;
import dev.kelpfs.core.VolumeDigest;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.storage.files.CodingInfo;
import dev.kelpfs.storage.files.Superblock;
import dev.kelpfs.storage.files.TierObject;
import dev.kelpfs.storage.files.VolumeFiles;
import dev.kelpfs.storage.files.VolumeInfo;
import dev.kelpfs.storage.index.IndexEntry;
import dev.kelpfs.storage.index.VolumeCounters;
import dev.kelpfs.storage.needle.NeedleDraft;
import dev.kelpfs.storage.needle.RawRecord;
import dev.kelpfs.storage.needle.RecordVersion;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A mounted volume, which finds, appends and deletes needles. Thread-safe. {@link #find} and the methods named
 * {@code try...} never wait for the disk or another thread; all others may block.
 */
public final class Volume {
    /** Maximum size of a record appended on a thread that must not block. */
    public static final int INLINE_RECORD_BYTES = 64 * 1024;

    private final VolumeContext context;
    private final VolumeFiles files;
    private final RecordVersion version;
    private final Ttl ttl;
    private final WriteLock writeLock = new WriteLock();
    private final AppendQueue queue;
    private final FilePresence presence = new FilePresence();
    private final VolumeHealth health;

    /** Used and replaced under the write lock, except for its counters, which any thread may read. */
    private volatile VolumeWriter writer;

    /** Syncs the current generation's data file. Replaced under the write lock, before the generation itself. */
    private volatile GroupSync groupSync;

    /** Null once unmounted. Written under the write lock. */
    private volatile @Nullable FileGeneration current;

    private final RewriteLock rewriteLock = new RewriteLock();

    private final ReplicaPlacement placement;
    private final ReadOnlyMarks marks;
    private final SyncPoints.Mark syncPoint;

    /** False if the index and the data file disagree on where the last record ends, so that nothing can be appended. */
    private final boolean hasKnownEnd;

    Volume(
            VolumeContext context,
            VolumeFiles files,
            FileGeneration generation,
            Ttl ttl,
            ReplicaPlacement placement,
            VolumeInfo info,
            VolumeWriter writer,
            ReadOnlyState readOnly,
            boolean hasKnownEnd) {
        this.context = context;
        this.files = files;
        this.version = generation.version;
        this.ttl = ttl;
        this.placement = placement;
        this.writer = writer;
        this.health = new VolumeHealth(files.name().id(), files.dat(), readOnly);
        this.marks = new ReadOnlyMarks(context, files.vif(), ttl, health, info);
        this.current = generation;
        this.queue = new AppendQueue(writeLock, context.diskThreads());
        this.hasKnownEnd = hasKnownEnd;
        this.syncPoint = context.syncPoints().track(files, writer.log().syncPoint());
        this.groupSync = newGroupSync(writer.log());
    }

    private GroupSync newGroupSync(AppendLog log) {
        GroupSync.Target data = () -> {
            SyncPoints.Point point = log.syncPoint();
            log.generation.syncChanges();
            syncPoint.advance(point);
        };
        return new GroupSync(data, context.diskThreads(), context.ticker());
    }

    public VolumeId id() {
        return files.name().id();
    }

    public CollectionName collection() {
        return files.name().collection();
    }

    public VolumeFiles files() {
        return files;
    }

    public RecordVersion version() {
        return version;
    }

    public Ttl ttl() {
        return ttl;
    }

    public ReplicaPlacement placement() {
        return placement;
    }

    /** Returns the contents of the info file. Never blocks. */
    public VolumeInfo info() {
        return marks.info();
    }

    /** Returns the object that holds the data file, if the volume is tiered. */
    public Optional<TierObject> tierObject() {
        return marks.tierObject();
    }

    /** Returns the reasons, if any, why the volume is read-only. */
    public ReadOnlyState readOnly() {
        return health.state();
    }

    /**
     * Returns whether the volume is quarantined, i.e. not reported to the master. Several consecutive device errors
     * quarantine a volume until it is marked writable again; a missing data file quarantines it until it is remounted.
     */
    public boolean isQuarantined() {
        return readOnly().has(ReadOnlyCause.DEVICE_ERRORS) || readOnly().has(ReadOnlyCause.VANISHED);
    }

    /**
     * Checks that the open data file has not been unlinked or replaced. Call periodically.
     *
     * @return true if this call detected the loss
     */
    public boolean checkPresence() {
        FileGeneration generation = current;
        if (generation == null || readOnly().has(ReadOnlyCause.VANISHED)) return false;
        Optional<String> problem =
                presence.problem(context.disk(), generation, generation.isTiered ? files.idx() : files.dat());
        problem.ifPresent(reason -> disableWrites(ReadOnlyCause.VANISHED, reason));
        return problem.isPresent();
    }

    /** Returns the current statistics. Each value is exact, but they may briefly be inconsistent with each other. */
    public VolumeStats stats() {
        FileGeneration generation = current;
        VolumeWriter now = writer;
        VolumeCounters counters = now.counters();
        return new VolumeStats(
                now.log().datEnd(),
                now.log().idxEnd(),
                counters.puts(),
                counters.putBytes(),
                counters.deletions(),
                counters.deletedBytes(),
                counters.maxKey(),
                now.lastWriteEpochSeconds(),
                now.lastStoredEpochSeconds(),
                generation == null ? 0 : generation.revision);
    }

    /** Returns whether the volume certainly has no live files. The index of a corrupt volume may be incomplete. */
    public boolean isEmpty() {
        return digest().files() == 0 && !readOnly().has(ReadOnlyCause.CORRUPT);
    }

    /** Returns whether anything was appended since the last sync. */
    public boolean hasUnsyncedWrites() {
        return syncPoint.isBefore(writer.log().syncPoint());
    }

    /** Returns a digest of the current content, for comparison with other replicas. Never blocks. */
    public VolumeDigest digest() {
        return writer.digest();
    }

    /** Returns the per-group components of the digest's data hash. Never blocks. */
    public List<Long> groupDataHashes() {
        DataHashes hashes = writer.dataHashes();
        return IntStream.range(0, VolumeDigest.GROUPS).mapToObj(hashes::ofGroup).toList();
    }

    /** Looks up a key. Never blocks. */
    public FindResult find(NeedleKey key) {
        return find(key.bits(), false);
    }

    /** Like {@link #find(NeedleKey)}, but also finds a deleted needle that is still in the file. Never blocks. */
    public FindResult findIncludingDeleted(NeedleKey key) {
        return find(key.bits(), true);
    }

    private FindResult find(long keyBits, boolean includeDeleted) {
        FileGeneration generation = acquire();
        if (generation == null) return FindResult.Unmounted.INSTANCE;
        long entry = generation.index.find(keyBits);
        boolean readable = IndexEntry.isLive(entry)
                || (includeDeleted
                        && entry != IndexEntry.ABSENT
                        && IndexEntry.bodyBytes(entry) != IndexEntry.DELETED_BODY_BYTES);
        if (readable) return new FindResult.Hit(new FoundNeedle(health, generation, keyBits, entry));
        generation.release();
        return entry == IndexEntry.ABSENT ? FindResult.Missing.INSTANCE : FindResult.Deleted.INSTANCE;
    }

    /** Returns access to the raw records, for replica comparison and tailing. */
    public VolumeRecords records() {
        return new VolumeRecords(this);
    }

    /**
     * Pins the current files for content checks, waiting for any append in progress. Returns empty if the volume is
     * unmounted.
     */
    public Optional<PinnedFiles> pinFiles() throws IOException {
        return withWriteLock(() -> {
            FileGeneration generation = current;
            return generation == null ? Optional.empty() : Optional.of(PinnedFiles.of(this, generation, log()));
        });
    }

    /** Returns the writer, which must be used under the write lock. */
    VolumeWriter writer() {
        return writer;
    }

    boolean isMounted() {
        return current != null;
    }

    /** Acquires the current files, which the caller must release. Returns null if the volume is unmounted. */
    @Nullable
    FileGeneration acquire() {
        while (true) {
            FileGeneration generation = current;
            if (generation == null || generation.acquire()) return generation;
        }
    }

    /**
     * Appends on the calling thread if that is possible without blocking: the write lock is free and uncontended, and
     * any bytes that an overwrite must read are in memory. The write itself goes to the page cache.
     *
     * @return {@link AppendResult.Busy} if the caller must use {@link #append} instead
     * @throws IOException on a disk error, in which case nothing is stored
     */
    public AppendResult tryAppend(NeedleDraft draft) throws IOException {
        if (health.isDiskStalled()) return AppendResult.Busy.INSTANCE;
        if (alwaysSyncs() || queue.isBusy() || !writeLock.tryLock()) return AppendResult.Busy.INSTANCE;
        try {
            return appendLocked(() -> writer.append(draft, false));
        } finally {
            writeLock.unlock();
        }
    }

    /**
     * Appends on a disk thread, without waiting and without syncing. Must not be used if the volume {@link
     * #alwaysSyncs}.
     *
     * @return completed on the disk thread as {@link #append} would return or throw; dependent actions must not block
     */
    public CompletableFuture<AppendResult> appendLater(NeedleDraft draft) {
        return queue.submit(() -> appendLocked(() -> writer.append(draft, true)))
                .orElseGet(() -> CompletableFuture.completedFuture(AppendResult.Busy.INSTANCE));
    }

    /**
     * Appends on a disk thread and waits for completion, including a sync if the durability requires one.
     *
     * @return {@link AppendResult.Busy} if too many appends are already queued
     * @throws IOException on a disk error. If the sync of a {@link Durability#POWER_LOSS} append failed, its record may
     *     still be found later
     */
    public AppendResult append(NeedleDraft draft, Durability durability) throws IOException {
        return append(() -> writer.append(draft, true), durability);
    }

    /**
     * Appends a record from another replica to repair this replica. Behaves like
     * {@link #append(NeedleDraft, Durability)}, except that the key's existing record may have a different cookie or be
     * corrupt. The record is stored verbatim, with the given key and a new timestamp; a bodiless record becomes an
     * empty file.
     *
     * @param record a record from a volume with the same {@link #version}
     * @return {@link AppendResult.Unchanged} if an intact record with the same cookie and data already exists
     */
    public AppendResult append(NeedleKey key, RawRecord record, Durability durability) throws IOException {
        return append(() -> writer.append(key, record), durability);
    }

    AppendResult append(DiskWork<AppendResult> work, Durability durability) throws IOException {
        AppendResult result = queue.call(() -> appendLocked(work)).orElse(AppendResult.Busy.INSTANCE);
        if ((durability == Durability.POWER_LOSS || alwaysSyncs())
                && (result instanceof AppendResult.Stored || result instanceof AppendResult.Unchanged)) sync();
        return result;
    }

    /**
     * Returns whether every change is synced before it is acknowledged, in which case {@link #tryAppend} cannot be
     * used.
     */
    public boolean alwaysSyncs() {
        return context.minDurability() == Durability.POWER_LOSS;
    }

    /** Durably appends the replacement of a corrupt record. */
    AppendResult repair(DiskWork<AppendResult> work) throws IOException {
        Predicate<ReadOnlyCause> allows = cause -> cause.repairsAllowed() && hasKnownEnd;
        AppendResult result = queue.call(() -> appendLocked(work, allows)).orElse(AppendResult.Busy.INSTANCE);
        if (result instanceof AppendResult.Stored) sync();
        return result;
    }

    private AppendResult appendLocked(DiskWork<AppendResult> work) throws IOException {
        return appendLocked(work, _ -> false);
    }

    private AppendResult appendLocked(DiskWork<AppendResult> work, Predicate<ReadOnlyCause> allows) throws IOException {
        if (current == null) return AppendResult.Unmounted.INSTANCE;
        ReadOnlyState state = health.state();
        Optional<String> rejection = state.isWritable() ? Optional.empty() : state.rejection(allows);
        if (rejection.isPresent()) return new AppendResult.ReadOnly(rejection.get());
        AppendResult result = mutate(work);
        if (result instanceof AppendResult.DiskFull) context.diskFull().run();
        return result;
    }

    /**
     * Deletes on the calling thread if that is possible without blocking.
     *
     * @param cookie must match if present
     * @return {@link DeleteResult.Busy} if the caller must use {@link #delete} instead
     * @throws IOException on a disk error, in which case nothing is deleted
     */
    public DeleteResult tryDelete(NeedleKey key, Optional<Cookie> cookie) throws IOException {
        if (health.isDiskStalled()) return DeleteResult.Busy.INSTANCE;
        if (alwaysSyncs() || queue.isBusy() || !writeLock.tryLock()) return DeleteResult.Busy.INSTANCE;
        try {
            return deleteLocked(() -> writer.delete(key, cookie, false));
        } finally {
            writeLock.unlock();
        }
    }

    /**
     * Deletes on a disk thread and waits for completion.
     *
     * @param cookie must match if present
     * @return {@link DeleteResult.Busy} if too many changes are already queued
     * @throws IOException on a disk error
     */
    public DeleteResult delete(NeedleKey key, Optional<Cookie> cookie, Durability durability) throws IOException {
        return delete(() -> writer.delete(key, cookie, true), durability);
    }

    DeleteResult delete(DiskWork<DeleteResult> work, Durability durability) throws IOException {
        DeleteResult result = queue.call(() -> deleteLocked(work)).orElse(DeleteResult.Busy.INSTANCE);
        // Sync even if the needle was already deleted, because that deletion may not be durable yet.
        boolean absent = result instanceof DeleteResult.Deleted || result instanceof DeleteResult.NotFound;
        if ((durability == Durability.POWER_LOSS || alwaysSyncs()) && absent) sync();
        return result;
    }

    private DeleteResult deleteLocked(DiskWork<DeleteResult> work) throws IOException {
        if (current == null) return DeleteResult.Unmounted.INSTANCE;
        Optional<String> rejection = health.state().deleteRejection();
        if (rejection.isPresent()) return new DeleteResult.ReadOnly(rejection.get());
        return mutate(work);
    }

    /**
     * Makes everything appended so far durable, sharing one sync among all waiting callers.
     *
     * @throws IOException on failure, after which the volume is read-only and syncs are not retried
     */
    public void sync() throws IOException {
        FileGeneration generation = acquire();
        if (generation == null) throw new IOException("volume " + id() + " was unmounted before its data was synced");
        try {
            groupSync.await();
        } catch (IOException e) {
            disableWrites(ReadOnlyCause.SYNC_FAILED, "failed to sync " + files.dat() + ": " + e.getMessage());
            throw e;
        } finally {
            generation.release();
        }
    }

    /**
     * Marks the volume read-only.
     *
     * @param canDelete whether deletions remain allowed
     * @param persist whether the mark survives a restart
     * @throws IOException if the mark could not be persisted; it still applies until the next restart
     */
    public void markReadOnly(boolean canDelete, boolean persist) throws IOException {
        marks.set(canDelete, persist);
    }

    /** Sets or clears {@link ReadOnlyCause#FROZEN}. */
    public void setFrozen(boolean isFrozen) {
        marks.setFrozen(isFrozen);
    }

    /**
     * Durably clears the read-only marks, any freeze and the device error quarantine, and returns the remaining state. A
     * volume that failed a consistency check or a sync stays read-only until it is reopened.
     */
    public ReadOnlyState markWritable() throws IOException {
        return marks.remove();
    }

    /**
     * Persists a new replica placement in both the info file and the data file, so that the setting survives the loss
     * of either file. The placement takes effect on the next mount.
     */
    public void saveReplication(ReplicaPlacement newPlacement) throws IOException {
        marks.saveReplication(newPlacement);
        FileGeneration generation = current;
        if (generation == null
                || generation.isTiered
                || readOnly().has(ReadOnlyCause.UNWRITABLE)
                || !generation.acquire()) return;
        try {
            Superblock.replacePlacement(generation.dat, newPlacement);
        } finally {
            generation.release();
        }
    }

    /** Sets whether a replacement copy of this volume is being received. */
    public void setBeingReplaced(boolean replaced) {
        health.setBeingReplaced(replaced);
    }

    /**
     * Durably records that the volume has been erasure-coded and a complete set of shards exists locally.
     *
     * @param datBytes length of the data file that the shards were generated from
     */
    public void markEncoded(CodingInfo coding, long datBytes) throws IOException {
        marks.markEncoded(coding, version.number(), datBytes, placement);
    }

    /** Sets whether the free space on the volume's disk is below the configured minimum. */
    public void setDiskLow(boolean low, String reason) {
        health.setDiskLow(low, reason);
    }

    /** Applies a fault of the whole disk: a failure makes the volume read-only, and a stall disables inline writes. */
    public void setDiskFault(Optional<DiskFault> fault) {
        health.setDiskFault(fault);
    }

    /**
     * Unmounts the volume. Any vacuum is stopped, queued appends are rejected, and in-flight reads are allowed to
     * finish. If {@code sync} is true, the files are synced first.
     *
     * @return false if the last writes are in doubt, because an earlier sync failed
     * @throws IOException if the sync failed; the volume is unmounted regardless
     */
    public boolean unmount(boolean sync) throws IOException {
        // Stop the rewrite outside the rewrite lock's monitor, because stop() waits for that lock to be released.
        rewriteLock.close().ifPresent(RewriteOwner::stop);
        FileGeneration generation = detach(_ -> true);
        if (generation == null) return true;
        try {
            if (sync && !readOnly().has(ReadOnlyCause.UNWRITABLE) && !readOnly().has(ReadOnlyCause.SYNC_FAILED)) {
                generation.syncChanges();
                generation.idx.sync();
            }
            if (!sync || !readOnly().has(ReadOnlyCause.SYNC_FAILED)) syncPoint.remove();
            return !readOnly().has(ReadOnlyCause.SYNC_FAILED);
        } finally {
            generation.releaseAndClose();
        }
    }

    /**
     * Unmounts the volume without syncing, if the condition holds and no vacuum is in progress. The condition is
     * evaluated under the write lock.
     *
     * @return false if the volume remains mounted
     */
    public boolean unmountIf(Predicate<VolumeStats> condition) {
        if (!rewriteLock.closeIfFree()) return false;
        FileGeneration generation = detach(condition);
        if (generation == null) {
            rewriteLock.reopen();
            return false;
        }
        syncPoint.remove();
        generation.releaseAndClose();
        return true;
    }

    private @Nullable FileGeneration detach(Predicate<VolumeStats> condition) {
        writeLock.lock();
        try {
            FileGeneration generation = current;
            if (generation == null || !condition.test(stats())) return null;
            current = null;
            return generation;
        } finally {
            writeLock.unlock();
        }
    }

    /** Returns the operation that is rewriting the volume's files, if any. */
    public Optional<RewriteOwner> rewriter() {
        return rewriteLock.holder();
    }

    /** Tries to acquire the lock for rewriting this volume's files. It is held until the rewrite is closed. */
    public RewriteLockResult claimRewrite(RewriteOwner rewriter) {
        return rewriteLock.claim(
                () -> Optional.ofNullable(acquire()).map(source -> new VolumeRewrite(this, context, source, rewriter)));
    }

    void rewriteEnded() {
        rewriteLock.ended();
    }

    /** Runs the work under the write lock, ahead of all queued tasks. */
    <T> T withWriteLock(DiskWork<T> work) throws IOException {
        return writeLock.call(work);
    }

    /**
     * Returns the log that tracks the files' end offsets. Callers that need both offsets to be consistent must hold the
     * write lock.
     */
    AppendLog log() {
        return writer.log();
    }

    /** Replaces the files with new ones that hold the same needles. The caller must hold the write lock. */
    void replace(FileGeneration next, VolumeCounters counters, long datEnd, long idxEnd) {
        FileGeneration before = current;
        if (before == null || !writeLock.isHeldByCurrentThread()) {
            throw new IllegalStateException("replacing the files of " + this + " requires the write lock");
        }
        counters.observeKey(writer.counters().maxKey());
        writer = writer.continueWith(
                new AppendLog(next, datEnd, idxEnd, writer.log().lastEpochNanos()), counters);
        groupSync = newGroupSync(writer.log());
        syncPoint.restart(writer.log().syncPoint());
        current = next;
        before.release();
    }

    /** Runs the work and updates the volume's state on a disk error. */
    <T> T guarded(DiskWork<T> work) throws IOException {
        return health.guarded(work);
    }

    /**
     * Runs a write or deletion under the write lock. If it fails after writing the files but before updating the index,
     * the volume becomes read-only.
     */
    private <T> T mutate(DiskWork<T> work) throws IOException {
        long end = writer.log().datEnd();
        try {
            return guarded(work);
        } catch (RuntimeException | Error e) {
            if (writer.log().datEnd() != end) {
                disableWrites(
                        ReadOnlyCause.CHANGE_ABORTED,
                        "a write was aborted by " + e + "; restart the server to reload the volume");
            }
            throw e;
        }
    }

    void disableWrites(ReadOnlyCause cause, String reason) {
        health.disableWrites(cause, reason);
    }

    @Override
    public String toString() {
        return "volume " + files.name() + " in " + files.dataDirectory();
    }
}
