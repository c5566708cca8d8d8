package dev.kelpfs.namespace.lock;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.wire.filer.PosixLockRange;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;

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
        removeRange(locks, range);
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
        locks.removeIf(lock -> hasSameOwner(lock, owner));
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
            each.remove();
            long expiredId = session.getKey();
            files.values().removeIf(locks -> {
                locks.removeIf(lock -> lock.getSid() == expiredId);
                return locks.isEmpty();
            });
        }
    }

    /** Adds a lock, merging it with the owner's adjacent locks of the same type. */
    private static void put(List<PosixLockRange> locks, PosixLockRange requested) {
        removeRange(locks, requested);
        PosixLockRange merged = requested;
        for (Iterator<PosixLockRange> each = locks.iterator(); each.hasNext(); ) {
            PosixLockRange lock = each.next();
            if (!hasSameOwner(lock, merged) || lock.getType() != merged.getType()) continue;
            if (lock.getEnd() + 1 == merged.getStart() && lock.getEnd() != -1)
                merged = merged.toBuilder().setStart(lock.getStart()).build();
            else if (merged.getEnd() + 1 == lock.getStart() && merged.getEnd() != -1)
                merged = merged.toBuilder().setEnd(lock.getEnd()).build();
            else continue;
            each.remove();
        }
        locks.add(merged);
    }

    /** Removes a range from its owner's locks. */
    private static void removeRange(List<PosixLockRange> locks, PosixLockRange range) {
        List<PosixLockRange> rest = new ArrayList<>();
        locks.removeIf(lock -> {
            if (!hasSameOwner(lock, range) || !overlap(lock, range)) return false;
            if (Long.compareUnsigned(lock.getStart(), range.getStart()) < 0) {
                rest.add(lock.toBuilder().setEnd(range.getStart() - 1).build());
            }
            if (Long.compareUnsigned(lock.getEnd(), range.getEnd()) > 0)
                rest.add(lock.toBuilder().setStart(range.getEnd() + 1).build());
            return true;
        });
        locks.addAll(rest);
    }

    private static boolean conflicts(PosixLockRange lock, PosixLockRange other) {
        return lock.getIsFlock() == other.getIsFlock()
                && !hasSameOwner(lock, other)
                && overlap(lock, other)
                && (lock.getType() == WRITE || other.getType() == WRITE);
    }

    private static boolean hasSameOwner(PosixLockRange lock, PosixLockRange other) {
        return lock.getIsFlock() == other.getIsFlock()
                && lock.getSid() == other.getSid()
                && lock.getOwner() == other.getOwner();
    }

    /** Returns whether two ranges overlap. Both bounds are inclusive and unsigned. */
    private static boolean overlap(PosixLockRange one, PosixLockRange other) {
        return Long.compareUnsigned(one.getStart(), other.getEnd()) <= 0
                && Long.compareUnsigned(other.getStart(), one.getEnd()) <= 0;
    }
}
