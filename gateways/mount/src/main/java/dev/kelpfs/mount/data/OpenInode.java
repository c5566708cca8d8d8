package dev.kelpfs.mount.data;

import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.fs.BlockPool;
import dev.kelpfs.fs.FileApi;
import dev.kelpfs.fs.OpenFile;
import dev.kelpfs.fs.ReadSink;
import dev.kelpfs.mount.filer.Failures;
import dev.kelpfs.mount.filer.FileModes;
import dev.kelpfs.mount.kernel.Errno;
import dev.kelpfs.mount.kernel.ErrnoException;
import dev.kelpfs.mount.kernel.FileAttributes;
import dev.kelpfs.mount.kernel.MustWaitException;
import dev.kelpfs.mount.tree.Inode;
import dev.kelpfs.mount.tree.KnownNode;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.kelp.ChangeId;
import dev.kelpfs.wire.kelp.EntryModification;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An {@link OpenFile} that is shared by all processes that have it open, and keeps its node's attributes in step with
 * it. Writes are committed on close or fsync. Thread-safe.
 */
public final class OpenInode {
    private static final Logger LOG = LoggerFactory.getLogger(OpenInode.class);

    private final MountContext mount;
    private final Inode node;
    private final ReentrantLock lock = new ReentrantLock();
    private final OpenFile file;
    private final AtomicLong memory;
    private final WriteSpool spool;
    private final EntryPath openedAt;

    /** Bytes charged against the mount's write buffer limit. Guarded by {@code lock}. */
    private volatile long bufferedBytes;

    /** Chunks of an unlinked file, which this mount must delete after the last close. */
    private List<FileChunk> orphaned = List.of();

    /** Whether this mount has removed the last link. */
    private volatile boolean isOrphan;

    /** True if a commit failure was reported to an application and the file has not changed since. */
    private boolean isReported;

    private boolean isLocked;

    /** Whether the spool may hold the uncommitted changes, so that it must learn of every attempt to commit them. */
    private boolean isSpooled;

    /** When writes were last given up, on the ticker. */
    private volatile OptionalLong lostWritesNanos = OptionalLong.empty();

    /** The mark of the request whose response the file last adopted. */
    private Freshness.@Nullable Mark refreshed;

    /** The file's current record in the node log. */
    private @Nullable KnownNode recorded;

    OpenInode(MountContext mount, Inode node, Entry entry, BlockPool readMemory, AtomicLong memory, WriteSpool spool) {
        this.spool = spool;
        this.mount = mount;
        this.node = node;
        this.memory = memory;
        this.openedAt = mount.nodes().path(node).orElse(EntryPath.ROOT);
        this.file = new OpenFile(mount.remote(), mount.writes(), this::dataPath, entry, readMemory);
    }

    /** Returns the path whose rules apply to new data. A deleted file stays under those of its bucket. */
    private EntryPath dataPath() {
        return mount.nodes().path(node).orElse(openedAt);
    }

    /** An operation that runs under the file's lock. */
    @FunctionalInterface
    private interface Step<T> {
        T run() throws IOException;
    }

    private <T> T locked(Step<T> step) throws IOException {
        if (MustWaitException.mayWait()) lock.lock();
        else if (!lock.tryLock()) MustWaitException.check();
        try {
            return step.run();
        } finally {
            countBytes();
            lock.unlock();
        }
    }

    private void countBytes() {
        long now = file.bufferedBytes();
        if (now == bufferedBytes) return;
        memory.addAndGet(now - bufferedBytes);
        bufferedBytes = now;
    }

    /** Returns the number of buffered bytes that have not been uploaded yet. */
    long bufferedBytes() {
        return bufferedBytes;
    }

    /** Uploads all buffered data to the volume servers to free memory, without committing it to the filer. */
    void spill() throws IOException {
        locked(() -> {
            file.spill();
            return true;
        });
    }

    /**
     * Records the file in the node log if a restarted mount process could recover it, that is, if it is fully committed
     * and still linked. Called periodically.
     */
    void record() throws IOException {
        if (!lock.tryLock()) return;
        try {
            Optional<KnownNode> known =
                    !hasChanges() && !isLocked ? mount.nodes().known(node) : Optional.empty();
            if (known.isEmpty() || known.get().hasSameLocation(recorded)) return;
            mount.log().add(List.of(known.get()));
            recorded = known.get();
        } finally {
            lock.unlock();
        }
    }

    private void dropRecord() {
        if (recorded == null) return;
        try {
            mount.log().remove(node.id());
            recorded = null;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Marks the file as locked. Locked files are not recovered after a crash, so that the application notices that it
     * lost the lock.
     */
    public void lock() throws IOException {
        locked(() -> {
            isLocked = true;
            dropRecord();
            return node;
        });
    }

    /** Returns whether a commit failure was already reported to an application and the file has not changed since. */
    boolean isReported() throws IOException {
        return locked(() -> isReported);
    }

    /** Returns whether this mount has removed the file's last name while it was open. */
    public boolean isOrphan() {
        return isOrphan;
    }

    /**
     * Returns whether there are uncommitted changes, in which case the node's attributes are authoritative. Never
     * blocks.
     */
    public boolean hasChanges() {
        return file.hasChanges();
    }

    /**
     * Updates the file and the node's attributes from the filer's state, unless there are local changes. The request
     * that began last wins, because it saw everything that had been committed when any of the others began.
     *
     * @param mark taken before the filer request
     * @return how long the attributes may be cached
     */
    public long refresh(Entry current, FileAttributes seen, Freshness.Mark mark) throws IOException {
        return locked(() -> {
            if (hasChanges()) return 0L;
            if (refreshed != null && mark.nanos() - refreshed.nanos() < 0) return 0L;
            if (!mount.freshness().isChangedLocallySince(node, mark)) {
                file.refresh(current);
                refreshed = mark;
            }
            return mount.freshness().accept(node, seen, mark);
        });
    }

    /**
     * Applies the filer's response to an entry modification, keeping uncommitted changes.
     *
     * @param mark taken before the modification
     * @return how long the attributes may be cached
     */
    public long acceptChange(Entry current, FileAttributes seen, Freshness.Mark mark) throws IOException {
        return locked(() -> {
            if (hasChanges()) {
                publish(seen, _ -> {});
                return 0L;
            }
            // If another change raced with this one, keep the old entry; the next access refetches it from the filer.
            if (!mount.freshness().isChangedSince(node, mark)) file.refresh(current);
            return mount.freshness().acceptChange(node, seen, mark);
        });
    }

    /** Reads up to {@code maxBytes} bytes, stopping at the end of the file. */
    public void read(long offset, int maxBytes, ReadSink to) throws IOException {
        try {
            locked(() -> file.read(offset, maxBytes)).sendTo(to);
        } catch (IOException e) {
            if (isOrphan || mount.find(node).isPresent()) throw e;
            throw new ErrnoException(Errno.ESTALE, "the file was deleted or replaced by another client");
        }
    }

    /**
     * Buffers a write.
     *
     * @param appends whether to append; the final offset is then determined at commit time
     */
    public void write(long offset, ByteBuffer data, boolean appends, boolean losesPrivileges) throws IOException {
        locked(() -> {
            if (file.needsCommitBefore(appends)) commit(false);
            dropRecord();
            if (appends) file.append(data);
            else file.write(offset, data);
            return dataChanged(losesPrivileges);
        });
    }

    /** Truncates or extends the file. */
    public void resize(long size, boolean losesPrivileges) throws IOException {
        locked(() -> {
            if (file.needsCommitBefore(false)) commit(false);
            dropRecord();
            file.resize(size);
            return dataChanged(losesPrivileges);
        });
    }

    private FileAttributes dataChanged(boolean losesPrivileges) throws IOException {
        int mode = node.attributes().mode();
        int kept = losesPrivileges ? FileModes.withoutPrivileges(mode) : mode;
        isReported = false;
        return publish(node.attributes(), change -> {
            if (kept != mode) change.setFileMode(FileModes.toEntry(kept));
        });
    }

    /** Stages attribute changes for the next commit. */
    public void change(Consumer<EntryModification.Builder> attributes) throws IOException {
        locked(() -> {
            dropRecord();
            isReported = false;
            return publish(node.attributes(), attributes);
        });
    }

    /** Stages attributes, and shows all uncommitted changes to the kernel on top of {@code base}. */
    private FileAttributes publish(FileAttributes base, Consumer<EntryModification.Builder> attributes)
            throws IOException {
        FileAttributes now = mount.attributes().changed(base, file.change(attributes), file.size());
        mount.freshness().setUncommitted(node, now);
        return now;
    }

    /**
     * Commits buffered changes to the filer.
     *
     * @param durable whether the changes must survive a power loss
     * @throws IOException if the cluster did not accept them; they stay buffered and the next call retries
     */
    public void commit(boolean durable) throws IOException {
        locked(() -> (hasChanges() || durable) && mount.withRenamesBlocked(() -> commitLocked(durable, false)));
    }

    /**
     * Like {@link #commit}, on close, which ends the file's version in a bucket.
     *
     * @param isLast false if another descriptor may remain. A shell closes one before its command writes, so an empty file is then left unfinished
     */
    void finish(boolean isLast) throws IOException {
        locked(() -> {
            boolean finishes = isLast || file.size() > 0;
            return (finishes ? file.isUnfinished() : hasChanges())
                    && mount.withRenamesBlocked(() -> commitLocked(false, finishes));
        });
    }

    /**
     * Fails if writes were given up since a handle was opened, because applications ignore the result of an unlock.
     *
     * @param openedNanos when it was opened, on the ticker
     */
    public void requireNoLostWrites(long openedNanos) throws IOException {
        OptionalLong lost = lostWritesNanos;
        if (lost.isEmpty() || lost.getAsLong() - openedNanos < 0) return;
        throw new ErrnoException(Errno.EIO, "earlier writes were discarded");
    }

    /** Commits buffered changes, so that the next holder of a lock sees them. */
    public void commitBeforeUnlock() throws IOException {
        try {
            commit(false);
        } catch (IOException e) {
            unlockedAfter(e);
            throw e;
        }
    }

    /** Keeps changes whose commit has failed from overwriting those of a lock's next holder. */
    public void unlockedAfter(IOException failure) throws IOException {
        locked(() -> {
            if (Failures.isTransient(failure) && !mount.locks().isLost(node.id())) {
                file.requireUnchanged();
                if (isSpooled) spool(dataPath());
            } else abandon();
            return true;
        });
    }

    private boolean commitLocked(boolean durable, boolean finishes) throws IOException {
        Optional<EntryPath> path = mount.nodes().path(node);
        // Nothing to commit: an unlinked file is discarded on the last close.
        if (path.isEmpty()) return false;
        isReported = true;
        file.requireLease(mount.locks().lease(node.id()));
        if (isSpooled) {
            ChangeId attempt = spool.beginAttempt(node.attributes().inode());
            file.change(change -> change.setId(attempt));
        }
        Freshness.Mark mark = mount.freshness().mark();
        if (!(finishes ? file.finish(path.get()) : file.commit(path.get(), durable))) {
            // Another client wrote to the file concurrently, so the page cache may be missing those writes.
            node.setContentStamp(0);
            mount.contentReplaced().accept(node);
        } else node.setContentStamp(ContentStamp.of(file.stored()));
        mount.freshness().acceptChange(node, mount.attributes().of(file.stored()), mark);
        isReported = false;
        unspool();
        return true;
    }

    /** Saves the uncommitted changes, so that a later mount can commit them. */
    void spool(EntryPath path) throws IOException {
        locked(() -> {
            if (hasChanges()) save(path, ContentStamp.of(file.stored()));
            return true;
        });
    }

    private void save(EntryPath path, long stamp) throws IOException {
        isSpooled = true;
        spool.save(
                stamp,
                file.changes()
                        .setPath(path.toString())
                        .setInode(node.attributes().inode())
                        .build(),
                file.doubt());
    }

    /** Commits the spooled changes, unless they have been committed or this mount has deleted the file since. */
    void commitSpooled() throws IOException {
        locked(() -> {
            commit(false);
            if (hasChanges() && !isOrphan) throw FileApi.notFound(openedAt);
            return unspool();
        });
    }

    private boolean unspool() throws IOException {
        if (isSpooled) spool.remove(node.attributes().inode());
        isSpooled = false;
        return true;
    }

    /** Gives up changes that the filer has rejected for good. If they were spooled, they are kept under another name. */
    void abandon() throws IOException {
        locked(() -> {
            if (!hasChanges()) return unspool();
            if (isSpooled) {
                save(dataPath(), WriteSpool.REJECTED);
                spool.adopt(node.attributes().inode());
                isSpooled = false;
                file.forgetChanges();
            } else {
                LOG.error("the uncommitted writes to {} were rejected and are discarded", dataPath());
                file.discardChanges();
            }
            lostWritesNanos = OptionalLong.of(mount.ticker().nanos());
            node.setContentStamp(0);
            node.expire(mount.ticker().nanos());
            mount.contentReplaced().accept(node);
            return true;
        });
    }

    /**
     * Finds the next data or hole.
     *
     * @throws ErrnoException ENXIO if there is none after the given offset
     */
    public long seek(long offset, boolean data) throws IOException {
        return locked(() -> {
            if (offset >= file.size()) throw new ErrnoException(Errno.ENXIO, "offset is past the end of the file");
            if (hasChanges()) file.spill();
            return SparseRanges.next(file.uploaded(), file.size(), offset, data);
        });
    }

    /**
     * Takes ownership of an unlinked file's chunks. The filer does not delete them; this mount does so after the last
     * close.
     */
    void orphan(List<FileChunk> chunks) throws IOException {
        locked(() -> {
            isOrphan = true;
            orphaned = chunks;
            return true;
        });
    }

    /**
     * Releases the file's resources after the last close.
     *
     * @return the chunks of an unlinked file; repeated calls do not return them again
     */
    List<FileChunk> close() throws IOException {
        return locked(() -> {
            dropRecord();
            file.close();
            List<FileChunk> unreferenced = orphaned;
            orphaned = List.of();
            return unreferenced;
        });
    }

    /** Returns whether {@link #finish} has anything to do. Never blocks. */
    boolean isUnfinished() {
        return file.isUnfinished();
    }
}
