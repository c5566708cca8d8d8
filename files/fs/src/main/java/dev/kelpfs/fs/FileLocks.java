package dev.kelpfs.fs;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.core.DaemonThreads;
import dev.kelpfs.core.PeriodicTask;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.entry.LockRanges;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.filerclient.FilerException;
import dev.kelpfs.wire.filer.PosixLockOp;
import dev.kelpfs.wire.filer.PosixLockRange;
import dev.kelpfs.wire.filer.PosixLockRequest;
import dev.kelpfs.wire.filer.PosixLockResponse;
import dev.kelpfs.wire.kelp.FileLockRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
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
    private static final int STRIPES = 64;

    /** The locks on one file. Its key stays fixed while it is locked, even if the file is renamed. */
    private record LockedFile(String key, long session, List<PosixLockRange> ranges) {}

    private final FilerClient filer;
    private final Ticker ticker;

    /** Held while a lease is started, so that no lock is requested under it before. */
    private final Lock starting = new ReentrantLock();

    /** Changes whenever its lease is lost. */
    @GuardedBy("this")
    private long session;

    @GuardedBy("this")
    private boolean hasLease;

    @GuardedBy("this")
    private final Map<F, LockedFile> held = new HashMap<>();

    /** The files that are locked by the current session. Several open files can have the same key. */
    @GuardedBy("this")
    private final Map<String, Set<F>> filesByKey = new HashMap<>();

    /** Keys whose last request failed, so that the filer may hold other locks than this client does. */
    @GuardedBy("this")
    private final Set<String> unsettled = new HashSet<>();

    /** Held from a request until its result is recorded, so that both sides apply a key's requests in the same order. */
    private final List<Lock> stripes =
            Stream.<Lock>generate(ReentrantLock::new).limit(STRIPES).toList();

    @GuardedBy("this")
    private @Nullable PeriodicTask renewal;

    /**
     * Creates an empty set of locks.
     *
     * @param session a random id; later sessions count up from it
     */
    public FileLocks(FilerClient filer, Ticker ticker, long session) {
        this.filer = filer;
        this.ticker = ticker;
        this.session = session;
    }

    /** Returns a lock that prevents acquiring a range. Its process id is 0 if another client holds it. */
    public Optional<PosixLockRange> findConflict(F file, String path, PosixLockRange range) throws IOException {
        long own = session();
        PosixLockResponse result = filer.lock(
                request(PosixLockOp.GET_LK, key(file, path), range, own).build());
        if (!result.getHasConflict()) return Optional.empty();
        PosixLockRange found = result.getConflict();
        return Optional.of(
                found.getSid() == own ? found : found.toBuilder().clearPid().build());
    }

    /**
     * Acquires a lock.
     *
     * @param waits whether to block while another owner holds a conflicting lock
     * @return false if another owner does
     * @throws IOException also if the owner has lost other locks on the file, until it releases them
     */
    public boolean acquire(F file, String path, PosixLockRange range, boolean waits)
            throws IOException, InterruptedException {
        String key = key(file, path);
        try {
            for (long backoff = INITIAL_BACKOFF_MILLIS; ; backoff = Math.min(MAX_BACKOFF_MILLIS, backoff * 2)) {
                PosixLockResponse result = tryLock(file, key, range);
                if (result.getGranted()) return true;
                // A denial without a conflict means that the filer has restarted and lets holders reclaim their locks.
                if (result.getHasConflict() && !waits) return false;
                ticker.sleep(Duration.ofMillis(backoff));
            }
        } catch (IOException failure) {
            if (!Thread.interrupted()) throw failure;
            // The interrupt has failed a request in flight, which may have been granted.
            if (isLocked(file)) settle(key);
            else release(file, path, range);
            throw new InterruptedException("interrupted while waiting for a lock");
        }
    }

    private PosixLockResponse tryLock(F file, String key, PosixLockRange range) throws IOException {
        Optional<PosixLockRange> lost = findLost(file, range);
        if (lost.isPresent())
            return PosixLockResponse.newBuilder()
                    .setHasConflict(true)
                    .setConflict(lost.get())
                    .build();
        OptionalLong lease = startLease();
        if (lease.isEmpty()) return PosixLockResponse.getDefaultInstance();
        long own = lease.getAsLong();
        return inOrder(key, () -> {
            PosixLockResponse result = sendUnderLease(request(PosixLockOp.TRY_LOCK, key, range, own));
            boolean isStale = result.getGranted()
                    && !add(file, key, range.toBuilder().setSid(own).build());
            return isStale ? PosixLockResponse.getDefaultInstance() : result;
        });
    }

    /** Returns a lost lock that its owner has not released. A new lock would let that owner's writes through. */
    private synchronized Optional<PosixLockRange> findLost(F file, PosixLockRange requested) throws IOException {
        if (!isLost(file)) return Optional.empty();
        LockedFile locked = Objects.requireNonNull(held.get(file));
        if (locked.ranges.stream().anyMatch(lock -> lock.getOwner() == requested.getOwner()))
            throw new IOException("the locks on " + locked.key + " have expired, and must be released first");
        return Optional.of(locked.ranges.get(0));
    }

    /** Returns the current session once it has a lease, or empty if the request must be repeated. */
    private OptionalLong startLease() throws IOException {
        starting.lock();
        try {
            long own;
            synchronized (this) {
                if (hasLease) return OptionalLong.of(session);
                own = ++session;
            }
            FileLockRequest.Builder start =
                    request(PosixLockOp.KEEP_ALIVE, "", PosixLockRange.getDefaultInstance(), own);
            if (!filer.lock(start.setStartsLease(true).build()).getGranted()) return OptionalLong.empty();
            synchronized (this) {
                hasLease = true;
            }
            return OptionalLong.of(own);
        } finally {
            starting.unlock();
        }
    }

    /** Sends a request, and returns an empty response if its session has lost its lease. */
    private PosixLockResponse sendUnderLease(FileLockRequest.Builder request) throws IOException {
        synchronized (this) {
            if (!hasLease || request.getRequest().getLock().getSid() != session)
                return PosixLockResponse.getDefaultInstance();
            request.setLockedFiles(filesByKey.size());
        }
        try {
            return filer.lock(request.build());
        } catch (FilerException e) {
            if (e.reason() != FilerException.Reason.PRECONDITION_FAILED) throw e;
            synchronized (this) {
                if (request.getRequest().getLock().getSid() == session) {
                    hasLease = false;
                    filesByKey.clear();
                }
            }
            return PosixLockResponse.getDefaultInstance();
        }
    }

    private synchronized long session() {
        return session;
    }

    /** Returns the lease that a commit to the file must name, so that the filer rejects it if its locks are lost; or 0. */
    public synchronized long lease(F file) {
        LockedFile locked = held.get(file);
        return locked == null ? 0 : locked.session;
    }

    /** Returns whether the file has locks that are known to have expired. */
    public synchronized boolean isLost(F file) {
        return isLocked(file) && (!hasLease || lease(file) != session);
    }

    /** Releases a range. If the filer is unreachable, the release is repeated with each renewal. */
    public void release(F file, String path, PosixLockRange range) throws IOException {
        String key = key(file, path);
        inOrder(key, () -> {
            remove(file, range);
            return filer.lock(request(PosixLockOp.UNLOCK, key, range, session()).build());
        });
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
        if (!isLocked(file)) return;
        PosixLockOp operation = isFlock ? PosixLockOp.RELEASE_FLOCK_OWNER : PosixLockOp.RELEASE_POSIX_OWNER;
        inOrder(
                key,
                () -> remove(file, all)
                        ? filer.lock(request(operation, key, all, session()).build())
                        : PosixLockResponse.getDefaultInstance());
    }

    /** Returns whether any range of the file is locked through this object. Never blocks. */
    public synchronized boolean isLocked(F file) {
        return held.containsKey(file);
    }

    private static FileLockRequest.Builder request(
            PosixLockOp operation, String key, PosixLockRange range, long session) {
        return FileLockRequest.newBuilder()
                .setRequest(PosixLockRequest.newBuilder()
                        .setOp(operation)
                        .setKey(key)
                        .setLock(range.toBuilder().setSid(session)));
    }

    /** Sends a request and records its result. */
    private interface Exchange {
        PosixLockResponse run() throws IOException;
    }

    private PosixLockResponse inOrder(String key, Exchange exchange) throws IOException {
        Lock stripe = stripes.get(Math.floorMod(key.hashCode(), STRIPES));
        stripe.lock();
        try {
            return exchange.run();
        } catch (IOException e) {
            markUnsettled(key);
            throw e;
        } finally {
            stripe.unlock();
        }
    }

    private synchronized void markUnsettled(String key) {
        unsettled.add(key);
        startRenewal();
    }

    private synchronized String key(F file, String path) {
        LockedFile locked = held.get(file);
        return locked == null ? path : locked.key;
    }

    /** Records a granted lock, and returns false instead if a lease has been lost in the meantime. */
    private synchronized boolean add(F file, String key, PosixLockRange lock) {
        if (!hasLease || lock.getSid() != session) return false;
        if (isLost(file)) {
            markUnsettled(key);
            return false;
        }
        remove(file, lock);
        LockedFile locked =
                held.computeIfAbsent(file, unlocked -> new LockedFile(key, lock.getSid(), new ArrayList<>()));
        locked.ranges.add(lock);
        filesByKey.computeIfAbsent(locked.key, unlocked -> new HashSet<>()).add(file);
        startRenewal();
        return true;
    }

    private synchronized void startRenewal() {
        if (renewal == null)
            renewal = new PeriodicTask(
                            "renewing file locks",
                            DaemonThreads.named("kelp-file-locks"),
                            ticker,
                            RENEWAL_INTERVAL,
                            this::renew)
                    .start();
    }

    /** Removes a range from its owner's locks, and returns whether any was affected. */
    private synchronized boolean remove(F file, PosixLockRange range) {
        LockedFile locked = held.get(file);
        if (locked == null) return false;
        boolean isAffected = LockRanges.remove(
                locked.ranges, range.toBuilder().setSid(locked.session).build());
        if (locked.ranges.isEmpty()) {
            held.remove(file);
            filesByKey.computeIfPresent(
                    locked.key, (key, files) -> files.remove(file) && files.isEmpty() ? null : files);
        }
        return isAffected;
    }

    private void renew() throws IOException {
        Set<String> keys;
        synchronized (this) {
            keys = new HashSet<>(unsettled);
            keys.addAll(filesByKey.keySet());
        }
        for (String key : keys) settle(key);
    }

    /** Replaces the session's locks on the filer with those that this client holds, and renews them. */
    private void settle(String key) throws IOException {
        inOrder(key, () -> {
            FileLockRequest.Builder request;
            synchronized (this) {
                request = request(PosixLockOp.KEEP_ALIVE, key, PosixLockRange.getDefaultInstance(), session);
                unsettled.remove(key);
                for (F file : filesByKey.getOrDefault(key, Set.of()))
                    request.getRequestBuilder().addAllLocks(Objects.requireNonNull(held.get(file)).ranges);
            }
            return sendUnderLease(request);
        });
    }

    /** Stops renewing the locks. */
    @Override
    public synchronized void close() {
        if (renewal != null) renewal.stop();
    }
}
