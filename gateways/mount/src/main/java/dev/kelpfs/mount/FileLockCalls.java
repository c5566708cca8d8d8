package dev.kelpfs.mount;

import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.fs.FileLocks;
import dev.kelpfs.mount.data.ContentStamp;
import dev.kelpfs.mount.data.Freshness;
import dev.kelpfs.mount.data.MountContext;
import dev.kelpfs.mount.data.OpenInode;
import dev.kelpfs.mount.data.OpenInodes;
import dev.kelpfs.mount.kernel.Errno;
import dev.kelpfs.mount.kernel.ErrnoException;
import dev.kelpfs.mount.kernel.FuseRequest;
import dev.kelpfs.mount.kernel.FuseResponse;
import dev.kelpfs.mount.kernel.KernelCache;
import dev.kelpfs.mount.kernel.MustWaitException;
import dev.kelpfs.mount.tree.Inode;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.PosixLockRange;
import java.io.IOException;
import java.util.Optional;

/**
 * Handles whole-file and byte-range locks. The locks are held on the filer, so they apply across all mounts. A process
 * that acquires a lock sees all data written by previous holders. Thread-safe.
 *
 * <p>Source: docs/protocol/filer.md, File locks. See {@code struct fuse_lk_in}.
 */
final class FileLockCalls {
    private static final int UNLOCKED = 2;
    private static final int IS_FLOCK = 1;
    private static final long KERNEL_MAX_OFFSET = Long.MAX_VALUE;

    private final MountContext mount;
    private final OpenInodes files;
    private final FileLocks<Long> held;
    private final long session;

    /**
     * Creates the handler.
     *
     * @param session a random ID for this mount
     */
    FileLockCalls(MountContext mount, OpenInodes files, long session) {
        this.held = mount.locks();
        this.mount = mount;
        this.files = files;
        this.session = session;
    }

    private PosixLockRange range(FuseRequest request) {
        long end = request.longAt(24);
        return PosixLockRange.newBuilder()
                .setOwner(request.longAt(8))
                .setPid(request.intAt(36))
                .setStart(request.longAt(16))
                .setEnd(end == KERNEL_MAX_OFFSET ? FileLocks.END_OF_FILE : end)
                // The kernel's lock types 0, 1 and 2 map to the filer's 1, 2 and 3.
                .setType(request.intAt(32) + 1)
                .setIsFlock((request.intAt(40) & IS_FLOCK) != 0)
                .build();
    }

    private String key(Inode node) {
        return mount.nodes().path(node).map(EntryPath::toString).orElse("deleted:" + session + ":" + node.id());
    }

    void find(FuseRequest request, FuseResponse response) throws IOException {
        MustWaitException.check();
        Inode node = mount.nodes().get(request.node());
        Optional<PosixLockRange> conflict = held.findConflict(node.id(), key(node), range(request));
        PosixLockRange found = conflict.orElse(range(request));
        response.putLong(found.getStart())
                .putLong(found.getEnd() == FileLocks.END_OF_FILE ? KERNEL_MAX_OFFSET : found.getEnd())
                .putInt(conflict.isEmpty() ? UNLOCKED : found.getType() - 1)
                .putInt(conflict.isEmpty() ? 0 : found.getPid());
    }

    void set(FuseRequest request, boolean waits, KernelCache kernel) throws IOException {
        MustWaitException.check();
        Inode node = mount.nodes().get(request.node());
        PosixLockRange range = range(request);
        String key = key(node);
        if (request.intAt(32) == UNLOCKED) {
            unlock(node, key, range);
            return;
        }
        try {
            if (!held.acquire(node.id(), key, range, waits))
                throw new ErrnoException(Errno.EAGAIN, "the lock is held by another owner");
        } catch (InterruptedException e) {
            throw new ErrnoException(Errno.EINTR, "interrupted while waiting for a lock");
        }
        Optional<OpenInode> open = files.find(node);
        if (open.isPresent()) open.get().lock();
        refresh(node, kernel);
    }

    /**
     * Refreshes the file after locking, since another client may have changed it and the notification may still be in
     * flight.
     */
    private void refresh(Inode node, KernelCache kernel) throws IOException {
        Optional<OpenInode> open = files.find(node);
        if (open.isEmpty() || open.get().hasChanges()) return;
        Freshness.Mark mark = mount.freshness().mark();
        Optional<Entry> entry = mount.find(node);
        if (entry.isEmpty()) return;
        long stamp = ContentStamp.of(entry.get());
        if (stamp == node.contentStamp()) return;
        open.get().refresh(entry.get(), mount.attributes().of(entry.get()), mark);
        node.setContentStamp(stamp);
        node.expire(mount.ticker().nanos());
        kernel.invalidateContent(node.id());
    }

    private void unlock(Inode node, String key, PosixLockRange range) throws IOException {
        Optional<OpenInode> open = files.find(node);
        try {
            if (open.isPresent()) open.get().commitBeforeUnlock();
        } finally {
            held.release(node.id(), key, range);
        }
    }

    /**
     * Commits a file that is being closed, and then releases an owner's locks even if that has failed.
     *
     * @param isFlock true for locks of the open file ({@code flock}), false for locks of the process ({@code fcntl})
     */
    void flushAndRelease(Inode node, long owner, boolean isFlock) throws IOException {
        if (!held.isLocked(node.id())) {
            files.flush(node);
            return;
        }
        MustWaitException.check();
        try {
            files.flush(node);
        } catch (IOException e) {
            Optional<OpenInode> open = files.find(node);
            if (open.isPresent()) open.get().unlockedAfter(e);
            throw e;
        } finally {
            held.releaseOwner(node.id(), owner, isFlock);
        }
    }
}
