package dev.kelpfs.namespace.lock;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.entry.LockRanges;
import dev.kelpfs.wire.filer.PosixLockRange;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;

/**
 * POSIX byte-range and whole-file locks for applications on mount clients. The locks are held only in memory. Clients
 * send session keep-alives and reclaim their locks after a filer restart; the filer grants no new locks during that
 * grace period. The locks of an expired session are dropped. Thread-safe. Source: docs/protocol/filer.md, File locks.
 */
public final class FileLocks {
    private static final int WRITE = 2;
    private static final Duration SESSION_TIMEOUT = Duration.ofSeconds(15);
    private static final Duration GRACE_PERIOD = Duration.ofSeconds(10);
    private static final int MAX_LOCKS_PER_FILE = 100_000;
    /** Bounds the memory for sequence numbers. Those of held locks stay, because every renewal refreshes them. */
    private static final int MAX_SEQUENCES = 100_000;

    private static final int MAX_LEASES = 20_000;

    private record Holder(String file, long session) {}

    private final Ticker ticker;
    private final long startNanos;
    /** Locks by file. */
    @GuardedBy("this")
    private final Map<String, List<PosixLockRange>> files = new HashMap<>();
    /** Time of each session's last keep-alive or granted lock. */
    @GuardedBy("this")
    private final Map<Long, Long> sessions = new HashMap<>();

    /** The sequence number of each session's last request for a file. */
    @GuardedBy("this")
    private final SequencedMap<Holder, Long> sequences = new LinkedHashMap<>();

    /** The sessions whose changes are accepted. */
    @GuardedBy("this")
    private final Set<Long> leases = new HashSet<>();

    /**
     * The leases whose locks this table has dropped or never had, with the files reclaimed since. They can recover until
     * the next lock is granted, which may be one of theirs.
     */
    @GuardedBy("this")
    private final Map<Long, Set<String>> lapsed = new HashMap<>();

    public FileLocks(Ticker ticker) {
        this(ticker, ticker.nanos());
    }

    /**
     * Creates an empty lock table.
     *
     * @param startNanos when this filer became responsible for the locks, which starts the grace period
     */
    public FileLocks(Ticker ticker, long startNanos) {
        this.ticker = ticker;
        this.startNanos = startNanos;
    }

    /** Creates a table whose predecessor had no locks. */
    static FileLocks withoutGracePeriod(Ticker ticker) {
        return new FileLocks(ticker, ticker.nanos() - GRACE_PERIOD.toNanos());
    }

    /** Returns whether the grace period is over and no lock is held. */
    synchronized boolean isIdle() {
        expireSessions();
        return files.isEmpty() && ticker.since(startNanos).compareTo(GRACE_PERIOD) >= 0;
    }

    /** Adds the leases of an earlier table, whose sessions must reclaim their locks. */
    synchronized void inherit(Set<Long> earlier) {
        leases.addAll(earlier);
        for (long session : earlier) lapsed.put(session, new HashSet<>());
    }

    synchronized Set<Long> leases() {
        return Collections.unmodifiableSet(leases);
    }

    /** Starts a session's lease, and returns false if there are too many. */
    public synchronized boolean startLease(long session) {
        keepAlive(session);
        if (leases.size() >= MAX_LEASES) revokeLapsed();
        if (leases.size() >= MAX_LEASES) return false;
        leases.add(session);
        return true;
    }

    /**
     * Renews a session's lease, and returns false if it is lost.
     *
     * @param lockedFiles the number of files that the session must have reclaimed for a lapsed lease to recover
     */
    public synchronized boolean renewLease(long session, int lockedFiles) {
        if (!leases.contains(session)) return false;
        keepAlive(session);
        Set<String> reclaimed = lapsed.get(session);
        if (reclaimed != null && reclaimed.size() >= lockedFiles) {
            reclaimed.removeIf(file -> !holds(session, file));
            if (reclaimed.size() >= lockedFiles) lapsed.remove(session);
        }
        return true;
    }

    private synchronized boolean holds(long session, String file) {
        return files.getOrDefault(file, List.of()).stream().anyMatch(lock -> lock.getSid() == session);
    }

    @GuardedBy("this")
    private void revokeLapsed() {
        for (long session : lapsed.keySet()) {
            leases.remove(session);
            dropLocks(session);
        }
        lapsed.clear();
    }

    /** The result of a lock request. */
    public sealed interface Result {
        record Granted() implements Result {}

        /** Another owner holds a conflicting lock. */
        record Conflict(PosixLockRange with) implements Result {}

        /** The filer is in its lock recovery grace period, or the file has too many locks; the client must retry. */
        record RetryLater() implements Result {}
    }

    /**
     * Records the sequence number of a session's request for a file.
     *
     * @return false if a later request has already arrived, in which case this one must be dropped
     */
    public synchronized boolean advance(String file, long session, long sequence) {
        Holder holder = new Holder(file, session);
        if (sequence <= sequences.getOrDefault(holder, 0L)) return false;
        sequences.putLast(holder, sequence);
        if (sequences.size() > MAX_SEQUENCES) sequences.pollFirstEntry();
        return true;
    }

    /** Tries to acquire a lock without blocking. Replaces the owner's existing locks on that range. */
    public synchronized Result lock(String file, PosixLockRange requested) {
        if (ticker.since(startNanos).compareTo(GRACE_PERIOD) < 0) return new Result.RetryLater();
        Optional<PosixLockRange> conflict = conflict(file, requested);
        if (conflict.isPresent()) return new Result.Conflict(conflict.get());
        // A session that is still reclaiming its locks would revoke its own lease.
        if (lapsed.containsKey(requested.getSid())) return new Result.RetryLater();
        revokeLapsed();
        List<PosixLockRange> locks = files.computeIfAbsent(file, none -> new ArrayList<>());
        if (locks.size() >= MAX_LOCKS_PER_FILE) return new Result.RetryLater();
        put(locks, requested);
        // The client may die before its first keep-alive.
        sessions.put(requested.getSid(), ticker.nanos());
        return new Result.Granted();
    }

    /** Releases an owner's locks on a range. */
    public synchronized void unlock(String file, PosixLockRange range) {
        List<PosixLockRange> locks = files.get(file);
        if (locks == null) return;
        LockRanges.remove(locks, range);
        if (locks.isEmpty()) files.remove(file);
    }

    /** Finds a conflicting lock held by another owner. */
    public synchronized Optional<PosixLockRange> conflict(String file, PosixLockRange requested) {
        expireSessions();
        return files.getOrDefault(file, List.of()).stream()
                .filter(lock -> conflicts(lock, requested))
                .findFirst();
    }

    /** Releases all of an owner's locks of one kind (flock or POSIX) on a file. */
    public synchronized void release(String file, PosixLockRange owner) {
        List<PosixLockRange> locks = files.get(file);
        if (locks == null) return;
        locks.removeIf(lock -> LockRanges.haveSameOwner(lock, owner));
        if (locks.isEmpty()) files.remove(file);
    }

    /** Handles a session keep-alive. */
    public synchronized void keepAlive(long session) {
        sessions.put(session, ticker.nanos());
        // Expire sessions here too, or they would accumulate when there are no lock requests.
        expireSessions();
    }

    /** Restores a session's locks on a file, ignoring any that conflict. */
    public synchronized void restore(String file, long session, List<PosixLockRange> held) {
        keepAlive(session);
        if (lapsed.containsKey(session)) lapsed.get(session).add(file);
        List<PosixLockRange> locks = files.computeIfAbsent(file, none -> new ArrayList<>());
        locks.removeIf(lock -> lock.getSid() == session);
        for (PosixLockRange lock : held) {
            if (locks.size() < MAX_LOCKS_PER_FILE && locks.stream().noneMatch(existing -> conflicts(existing, lock)))
                put(locks, lock);
        }
        if (locks.isEmpty()) files.remove(file);
    }

    @GuardedBy("this")
    private void expireSessions() {
        for (Iterator<Map.Entry<Long, Long>> each = sessions.entrySet().iterator(); each.hasNext(); ) {
            Map.Entry<Long, Long> session = each.next();
            if (ticker.since(session.getValue()).compareTo(SESSION_TIMEOUT) < 0) continue;
            long expired = session.getKey();
            each.remove();
            dropLocks(expired);
            if (leases.contains(expired)) lapsed.put(expired, new HashSet<>());
        }
    }

    @GuardedBy("this")
    private void dropLocks(long session) {
        files.values().removeIf(locks -> {
            locks.removeIf(lock -> lock.getSid() == session);
            return locks.isEmpty();
        });
    }

    /** Adds a lock, merging it with the owner's adjacent locks of the same type. */
    private static void put(List<PosixLockRange> locks, PosixLockRange requested) {
        LockRanges.remove(locks, requested);
        PosixLockRange merged = requested;
        for (Iterator<PosixLockRange> each = locks.iterator(); each.hasNext(); ) {
            PosixLockRange lock = each.next();
            if (!LockRanges.haveSameOwner(lock, merged) || lock.getType() != merged.getType()) continue;
            if (lock.getEnd() + 1 == merged.getStart() && lock.getEnd() != -1)
                merged = merged.toBuilder().setStart(lock.getStart()).build();
            else if (merged.getEnd() + 1 == lock.getStart() && merged.getEnd() != -1)
                merged = merged.toBuilder().setEnd(lock.getEnd()).build();
            else continue;
            each.remove();
        }
        locks.add(merged);
    }

    private static boolean conflicts(PosixLockRange lock, PosixLockRange other) {
        return lock.getIsFlock() == other.getIsFlock()
                && !LockRanges.haveSameOwner(lock, other)
                && LockRanges.overlap(lock, other)
                && (lock.getType() == WRITE || other.getType() == WRITE);
    }
}
