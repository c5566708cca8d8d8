package dev.kelpfs.storage.volume;

import dev.kelpfs.core.CollectionName;
import dev.kelpfs.core.Cookie;
import dev.kelpfs.core.NeedleKey;
import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.core.Ttl;
import dev.kelpfs.core.VolumeDigest;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.storage.files.CodingInfo;
import dev.kelpfs.storage.files.RecordReader;
import dev.kelpfs.storage.files.Superblock;
import dev.kelpfs.storage.files.VolumeFiles;
import dev.kelpfs.storage.files.VolumeInfo;
import dev.kelpfs.storage.index.IndexEntry;
import dev.kelpfs.storage.index.IndexRow;
import dev.kelpfs.storage.index.VolumeCounters;
import dev.kelpfs.storage.needle.DamagedRecordException;
import dev.kelpfs.storage.needle.NeedleDraft;
import dev.kelpfs.storage.needle.RawRecord;
import dev.kelpfs.storage.needle.RecordVersion;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A mounted volume: finds, appends and deletes needles. Any thread may call any method. Methods named {@code try...}
 * and {@link #find} never wait for the disk or for another thread; all others may block.
 */
public final class Volume {
    /** Largest record that is appended on a thread that must not block. */
    public static final int INLINE_RECORD_BYTES = 64 * 1024;

    private final VolumeContext context;
    private final VolumeFiles files;
    private final RecordVersion version;
    private final Ttl ttl;
    private final WriteLock writeLock = new WriteLock();
    private final AppendQueue queue;
    private final FilePresence presence = new FilePresence();
    private final VolumeHealth health;

    /** Used and replaced under the write lock, except for its numbers, which any thread may read. */
    private volatile VolumeWriter writer;

    /** Syncs the data file of the current generation. Replaced before the generation is, under the write lock. */
    private volatile GroupSync commit;

    /** Null once unmounted. Written under the write lock. */
    private volatile @Nullable FileGeneration current;

    private final RewriteLock rewriteLock = new RewriteLock();

    private final ReplicaPlacement placement;
    private final ReadOnlyMarks marks;

    Volume(
            VolumeContext context,
            VolumeFiles files,
            FileGeneration generation,
            Ttl ttl,
            ReplicaPlacement placement,
            VolumeInfo info,
            VolumeWriter writer,
            ReadOnlyState readOnly) {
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
        this.commit = new GroupSync(generation.dat, context.diskThreads(), context.ticker());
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

    /** The reasons why the volume takes no writes, if there are any. */
    public ReadOnlyState readOnly() {
        return health.state();
    }

    /**
     * True if the volume is not announced to the master: after several device errors in a row, until it is marked
     * writable again; and after its data file has disappeared, until it is mounted again.
     */
    public boolean isQuarantined() {
        return readOnly().has(ReadOnlyCause.DEVICE_ERRORS) || readOnly().has(ReadOnlyCause.VANISHED);
    }

    /**
     * Checks that the data file still is the one that is open. Call it regularly.
     *
     * @return true if it was found to be gone now
     */
    public boolean checkPresence() {
        FileGeneration generation = current;
        if (generation == null || readOnly().has(ReadOnlyCause.VANISHED)) return false;
        Optional<String> problem = presence.problem(context.disk(), generation);
        problem.ifPresent(reason -> disableWrites(ReadOnlyCause.VANISHED, reason));
        return problem.isPresent();
    }

    /** The current numbers of the volume. Single numbers are exact; together they may not match for a moment. */
    public VolumeNumbers numbers() {
        FileGeneration generation = current;
        VolumeWriter now = writer;
        VolumeCounters counters = now.counters();
        return new VolumeNumbers(now.log().datEnd(), now.log().idxEnd(), counters.puts(), counters.putBytes(),
                counters.deletions(), counters.deletedBytes(), counters.maxKey(),
                now.lastWriteEpochSeconds(), now.lastStoredEpochSeconds(), generation == null ? 0 : generation.revision);
    }

    /** A digest of the current content, for comparison with other copies. Never blocks. */
    public VolumeDigest digest() {
        return writer.digest();
    }

    /** The parts of the digest's data hash for each group of files. Never blocks. */
    public List<Long> groupDataHashes() {
        DataHashes hashes = writer.dataHashes();
        return IntStream.range(0, VolumeDigest.GROUPS).mapToObj(hashes::ofGroup).toList();
    }

    /** Looks up a key. Never blocks. */
    public FindResult find(NeedleKey key) {
        return find(key.bits(), false);
    }

    /** Looks up a key and also finds a deleted needle as long as its bytes are in the file. Never blocks. */
    public FindResult findIncludingDeleted(NeedleKey key) {
        return find(key.bits(), true);
    }

    private FindResult find(long keyBits, boolean evenDeleted) {
        FileGeneration generation = acquire();
        if (generation == null) return FindResult.Unmounted.ANSWER;
        long entry = generation.index.find(keyBits);
        boolean readable = IndexEntry.isLive(entry)
                || (evenDeleted && entry != IndexEntry.ABSENT && IndexEntry.bodyBytes(entry) != IndexEntry.DELETED_BODY_BYTES);
        if (readable) return new FindResult.Hit(new FoundNeedle(health, generation, keyBits, entry));
        generation.release();
        return entry == IndexEntry.ABSENT ? FindResult.Missing.ANSWER : FindResult.Deleted.ANSWER;
    }

    /** The records as stored in the volume's files, for copies that compare or follow. */
    public VolumeRecords records() {
        return new VolumeRecords(this);
    }

    /** The current files, for checks of their content. Waits for an append under way. Empty after unmounting. */
    public Optional<PinnedFiles> filesInUse() throws IOException {
        return withWriteLock(() -> {
            FileGeneration generation = current;
            return generation == null ? Optional.empty() : Optional.of(PinnedFiles.of(this, generation, log()));
        });
    }

    /** Used under the write lock. */
    VolumeWriter writer() {
        return writer;
    }

    boolean isMounted() {
        return current != null;
    }

    /** The current files, which the caller must release; null after unmounting. */
    @Nullable FileGeneration acquire() {
        while (true) {
            FileGeneration generation = current;
            if (generation == null || generation.acquire()) return generation;
        }
    }

    /**
     * Appends on the calling thread if that is possible without waiting: the write lock is free, no thread waits for
     * it, and the bytes that an overwrite has to read are in memory. The write itself goes to the kernel's memory.
     *
     * @return {@link AppendResult.Busy} if the caller must use {@link #append} instead
     * @throws IOException if the disk failed; nothing is stored then
     */
    public AppendResult tryAppend(NeedleDraft draft) throws IOException {
        if (alwaysSyncs() || queue.isBusy() || !writeLock.tryLock()) return AppendResult.Busy.ANSWER;
        try {
            return appendLocked(() -> writer.append(draft, false));
        } finally {
            writeLock.unlock();
        }
    }

    /**
     * Appends on a thread of the disk and waits for it, and for the sync if the durability requires one.
     *
     * @return {@link AppendResult.Busy} if too many appends wait already
     * @throws IOException if the disk failed. If the sync of an append with {@link Durability#POWER_LOSS} failed, its
     *     record may still be found later
     */
    public AppendResult append(NeedleDraft draft, Durability durability) throws IOException {
        return append(() -> writer.append(draft, true), durability);
    }

    /**
     * Appends a record as another copy of this volume has it, to repair this copy. The rules are those of
     * {@link #append(NeedleDraft, Durability)}, except that the existing record of the key may have another cookie or
     * be damaged. The record is stored as it is, with this key and a new time; a record without body becomes an empty
     * file.
     *
     * @param record of a volume with the same {@link #version} as this one
     * @return {@link AppendResult.Unchanged} if the same cookie and data exist already, intact
     */
    public AppendResult append(NeedleKey key, RawRecord record, Durability durability) throws IOException {
        return append(() -> writer.append(key, record), durability);
    }

    AppendResult append(DiskWork<AppendResult> work, Durability durability) throws IOException {
        AppendResult result = queue.call(() -> appendLocked(work)).orElse(AppendResult.Busy.ANSWER);
        if ((durability == Durability.POWER_LOSS || alwaysSyncs())
                && (result instanceof AppendResult.Stored || result instanceof AppendResult.Unchanged)) sync();
        return result;
    }

    /** True if every change is synced before it is acknowledged, so that {@link #tryAppend} cannot be used. */
    public boolean alwaysSyncs() {
        return context.least() == Durability.POWER_LOSS;
    }

    private AppendResult appendLocked(DiskWork<AppendResult> work) throws IOException {
        if (current == null) return AppendResult.Unmounted.ANSWER;
        ReadOnlyState state = health.state();
        if (!state.isWritable()) return new AppendResult.ReadOnly(state.writeRefusal().orElse(""));
        AppendResult result = changing(work);
        if (result instanceof AppendResult.DiskFull) context.diskFull().run();
        return result;
    }

    /**
     * Deletes on the calling thread if that is possible without waiting.
     *
     * @param cookie must match if present
     * @return {@link DeleteResult.Busy} if the caller must use {@link #delete} instead
     * @throws IOException if the disk failed; nothing is deleted then
     */
    public DeleteResult tryDelete(NeedleKey key, Optional<Cookie> cookie) throws IOException {
        if (alwaysSyncs() || queue.isBusy() || !writeLock.tryLock()) return DeleteResult.Busy.ANSWER;
        try {
            return deleteLocked(() -> writer.delete(key, cookie, false));
        } finally {
            writeLock.unlock();
        }
    }

    /**
     * Deletes on a thread of the disk and waits for it.
     *
     * @param cookie must match if present
     * @return {@link DeleteResult.Busy} if too many changes wait already
     * @throws IOException if the disk failed
     */
    public DeleteResult delete(NeedleKey key, Optional<Cookie> cookie, Durability durability) throws IOException {
        return delete(() -> writer.delete(key, cookie, true), durability);
    }

    DeleteResult delete(DiskWork<DeleteResult> work, Durability durability) throws IOException {
        DeleteResult result = queue.call(() -> deleteLocked(work)).orElse(DeleteResult.Busy.ANSWER);
        // Syncs also if the needle was deleted before, because that deletion may not be durable.
        boolean gone = result instanceof DeleteResult.Deleted || result instanceof DeleteResult.NotFound;
        if ((durability == Durability.POWER_LOSS || alwaysSyncs()) && gone) sync();
        return result;
    }

    private DeleteResult deleteLocked(DiskWork<DeleteResult> work) throws IOException {
        if (current == null) return DeleteResult.Unmounted.ANSWER;
        Optional<String> refusal = health.state().deleteRefusal();
        if (refusal.isPresent()) return new DeleteResult.ReadOnly(refusal.get());
        return changing(work);
    }

    /**
     * Makes everything appended so far survive a power loss, with one sync for all waiting callers.
     *
     * @throws IOException if that failed; the volume is read-only from then on, and no sync is tried again
     */
    public void sync() throws IOException {
        FileGeneration generation = acquire();
        if (generation == null) throw new IOException("volume " + id() + " was unmounted before its data was synced");
        try {
            commit.await();
        } catch (IOException failed) {
            disableWrites(ReadOnlyCause.SYNC_FAILED, "failed to sync " + files.dat() + ": " + failed.getMessage());
            throw failed;
        } finally {
            generation.release();
        }
    }

    /**
     * Marks the volume read-only.
     *
     * @param canDelete deletions stay allowed
     * @param persist the mark survives a restart
     * @throws IOException if it could not be stored; it is still valid until the restart
     */
    public void markReadOnly(boolean canDelete, boolean persist) throws IOException {
        marks.set(canDelete, persist);
    }

    /**
     * Removes the marks and the quarantine for device errors. Causes found by a check or a failed sync stay until the
     * volume is opened again.
     *
     * @return the remaining state
     * @throws IOException if the change could not be stored
     */
    public ReadOnlyState markWritable() throws IOException {
        return marks.remove();
    }

    /**
     * Stores another replica placement in the info file, and in the data file, so that it survives the loss of either. It takes effect
     * when the volume is mounted the next time.
     */
    public void saveReplication(ReplicaPlacement newPlacement) throws IOException {
        marks.replication(newPlacement);
        FileGeneration generation = current;
        if (generation == null || readOnly().has(ReadOnlyCause.UNWRITABLE) || !generation.acquire()) return;
        try {
            Superblock.replacePlacement(generation.dat, newPlacement);
        } finally {
            generation.release();
        }
    }

    /** Sets whether a copy is being received that will replace this volume. */
    public void setBeingReplaced(boolean replaced) {
        health.setBeingReplaced(replaced);
    }

    /**
     * Records durably that complete shards of the volume exist beside it.
     *
     * @param datBytes length of the data file that they were made from
     */
    public void markCoded(CodingInfo coding, long datBytes) throws IOException {
        marks.coded(coding, version.number(), datBytes);
    }

    /** Sets whether the disk of the volume has less free space than its minimum. */
    public void setDiskLow(boolean low, String reason) {
        health.setDiskLow(low, reason);
    }

    /**
     * Unmounts the volume: a vacuum is stopped, waiting appends are refused, and readers finish with the files they
     * hold. With {@code sync} its files are durable afterwards.
     *
     * @throws IOException if the sync failed; the volume is unmounted all the same
     */
    public void unmount(boolean sync) throws IOException {
        // Called without the monitor of the rewrite lock, because the stopped owner releases that lock.
        rewriteLock.close().ifPresent(RewriteOwner::stop);
        FileGeneration generation = detach(_ -> true);
        if (generation == null) return;
        try {
            if (sync && !readOnly().has(ReadOnlyCause.UNWRITABLE) && !readOnly().has(ReadOnlyCause.SYNC_FAILED)) {
                generation.dat.sync();
                generation.idx.sync();
            }
        } finally {
            generation.releaseAndClose();
        }
    }

    /**
     * Unmounts without a sync if the condition is true while no append is under way and no vacuum runs.
     *
     * @return false if the volume stays mounted
     */
    public boolean unmountIf(Predicate<VolumeNumbers> condition) {
        if (!rewriteLock.closeIfFree()) return false;
        FileGeneration generation = detach(condition);
        if (generation == null) {
            rewriteLock.reopen();
            return false;
        }
        generation.releaseAndClose();
        return true;
    }

    private @Nullable FileGeneration detach(Predicate<VolumeNumbers> condition) {
        writeLock.lock();
        try {
            FileGeneration generation = current;
            if (generation == null || !condition.test(numbers())) return null;
            current = null;
            return generation;
        } finally {
            writeLock.unlock();
        }
    }

    /** The operation that is rewriting the volume's files, if there is one. */
    public Optional<RewriteOwner> rewriter() {
        return rewriteLock.holder();
    }

    /** Takes the lock for writing new files for this volume, until the result is closed. */
    public RewriteLockResult claimRewrite(RewriteOwner rewriter) {
        return rewriteLock.claim(
                () -> Optional.ofNullable(acquire()).map(source -> new VolumeRewrite(this, context, source, rewriter)));
    }

    void rewriteEnded() {
        rewriteLock.ended();
    }

    /** Runs the work under the write lock, before all tasks in the queue. */
    <T> T withWriteLock(DiskWork<T> work) throws IOException {
        return writeLock.call(work);
    }

    /** The log with the ends of the files. Callers that need both ends to match hold the write lock. */
    AppendLog log() {
        return writer.log();
    }

    /** Replaces the files by new ones that hold the same needles. Runs under the write lock. */
    void replace(FileGeneration next, VolumeCounters counters, long datEnd, long idxEnd) {
        FileGeneration before = current;
        if (before == null || !writeLock.isHeldByCurrentThread()) {
            throw new IllegalStateException("replacing the files of " + this + " requires the write lock");
        }
        counters.seen(writer.counters().maxKey());
        writer = writer.continueWith(new AppendLog(next, datEnd, idxEnd, writer.log().lastEpochNanos()), counters);
        commit = new GroupSync(next.dat, context.diskThreads(), context.ticker());
        current = next;
        before.release();
    }

    /** Runs the work and updates the state of the volume if the disk fails. */
    <T> T guarded(DiskWork<T> work) throws IOException {
        return health.guarded(work);
    }

    /**
     * Runs a change under the write lock. If it is interrupted after it wrote to the files but before it updated the
     * index, the volume takes no more writes.
     */
    private <T> T changing(DiskWork<T> work) throws IOException {
        long end = writer.log().datEnd();
        try {
            return guarded(work);
        } catch (RuntimeException | Error unexpected) {
            if (writer.log().datEnd() != end) {
                disableWrites(ReadOnlyCause.BROKEN_OFF,
                        "a write was aborted by " + unexpected + "; restart the server to reload the volume");
            }
            throw unexpected;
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
