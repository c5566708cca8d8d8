package dev.kelpfs.mount;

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
import dev.kelpfs.wire.filer.PosixLockOp;
import dev.kelpfs.wire.filer.PosixLockRange;
import dev.kelpfs.wire.filer.PosixLockRequest;
import dev.kelpfs.wire.filer.PosixLockResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles whole-file and byte-range locks. The locks are held on the filer, so they apply across all mounts. A process
 * that acquires a lock sees all data written by previous holders. Thread-safe.
 *
 * <p>Source: docs/protocol/filer.md, File locks. See {@code struct fuse_lk_in}.
 */
final class FileLockCalls {
    private static final Logger LOG = LoggerFactory.getLogger(FileLockCalls.class);
    private static final int UNLOCKED = 2;
    private static final int IS_FLOCK = 1;
    private static final long KERNEL_MAX_OFFSET = Long.MAX_VALUE;
    private static final long FILER_MAX_OFFSET = -1;
    private static final long INITIAL_BACKOFF_MILLIS = 2;
    private static final long MAX_BACKOFF_MILLIS = 100;

    private final MountContext mount;
    private final OpenInodes files;
    private final HeldLocks held = new HeldLocks();
    private final long session;

    /**
     * Creates the handler.
     *
     * @param session a random ID for this mount
     */
    FileLockCalls(MountContext mount, OpenInodes files, long session) {
        this.mount = mount;
        this.files = files;
        this.session = session;
    }

    private PosixLockRange range(FuseRequest request) {
        long end = request.longAt(24);
        return PosixLockRange.newBuilder()
                .setSid(session)
                .setOwner(request.longAt(8))
                .setPid(request.intAt(36))
                .setStart(request.longAt(16))
                .setEnd(end == KERNEL_MAX_OFFSET ? FILER_MAX_OFFSET : end)
                // The kernel's lock types 0, 1 and 2 map to the filer's 1, 2 and 3.
                .setType(request.intAt(32) + 1)
                .setIsFlock((request.intAt(40) & IS_FLOCK) != 0)
                .build();
    }

    private String key(Inode node) throws ErrnoException {
        String path = mount.nodes().path(node).orElse("deleted:" + session + ":" + node.id());
        return held.key(node.id(), path);
    }

    private PosixLockResponse send(PosixLockOp operation, String key, PosixLockRange range) throws IOException {
        return mount.remote()
                .lock(PosixLockRequest.newBuilder()
                        .setOp(operation)
                        .setKey(key)
                        .setLock(range)
                        .build());
    }

    void find(FuseRequest request, FuseResponse response) throws IOException {
        PosixLockRange requested = range(request);
        PosixLockResponse result = send(PosixLockOp.GET_LK, key(mount.nodes().get(request.node())), requested);
        PosixLockRange found = result.getConflict();
        if (!result.getHasConflict())
            response.putLong(request.longAt(16))
                    .putLong(request.longAt(24))
                    .putInt(UNLOCKED)
                    .putInt(0);
        else {
            response.putLong(found.getStart())
                    .putLong(found.getEnd() == FILER_MAX_OFFSET ? KERNEL_MAX_OFFSET : found.getEnd())
                    .putInt(found.getType() - 1)
                    .putInt(found.getSid() == session ? found.getPid() : 0);
        }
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
            acquire(key, range, waits);
        } catch (InterruptedException | IOException failure) {
            // Interrupting the thread also fails an in-flight filer request.
            boolean isInterrupted = Thread.interrupted() || failure instanceof InterruptedException;
            if (!isInterrupted) throw (IOException) failure;
            // The lock may have been granted in the meantime.
            send(PosixLockOp.UNLOCK, key, range);
            throw new ErrnoException(Errno.EINTR, "interrupted while waiting for a lock");
        }
        held.add(node.id(), key, range);
        Optional<OpenInode> open = files.find(node);
        if (open.isPresent()) open.get().lock();
        refresh(node, kernel);
    }

    private void acquire(String key, PosixLockRange range, boolean waits) throws IOException, InterruptedException {
        for (long backoff = INITIAL_BACKOFF_MILLIS; ; backoff = Math.min(MAX_BACKOFF_MILLIS, backoff * 2)) {
            PosixLockResponse result = send(PosixLockOp.TRY_LOCK, key, range);
            if (result.getGranted()) return;
            // A denial without a conflict means that the filer has just restarted and is in its lock reclaim grace
            // period.
            if (result.getHasConflict() && !waits)
                throw new ErrnoException(Errno.EAGAIN, "the lock is held by another owner");
            mount.ticker().sleep(Duration.ofMillis(backoff));
        }
    }

    /**
     * Refreshes the file after locking, since another client may have changed it and the notification may still be in
     * flight.
     */
    private void refresh(Inode node, KernelCache kernel) throws IOException {
        Optional<OpenInode> open = files.find(node);
        Optional<String> path = mount.nodes().path(node);
        if (open.isEmpty() || path.isEmpty() || open.get().hasChanges()) return;
        Freshness.Mark mark = mount.freshness().mark();
        Optional<Entry> entry = mount.remote().find(path.get());
        if (entry.isEmpty()
                || mount.attributes().of(entry.get()).inode()
                        != node.attributes().inode()) return;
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
            if (open.isPresent()) open.get().commit(false);
        } finally {
            send(PosixLockOp.UNLOCK, key, range);
            held.remove(node.id(), range);
        }
    }

    /**
     * Releases an owner's locks when a file is closed.
     *
     * @param isFlock true for locks of the open file ({@code flock}), false for locks of the process ({@code fcntl})
     */
    void release(Inode node, long owner, boolean isFlock) throws IOException {
        if (!held.has(node.id(), owner, isFlock)) return;
        PosixLockRange all = PosixLockRange.newBuilder()
                .setSid(session)
                .setOwner(owner)
                .setIsFlock(isFlock)
                .setStart(0)
                .setEnd(FILER_MAX_OFFSET)
                .build();
        send(isFlock ? PosixLockOp.RELEASE_FLOCK_OWNER : PosixLockOp.RELEASE_POSIX_OWNER, key(node), all);
        held.remove(node.id(), all);
    }

    /** Renews all held locks with the filer. Called every few seconds. */
    void keepAlive() {
        for (Map.Entry<String, List<PosixLockRange>> file : held.all().entrySet()) {
            try {
                mount.remote()
                        .lock(PosixLockRequest.newBuilder()
                                .setOp(PosixLockOp.KEEP_ALIVE)
                                .setKey(file.getKey())
                                .addAllLocks(file.getValue())
                                .build());
            } catch (IOException e) {
                LOG.warn("failed to renew the locks on {}: {}", file.getKey(), e.getMessage());
            }
        }
    }
}
