package dev.kelpfs.fs;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.core.PeriodicTask;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.wire.filer.PosixLockOp;
import dev.kelpfs.wire.filer.PosixLockRange;
import dev.kelpfs.wire.filer.PosixLockRequest;
import dev.kelpfs.wire.filer.PosixLockResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The advisory locks that this client holds on the filer, which enforces them against all other clients. Each lock is a
 * lease: it is renewed until released, reclaimed after a filer restart, and expires 15 seconds after this client is
 * gone. Ranges are inclusive and unsigned. Thread-safe.
 *
 * <p>Source: docs/protocol/filer.md, File locks.
 *
 * @param <F> identifies an open file across renames
 */
public final class FileLocks<F> implements AutoCloseable {
    /** The end of a range that covers the rest of the file. */
    public static final long END_OF_FILE = -1;

    private static final Duration RENEWAL_INTERVAL = Duration.ofSeconds(4);
    private static final long INITIAL_BACKOFF_MILLIS = 2;
    private static final long MAX_BACKOFF_MILLIS = 100;

    /** The locks on one file. Its key stays fixed while it is locked, even if the file is renamed. */
    private record LockedFile(String key, List<PosixLockRange> ranges) {}

    private final FilerClient filer;
    private final Ticker ticker;
    private final long session;

    @GuardedBy("this")
    private final Map<F, LockedFile> held = new HashMap<>();

    @GuardedBy("this")
    private @Nullable PeriodicTask renewal;

    /**
     * Creates an empty set of locks.
     *
     * @param session a random id, which is set in every range
     */
    public FileLocks(FilerClient filer, Ticker ticker, long session) {
        this.filer = filer;
        this.ticker = ticker;
        this.session = session;
    }

    /** Returns a lock that prevents acquiring a range. Its process id is 0 if another client holds it. */
    public Optional<PosixLockRange> findConflict(F file, String path, PosixLockRange range) throws IOException {
        PosixLockResponse result = send(PosixLockOp.GET_LK, key(file, path), range);
        if (!result.getHasConflict()) return Optional.empty();
        PosixLockRange found = result.getConflict();
        return Optional.of(
                found.getSid() == session ? found : found.toBuilder().clearPid().build());
    }

    /**
     * Acquires a lock.
     *
     * @param waits whether to block while another owner holds a conflicting lock
     * @return false if another owner does
     */
    public boolean acquire(F file, String path, PosixLockRange range, boolean waits)
            throws IOException, InterruptedException {
        String key = key(file, path);
        try {
            for (long backoff = INITIAL_BACKOFF_MILLIS; ; backoff = Math.min(MAX_BACKOFF_MILLIS, backoff * 2)) {
                PosixLockResponse result = send(PosixLockOp.TRY_LOCK, key, range);
                if (result.getGranted()) break;
                // A denial without a conflict means that the filer has restarted and lets holders reclaim their locks.
                if (result.getHasConflict() && !waits) return false;
                ticker.sleep(Duration.ofMillis(backoff));
            }
        } catch (IOException failure) {
            if (!Thread.interrupted()) throw failure;
            // The interrupt has failed a request in flight, which may have been granted.
            send(PosixLockOp.UNLOCK, key, range);
            throw new InterruptedException("interrupted while waiting for a lock");
        }
        add(file, key, range.toBuilder().setSid(session).build());
        return true;
    }

    /** Releases a range. If the filer is unreachable, the lock is no longer renewed. */
    public void release(F file, String path, PosixLockRange range) throws IOException {
        String key = key(file, path);
        remove(file, range);
        send(PosixLockOp.UNLOCK, key, range);
    }

    /**
     * Releases all locks of one owner on a file. Sends no request if it has none.
     *
     * @param isFlock true for locks of an open file ({@code flock}), false for locks of a process ({@code fcntl})
     */
    public void releaseOwner(F file, long owner, boolean isFlock) throws IOException {
        PosixLockRange all = PosixLockRange.newBuilder()
                .setOwner(owner)
                .setIsFlock(isFlock)
                .setEnd(END_OF_FILE)
                .build();
        String key = key(file, "");
        if (remove(file, all))
            send(isFlock ? PosixLockOp.RELEASE_FLOCK_OWNER : PosixLockOp.RELEASE_POSIX_OWNER, key, all);
    }

    /** Returns whether any range of the file is locked through this object. Never blocks. */
    public synchronized boolean isLocked(F file) {
        return held.containsKey(file);
    }

    private PosixLockResponse send(PosixLockOp operation, String key, PosixLockRange range) throws IOException {
        return filer.lock(PosixLockRequest.newBuilder()
                .setOp(operation)
                .setKey(key)
                .setLock(range.toBuilder().setSid(session))
                .build());
    }

    private synchronized String key(F file, String path) {
        LockedFile locked = held.get(file);
        return locked == null ? path : locked.key;
    }

    private synchronized void add(F file, String key, PosixLockRange lock) {
        remove(file, lock);
        held.computeIfAbsent(file, unlocked -> new LockedFile(key, new ArrayList<>()))
                .ranges
                .add(lock);
        if (renewal == null)
            renewal = new PeriodicTask("renewing file locks", FileLocks::daemon, ticker, RENEWAL_INTERVAL, this::renew)
                    .start();
    }

    private static Thread daemon(Runnable task) {
        Thread thread = new Thread(task, "kelp-file-locks");
        thread.setDaemon(true);
        return thread;
    }

    /** Removes a range from its owner's locks, and returns whether any was affected. */
    private synchronized boolean remove(F file, PosixLockRange range) {
        LockedFile locked = held.get(file);
        if (locked == null) return false;
        List<PosixLockRange> remainders = new ArrayList<>();
        boolean isAffected = locked.ranges.removeIf(lock -> {
            if (lock.getOwner() != range.getOwner()
                    || lock.getIsFlock() != range.getIsFlock()
                    || Long.compareUnsigned(lock.getStart(), range.getEnd()) > 0
                    || Long.compareUnsigned(range.getStart(), lock.getEnd()) > 0) return false;
            if (Long.compareUnsigned(lock.getStart(), range.getStart()) < 0)
                remainders.add(lock.toBuilder().setEnd(range.getStart() - 1).build());
            if (Long.compareUnsigned(lock.getEnd(), range.getEnd()) > 0)
                remainders.add(lock.toBuilder().setStart(range.getEnd() + 1).build());
            return true;
        });
        locked.ranges.addAll(remainders);
        if (locked.ranges.isEmpty()) held.remove(file);
        return isAffected;
    }

    private void renew() throws IOException {
        List<PosixLockRequest> requests = new ArrayList<>();
        synchronized (this) {
            for (LockedFile file : held.values()) {
                requests.add(PosixLockRequest.newBuilder()
                        .setOp(PosixLockOp.KEEP_ALIVE)
                        .setKey(file.key)
                        .addAllLocks(file.ranges)
                        .build());
            }
        }
        for (PosixLockRequest request : requests) filer.lock(request);
    }

    /** Stops renewing the locks. */
    @Override
    public synchronized void close() {
        if (renewal != null) renewal.stop();
    }
}
