package dev.kelpfs.mount.data;

import static java.util.Objects.requireNonNull;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.mount.filer.Failures;
import dev.kelpfs.mount.kernel.Errno;
import dev.kelpfs.mount.kernel.MustWaitException;
import dev.kelpfs.mount.tree.Inode;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The files that programs have open. Safe for all threads. */
public final class OpenInodes {
    private static final Logger LOG = LoggerFactory.getLogger(OpenInodes.class);
    /** Blocks that all files together are read ahead by. */
    private static final int READ_BLOCKS = 32;

    private final MountContext mount;
    private final UnstoredChanges unstored;
    private final ReentrantLock unloading = new ReentrantLock();
    private final BlockMemory readMemory = new BlockMemory(READ_BLOCKS);
    private final WriteMemory writeMemory;
    /** By node; guarded by itself. */
    @GuardedBy("itself")
    private final Map<Long, Opened> files = new HashMap<>();

    private static final class Opened {
        final OpenInode file;
        final Inode node;
        int times;
        /** The cluster did not take its changes, so it stays although no program has it open. */
        boolean isUnstored;
        /** Whether programs had it open in an earlier process. Nobody knows how many, so {@code times} is no count. */
        boolean isAdopted;
        /** Whether a program has closed it since. */
        boolean isClosed;

        Opened(OpenInode file, Inode node) {
            this.file = file;
            this.node = node;
        }
    }

    /**
     * @param unstored gets what the cluster does not take
     * @param writeBytes memory for what programs write; they wait when it is full
     */
    public OpenInodes(MountContext mount, UnstoredChanges unstored, long writeBytes) {
        this.writeMemory = new WriteMemory(writeBytes);
        this.mount = mount;
        this.unstored = unstored;
    }

    /** Opens a file once more. @param entry as the filer had it a moment ago */
    public OpenInode open(Inode node, Entry entry) {
        synchronized (files) {
            Opened opened = files.computeIfAbsent(node.id(), id -> {
                mount.nodes().hold(node);
                return new Opened(new OpenInode(mount, node, entry, readMemory, writeMemory), node);
            });
            opened.times++;
            return opened.file;
        }
    }

    /** Opens a file once more that was found open. Empty if the last program has closed it since: then the filer has all of it. */
    public Optional<OpenInode> openAgain(Inode node, OpenInode file) {
        synchronized (files) {
            Opened opened = files.get(node.id());
            if (opened == null || opened.file != file) return Optional.empty();
            opened.times++;
            return Optional.of(file);
        }
    }

    /** Goes on with a file that programs have open since another process served it. It stays open until {@link #forgotten}. */
    public void adopt(Inode node, Entry entry) {
        open(node, entry);
        synchronized (files) {
            requireNonNull(files.get(node.id())).isAdopted = true;
        }
    }

    /**
     * Called when the kernel has given back look-ups of a node. It drops a file only after all programs have closed it, which is the way to
     * learn that of an adopted one. Never waits.
     */
    public void forgotten(long node) {
        Opened opened;
        synchronized (files) {
            opened = files.get(node);
            if (opened == null || !opened.isAdopted) return;
        }
        end(opened);
    }

    /**
     * Called when a file was changed by its name. The filer gets that when a program closes the file; now, if perhaps none will do that.
     *
     * @param file as it was found before the change
     */
    public void changedByName(Inode node, OpenInode file) throws IOException {
        synchronized (files) {
            Opened opened = files.get(node.id());
            boolean isOpen = opened != null && opened.file == file && !(opened.isAdopted && opened.isClosed);
            if (isOpen) return;
        }
        file.commit(false);
        Optional<OpenInode> opened = find(node);
        // Who opened it anew meanwhile may have read the entry before.
        if (opened.isPresent() && opened.get() != file) file.passTo(opened.get());
    }

    /**
     * Called when a file has lost its last name, and the filer has left its data to this mount, until the last program closes it.
     *
     * @param file as it was found before
     * @param last its entry, as the filer deleted it
     */
    public void orphaned(Inode node, OpenInode file, Entry last) throws IOException {
        // It may have been closed and opened anew since.
        OpenInode left = find(node).orElse(file);
        left.orphan(last.getChunksList());
        if (find(node).isEmpty()) dropData(node, left);
    }

    private boolean isUnused(Opened opened) {
        boolean isClosed = opened.isAdopted ? opened.isClosed && mount.nodes().isOnlyHeld(opened.node) : opened.times == 0;
        return isClosed && !opened.isUnstored;
    }

    /** Enters in the log what another process could go on with. */
    public void record() throws IOException {
        List<Opened> all;
        synchronized (files) {
            all = List.copyOf(files.values());
        }
        for (Opened opened : all) opened.file.record();
    }

    /** The file, if somebody has it open. */
    public Optional<OpenInode> find(Inode node) {
        synchronized (files) {
            Opened opened = files.get(node.id());
            return opened == null ? Optional.empty() : Optional.of(opened.file);
        }
    }

    /**
     * Refuses to begin with a file while the content of another one waits for the cluster: many programs do not look at errors of
     * close, but all see this one.
     */
    public void requireStorable() throws IOException {
        if (unstored.isWaiting()) {
            throw new IOException("writes saved in " + unstored.directory() + " have not been committed to the cluster yet; rejecting new writes until they are");
        }
        synchronized (files) {
            for (Opened opened : files.values()) {
                if (!opened.isUnstored) continue;
                throw new IOException(mount.nodes().path(opened.node).orElse("a file") + " has not been committed to the cluster yet; rejecting new writes until it is");
            }
        }
    }

    /** Called before a write: while the memory is full, the data of the largest files goes to the volume servers first. */
    public void awaitMemory() throws IOException {
        if (!writeMemory.isFull()) return;
        MustWaitException.check();
        unloading.lock();
        try {
            List<OpenInode> largest;
            synchronized (files) {
                largest = files.values().stream().map(opened -> opened.file).filter(file -> file.heldBytes() > 0)
                        .sorted(Comparator.comparingLong(OpenInode::heldBytes).reversed()).toList();
            }
            for (OpenInode file : largest) {
                if (!writeMemory.isFull()) return;
                file.unload();
            }
        } finally {
            unloading.unlock();
        }
    }

    private Opened opened(Inode node) {
        synchronized (files) {
            Opened opened = files.get(node.id());
            if (opened == null) throw new IllegalStateException("node " + node.id() + " is not open");
            return opened;
        }
    }

    /** A program closes the file, and is told if the cluster does not have what was written. */
    public void flush(Inode node) throws IOException {
        Opened opened = opened(node);
        if (opened.isUnstored && opened.file.isReported()) return;
        store(opened);
    }

    /** A program closed it. It can have written to memory after that, so the filer gets what is left. */
    public void release(Inode node) throws IOException {
        Opened opened = opened(node);
        try {
            // Before it can be opened anew, so that nobody sees the old content.
            flush(node);
        } catch (IOException failed) {
            LOG.debug("failed to commit a file's content on close", failed);
        }
        synchronized (files) {
            opened.isClosed = true;
            opened.times--;
        }
        end(opened);
    }

    /** Forgets a file, unless programs have it open or the cluster lacks what they have written. Waits only where that is allowed. */
    private void end(Opened opened) {
        if (MustWaitException.mayWait()) storeAndForget(opened);
        else mount.threads().execute(() -> storeAndForget(opened));
    }

    private void storeAndForget(Opened opened) {
        boolean isStored = false;
        while (true) {
            synchronized (files) {
                if (!isUnused(opened) || files.get(opened.node.id()) != opened) return;
                // Somebody may have changed it by its name since the last program has closed it.
                if (isStored || !opened.file.hasChanges()) {
                    files.remove(opened.node.id());
                    break;
                }
            }
            isStored = true;
            try {
                store(opened);
            } catch (IOException failed) {
                LOG.debug("failed to commit the last change to a closed file", failed);
            }
        }
        try {
            dropData(opened.node, opened.file);
        } catch (IOException failed) {
            LOG.debug("failed to delete unreferenced data from the cluster", failed);
        } finally {
            mount.nodes().forget(opened.node.id(), 1);
        }
    }

    private void dropData(Inode node, OpenInode file) throws IOException {
        String root = mount.nodes().path(mount.nodes().root()).orElse("/");
        String unused = (root.equals("/") ? "" : root) + "/.closed-" + Long.toUnsignedString(node.id()) + "-" + mount.now();
        mount.remote().dropData(unused, file.close());
    }

    /** @throws IOException if the cluster did not take it. If that may pass, it is kept on disk */
    private void store(Opened opened) throws IOException {
        try {
            opened.file.commit(false);
        } catch (IOException failed) {
            Optional<String> path = mount.nodes().path(opened.node);
            if (Failures.errno(failed) == Errno.EIO && path.isPresent()) {
                unstored.keep(opened.file.storedStamp(), opened.file.unstored(path.get()));
                LOG.error("failed to commit {}; the writes are saved in {} and will be retried continuously, even" + " after a restart",
                        path.get(), unstored.directory());
                synchronized (files) {
                    opened.isUnstored = true;
                }
            }
            throw failed;
        }
    }

    /** Tries again what the cluster did not take. */
    public void storeAgain() {
        List<Opened> waiting;
        synchronized (files) {
            waiting = files.values().stream().filter(opened -> opened.isUnstored).toList();
        }
        for (Opened opened : waiting) {
            try {
                opened.file.commit(false);
                unstored.remove(opened.node.attributes().inode());
                LOG.info("committed {} after retrying", mount.nodes().path(opened.node).orElse("a deleted file"));
                synchronized (files) {
                    opened.isUnstored = false;
                }
                end(opened);
            } catch (IOException failed) {
                LOG.debug("commit retry failed: {}", failed.getMessage());
            }
        }
    }

    /** Gives the filer everything that was written. */
    public void commitAll() {
        List<Opened> all;
        synchronized (files) {
            all = List.copyOf(files.values());
        }
        for (Opened opened : all) {
            try {
                if (!opened.isUnstored) store(opened);
            } catch (IOException failed) {
                LOG.error("failed to commit a file's buffered writes", failed);
            }
        }
    }
}
