package dev.kelpfs.nio;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.fs.BlockPool;
import dev.kelpfs.fs.FileApi;
import dev.kelpfs.fs.FileLocks;
import dev.kelpfs.fs.OpenFile;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The open files of a session. All channels of a file share its buffered writes, which follow the session's renames and
 * are dropped by its deletions. Thread-safe; locks are taken in the order file, {@link #renames}, this table.
 */
final class OpenFiles {
    private static final Logger LOG = LoggerFactory.getLogger(OpenFiles.class);
    private static final String PART = ".part";

    final OpenFile.Settings writes;

    /** Whether new content stays invisible until it is complete, and readers keep the content that they opened. */
    final boolean isTransfer;

    final Optional<FileLocks<Shared>> locks;

    private final FileApi files;
    private final Optional<Executor> salvages;

    /** Read-locked by commits, and write-locked while the path of an open file changes. */
    private final ReadWriteLock renames = new ReentrantReadWriteLock();

    @GuardedBy("this")
    private final Map<EntryPath, Shared> byPath = new HashMap<>();

    /** All open files, including those that have lost their path. */
    @GuardedBy("this")
    private final Set<Shared> all = new HashSet<>();

    /**
     * Creates an empty table.
     *
     * @param salvages for a transfer, saves the uploads that are unfinished when it ends
     */
    OpenFiles(FileApi files, OpenFile.Settings writes, Optional<Executor> salvages, Optional<FileLocks<Shared>> locks) {
        this.files = files;
        this.writes = writes;
        this.isTransfer = salvages.isPresent();
        this.salvages = salvages;
        this.locks = locks;
    }

    /** An open file. Its monitor guards {@link #file} and the other mutable state. */
    final class Shared {
        final OpenFile file;
        final List<KelpFileLock> heldLocks = new ArrayList<>();
        private final long inode;
        private volatile EntryPath path;
        private volatile boolean isDeleted;

        /** Counted under the table's monitor. */
        private int channels;

        private int writers;

        /** Whether the entry is an empty placeholder that reserves the name for an upload. */
        boolean isReserved;

        /** The error of a write that is missing from a transfer, which therefore must not be committed. */
        @Nullable
        IOException lostWrite;

        /** The channels that have uncommitted changes. */
        private final Set<KelpFileChannel> uncommitted = new HashSet<>();

        private Shared(EntryPath path, Entry entry) {
            this.path = path;
            this.inode = entry.getAttributes().getInode();
            this.file = new OpenFile(files, writes, this::path, entry, BlockPool.forOneFile());
        }

        EntryPath path() {
            return path;
        }

        boolean isDeleted() {
            return isDeleted;
        }

        synchronized Entry attributes() {
            return file.attributes();
        }

        /** Picks up other clients' changes, unless there are local ones or the path refers to another file now. */
        synchronized void refresh() throws IOException {
            if (file.hasChanges() || isDeleted) return;
            Optional<Entry> now =
                    files.find(path).filter(entry -> entry.getAttributes().getInode() == inode);
            if (now.isPresent()) file.refresh(files.readable(path, now.get()));
        }

        synchronized void commit(boolean durable) throws IOException {
            commit(durable, false);
        }

        private synchronized void commit(boolean durable, boolean isClosing) throws IOException {
            requireIntact();
            renames.readLock().lock();
            try {
                if (isDeleted) return;
                locks.ifPresent(held -> file.requireLease(held.lease(this)));
                if (isTransfer && file.hasChanges()) file.complete(path, durable);
                else if (isClosing) file.finish(path);
                else file.commit(path, durable);
                isReserved = false;
                uncommitted.clear();
            } finally {
                renames.readLock().unlock();
            }
        }

        /** Notes that a channel's changes are in the shared buffer, so that it learns if they are discarded. */
        synchronized void changedBy(KelpFileChannel channel) {
            uncommitted.add(channel);
        }

        /** Commits before a close or an unlock. What has failed must not be committed later, or without the lock. */
        synchronized void commitOrDiscard() throws IOException {
            try {
                commit(false, true);
            } catch (IOException e) {
                discard(e);
                throw e;
            }
        }

        /** Drops the uncommitted changes, and fails the channels that made them. */
        synchronized void discard(IOException cause) {
            file.discardChanges();
            lostWrite = null;
            for (KelpFileChannel channel : uncommitted) channel.loseWrites(cause);
            uncommitted.clear();
        }

        private synchronized void forget(KelpFileChannel channel) {
            uncommitted.remove(channel);
        }

        private void requireIntact() throws IOException {
            if (lostWrite != null)
                throw new IOException("an earlier write failed: " + lostWrite.getMessage(), lostWrite);
        }

        /** Keeps what an interrupted writer has sent. An upload goes next to the file, with a {@code .part} suffix. */
        private synchronized void salvage() throws IOException {
            if (isDeleted || !file.hasChanges()) return;
            // As on a local disk, acknowledged writes to an existing file take effect.
            if (!isTransfer || !file.isWholeFile()) {
                commit(false, true);
                return;
            }
            if (isReserved) {
                files.change(List.of(path), changes -> {
                    boolean isEmpty = changes.find(path)
                            .filter(entry -> entry.getChunksCount() == 0)
                            .isPresent();
                    if (isEmpty) changes.delete(path);
                    return isEmpty;
                });
            }
            if (file.size() == 0 || file.isInDoubt()) return;
            requireIntact();
            EntryPath part = path.parent().child(path.name() + PART);
            file.completeAs(part);
            LOG.warn("the upload of {} was interrupted; saved its first {} bytes as {}", path, file.size(), part);
        }

        private synchronized void close(boolean isInterrupted) throws IOException {
            try {
                if (isInterrupted) salvage();
            } finally {
                file.close();
            }
        }
    }

    /**
     * Opens a file, sharing it if the session has it open already. Must be paired with {@link #release}.
     *
     * @param entry the readable entry as just found on the filer, or that of a new file
     */
    Shared open(EntryPath path, Entry entry, boolean isWriter) {
        Shared shared;
        synchronized (this) {
            shared = byPath.get(path);
            if (shared == null || !isCurrent(shared, entry)) {
                shared = new Shared(path, entry);
                byPath.put(path, shared);
                all.add(shared);
            }
            shared.channels++;
            if (isWriter) shared.writers++;
        }
        return shared;
    }

    private boolean isCurrent(Shared shared, Entry entry) {
        if (shared.inode != entry.getAttributes().getInode() && !(isTransfer && shared.file.hasChanges())) return false;
        // The readers of a transfer keep the old content.
        return !isTransfer
                || shared.file.hasChanges()
                || shared.writers > 0
                || shared.file.stored().equals(entry);
    }

    /**
     * Closes one channel. If its commit fails, the file's changes are discarded, and all channels that made them fail.
     *
     * @param commits whether the channel has written all that it meant to
     */
    void release(Shared shared, KelpFileChannel channel, boolean commits) throws IOException {
        synchronized (this) {
            // The session has ended, and salvages the file itself.
            if (!all.contains(shared)) return;
        }
        try {
            if (commits) {
                synchronized (shared) {
                    channel.requireNoLostWrites();
                    shared.commitOrDiscard();
                }
            }
        } catch (IOException e) {
            // Some clients ignore the response to a close.
            if (isTransfer) LOG.warn("failed to store the writes to {}: {}", shared.path, e.getMessage());
            throw e;
        } finally {
            shared.forget(channel);
            if (isLast(shared, channel.isWritable())) shared.close(!commits);
        }
    }

    private synchronized boolean isLast(Shared shared, boolean isWriter) {
        if (isWriter) shared.writers--;
        if (--shared.channels > 0) return false;
        byPath.remove(shared.path, shared);
        return all.remove(shared);
    }

    synchronized Optional<Shared> find(EntryPath path) {
        return Optional.ofNullable(byPath.get(path));
    }

    /** Returns the entry of a file that has uncommitted changes. */
    Optional<Entry> findChanged(EntryPath path) {
        return find(path).filter(shared -> shared.file.hasChanges()).map(Shared::attributes);
    }

    /** Returns the open files at or below a path. */
    synchronized List<Shared> within(EntryPath path) {
        return byPath.values().stream()
                .filter(shared -> shared.path.isWithin(path))
                .toList();
    }

    void commitWithin(EntryPath path) throws IOException {
        for (Shared shared : within(path)) shared.commit(false);
    }

    /** A rename or deletion on the filer. */
    @FunctionalInterface
    interface Change {
        void run() throws IOException;
    }

    /**
     * Runs a change that takes a path away from the files at or below it, whose writes are then never stored.
     *
     * @param source the path that is moved there, if any
     */
    void replace(EntryPath path, Optional<EntryPath> source, Change change) throws IOException {
        if (within(path).isEmpty() && source.map(this::within).orElse(List.of()).isEmpty()) {
            change.run();
            return;
        }
        renames.writeLock().lock();
        try {
            change.run();
            replaced(path, source);
        } finally {
            renames.writeLock().unlock();
        }
    }

    private synchronized void replaced(EntryPath path, Optional<EntryPath> source) {
        for (Shared shared : within(path)) {
            byPath.remove(shared.path);
            shared.isDeleted = true;
        }
        for (Shared shared : source.map(this::within).orElse(List.of())) {
            byPath.remove(shared.path);
            shared.path = shared.path.moved(source.orElseThrow(), path);
            byPath.put(shared.path, shared);
        }
    }

    /** Ends the session. A transfer's open files are salvaged on another thread, since its own may be interrupted. */
    void end() {
        locks.ifPresent(FileLocks::close);
        if (!isTransfer) return;
        List<Shared> left;
        synchronized (this) {
            left = List.copyOf(all);
            all.clear();
        }
        if (left.isEmpty()) return;
        salvages.orElseThrow().execute(() -> {
            for (Shared shared : left) {
                try {
                    shared.close(true);
                } catch (IOException e) {
                    LOG.error("the writes to {} are lost: {}", shared.path, e.getMessage());
                }
            }
        });
    }
}
