package dev.kelpfs.mount.data;

import static java.util.Objects.requireNonNull;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.fs.BlockPool;
import dev.kelpfs.mount.filer.Failures;
import dev.kelpfs.mount.kernel.MustWaitException;
import dev.kelpfs.mount.tree.Inode;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The table of open files. Thread-safe. */
public final class OpenInodes {
    private static final Logger LOG = LoggerFactory.getLogger(OpenInodes.class);
    /** Number of read-ahead blocks shared by all files. */
    private static final int READ_BLOCKS = 32;

    /** Matches the chunk size that mounts write, so a block can be fetched with a single request. */
    private static final int BLOCK_BYTES = 2 << 20;

    /** Maximum number of idle blocks to pool; the excess is returned to the OS. */
    private static final int MAX_FREE_BLOCKS = 8;

    private final MountContext mount;
    private final WriteSpool spool;
    private final ReentrantLock spillLock = new ReentrantLock();
    private final BlockPool readMemory = new BlockPool(BLOCK_BYTES, READ_BLOCKS, MAX_FREE_BLOCKS, _ -> allocateBlock());
    private final long maxWriteBytes;

    /** The bytes of all files that are written but not yet uploaded. */
    private final AtomicLong writeMemory = new AtomicLong();
    /** Open files by node ID. */
    @GuardedBy("itself")
    private final Map<Long, Opened> files = new HashMap<>();

    private static final class Opened {
        final OpenInode file;
        final Inode node;
        int openCount;

        /** The number of opens so far, each of which may have changed the file. */
        long opens;

        /** True if a commit failed. The file then stays in the table even after the last close. */
        boolean hasFailedCommit;

        /** Whether that failure would affect other files too. */
        boolean isInOutage;
        /**
         * Whether the file was opened under a previous mount process. Its open count is then unknown, so
         * {@code openCount} is unreliable.
         */
        boolean isAdopted;
        /** True once an application has closed the file at least once under this mount process. */
        boolean isClosed;

        Opened(OpenInode file, Inode node) {
            this.file = file;
            this.node = node;
        }
    }

    /**
     * Creates the table.
     *
     * @param spool the spool for changes that the cluster does not accept
     * @param writeBytes the size of the write buffer; writers block when it is full
     */
    public OpenInodes(MountContext mount, WriteSpool spool, long writeBytes) {
        this.maxWriteBytes = writeBytes;
        this.mount = mount;
        this.spool = spool;
    }

    /**
     * Opens a file, or increments its open count.
     *
     * @param entry the entry as just read from the filer
     */
    public OpenInode open(Inode node, Entry entry) {
        synchronized (files) {
            Opened opened = files.computeIfAbsent(node.id(), id -> {
                mount.nodes().pin(node);
                return new Opened(new OpenInode(mount, node, entry, readMemory, writeMemory, spool), node);
            });
            opened.openCount++;
            opened.opens++;
            return opened.file;
        }
    }

    /**
     * Increments the open count of a file returned by {@link #find}. Returns empty if the last close happened in the
     * meantime, in which case the file is fully committed.
     */
    public Optional<OpenInode> reopen(Inode node, OpenInode file) {
        synchronized (files) {
            Opened opened = files.get(node.id());
            if (opened == null || opened.file != file) return Optional.empty();
            opened.openCount++;
            opened.opens++;
            return Optional.of(file);
        }
    }

    /**
     * Takes over a file that was opened under a previous mount process. The file stays open until {@link #forgotten} is
     * called.
     */
    public void adopt(Inode node, Entry entry) {
        open(node, entry);
        synchronized (files) {
            requireNonNull(files.get(node.id())).isAdopted = true;
        }
    }

    /**
     * Handles a FORGET for a node. The open count of an adopted file is unknown, so this is the only signal that the
     * file is no longer open. Never blocks.
     */
    public void forgotten(long node) {
        Opened opened;
        synchronized (files) {
            opened = files.get(node);
            if (opened == null || !opened.isAdopted) return;
        }
        evict(opened);
    }

    /** Ends a {@link #reopen} that was not for an application's handle. */
    public void undoReopen(Inode node) {
        Opened opened = opened(node);
        synchronized (files) {
            opened.openCount--;
            if (!isUnused(opened)) return;
        }
        evict(opened);
    }

    /**
     * Called after a {@linkplain #reopen reopened} file was modified by path. The change is normally committed on close; if
     * the file may already be closed, it is committed immediately.
     */
    public void onChangedByPath(Inode node) throws IOException {
        Opened opened = opened(node);
        synchronized (files) {
            if (opened.isAdopted ? !opened.isClosed : opened.openCount > 1) return;
        }
        opened.file.finish(true);
    }

    /**
     * Called when an open file's last link is removed. This mount then owns the file's data until the last close.
     *
     * @param file the open file, as looked up before the removal
     * @param last the deleted entry
     */
    public void orphaned(Inode node, OpenInode file, Entry last) throws IOException {
        // The file may have been closed and reopened in the meantime.
        OpenInode current = find(node).orElse(file);
        current.orphan(last.getChunksList());
        if (find(node).isEmpty()) dropData(node, current);
    }

    private boolean isUnused(Opened opened) {
        boolean isClosed =
                opened.isAdopted ? opened.isClosed && mount.nodes().isOnlyPinned(opened.node) : opened.openCount == 0;
        return isClosed && !opened.hasFailedCommit;
    }

    /** Records in the node log all open files that a restarted mount process could recover. */
    public void record() throws IOException {
        List<Opened> all;
        synchronized (files) {
            all = List.copyOf(files.values());
        }
        for (Opened opened : all) opened.file.record();
    }

    /** Returns the file if it is open. */
    public Optional<OpenInode> find(Inode node) {
        synchronized (files) {
            Opened opened = files.get(node.id());
            return opened == null ? Optional.empty() : Optional.of(opened.file);
        }
    }

    /**
     * Rejects opens for writing while the file has a failed commit pending, or any file has one because of an outage.
     * Many applications ignore errors from close, but none ignore errors from open.
     *
     * @param inode the file's inode number; 0 for a new file
     */
    public void requireStorable(long inode) throws IOException {
        if (spool.blocks(inode)) {
            throw new IOException("writes saved in " + spool.directory()
                    + " have not been committed to the cluster yet; rejecting new writes until they are");
        }
        synchronized (files) {
            for (Opened opened : files.values()) {
                if (!opened.hasFailedCommit
                        || !(opened.isInOutage || opened.node.attributes().inode() == inode)) continue;
                throw new IOException(
                        mount.nodes().path(opened.node).map(EntryPath::toString).orElse("a file")
                                + " has not been committed to the cluster yet; rejecting new writes until it is");
            }
        }
    }

    /**
     * Applies backpressure before a write: while the write buffer is full, uploads the files with the most buffered
     * data first.
     */
    public void awaitMemory() throws IOException {
        if (writeMemory.get() < maxWriteBytes) return;
        MustWaitException.check();
        spillLock.lock();
        try {
            List<OpenInode> largest;
            synchronized (files) {
                largest = files.values().stream()
                        .map(opened -> opened.file)
                        .filter(file -> file.bufferedBytes() > 0)
                        .sorted(Comparator.comparingLong(OpenInode::bufferedBytes)
                                .reversed())
                        .toList();
            }
            for (OpenInode file : largest) {
                if (writeMemory.get() < maxWriteBytes) return;
                file.spill();
            }
        } finally {
            spillLock.unlock();
        }
    }

    private Opened opened(Inode node) {
        synchronized (files) {
            Opened opened = files.get(node.id());
            if (opened == null) throw new IllegalStateException("node " + node.id() + " is not open");
            return opened;
        }
    }

    /** Commits a file on close, and throws if the cluster did not accept the writes. */
    public void flush(Inode node) throws IOException {
        Opened opened = opened(node);
        if (opened.hasFailedCommit && opened.file.isReported()) return;
        store(opened);
    }

    /**
     * Handles a RELEASE request. Commits any remaining changes, since a memory-mapped file can be written after close.
     */
    public void release(Inode node) throws IOException {
        Opened opened = opened(node);
        try {
            // Commit before the file can be reopened, so that no reader sees the old content.
            flush(node);
        } catch (IOException e) {
            LOG.debug("failed to commit a file's content on close", e);
        }
        synchronized (files) {
            opened.isClosed = true;
            opened.openCount--;
        }
        evict(opened);
    }

    /**
     * Removes a file from the table, unless it is still open or has uncommitted changes. Runs asynchronously if the
     * current thread must not block.
     */
    private void evict(Opened opened) {
        if (MustWaitException.mayWait()) commitAndEvict(opened);
        else mount.threads().execute(() -> commitAndEvict(opened));
    }

    private void commitAndEvict(Opened opened) {
        long storedOpens = -1;
        while (true) {
            synchronized (files) {
                if (!isUnused(opened) || files.get(opened.node.id()) != opened) return;
                // The file may have been modified by path since the last close.
                if (storedOpens == opened.opens || !opened.file.isUnfinished()) {
                    files.remove(opened.node.id());
                    break;
                }
                storedOpens = opened.opens;
            }
            try {
                store(opened);
            } catch (IOException e) {
                LOG.debug("failed to commit the last change to a closed file", e);
            }
        }
        try {
            // The kernel's cache still holds any writes that the filer has rejected.
            if (opened.file.hasChanges() && mount.nodes().path(opened.node).isPresent()) opened.file.abandon();
            dropData(opened.node, opened.file);
        } catch (IOException e) {
            LOG.debug("failed to delete unreferenced data from the cluster", e);
        } finally {
            mount.nodes().forget(opened.node.id(), 1);
        }
    }

    private void dropData(Inode node, OpenInode file) throws IOException {
        String unused = ".closed-" + Long.toUnsignedString(node.id()) + "-" + mount.now();
        mount.remote().dropData(mount.root().child(unused), file.close());
    }

    /**
     * Commits a file.
     *
     * @throws IOException if the cluster did not accept the changes; if the failure may be transient, they are saved to
     *     disk
     */
    private void store(Opened opened) throws IOException {
        boolean isLast;
        synchronized (files) {
            isLast = opened.openCount == 0;
        }
        try {
            opened.file.finish(isLast);
        } catch (IOException e) {
            Optional<EntryPath> path = mount.nodes().path(opened.node);
            if (Failures.isTransient(e) && path.isPresent()) {
                opened.file.spool(path.get());
                LOG.error(
                        "failed to commit {}; the writes are saved in {} and will be retried continuously, even"
                                + " after a restart",
                        path.get(),
                        spool.directory());
                synchronized (files) {
                    opened.hasFailedCommit = true;
                    opened.isInOutage = Failures.isOutage(e);
                }
            }
            throw e;
        }
    }

    /** Retries failed commits. */
    public void retryFailedCommits() {
        List<Opened> waiting;
        synchronized (files) {
            waiting = files.values().stream()
                    .filter(opened -> opened.hasFailedCommit)
                    .toList();
        }
        for (Opened opened : waiting) {
            try {
                retry(opened);
                synchronized (files) {
                    opened.hasFailedCommit = false;
                }
                evict(opened);
            } catch (IOException e) {
                LOG.debug("commit retry failed: {}", e.getMessage());
                synchronized (files) {
                    opened.isInOutage = Failures.isOutage(e);
                }
            }
        }
    }

    private void retry(Opened opened) throws IOException {
        try {
            opened.file.commitSpooled();
            LOG.info(
                    "committed {} after retrying",
                    mount.nodes().path(opened.node).map(EntryPath::toString).orElse("a deleted file"));
        } catch (IOException e) {
            if (Failures.isTransient(e)) throw e;
            opened.file.abandon();
        }
    }

    /** Commits all buffered writes to the filer. */
    public void commitAll() {
        List<Opened> all;
        synchronized (files) {
            all = List.copyOf(files.values());
        }
        for (Opened opened : all) {
            try {
                if (!opened.hasFailedCommit) store(opened);
            } catch (IOException e) {
                LOG.error("failed to commit a file's buffered writes", e);
            }
        }
    }

    /**
     * Allocates off-heap, so that the kernel can copy from the block directly. Garbage collection would otherwise account
     * for a quarter of the read time.
     */
    @SuppressWarnings("MustBeClosedChecker") // The arena outlives this call and is owned by the Allocation.
    private static BlockPool.Allocation allocateBlock() {
        Arena arena = Arena.ofShared();
        return new BlockPool.Allocation(arena.allocate(BLOCK_BYTES, Long.BYTES).asByteBuffer(), arena::close);
    }
}
