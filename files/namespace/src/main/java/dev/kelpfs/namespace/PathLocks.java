package dev.kelpfs.namespace;

import com.google.protobuf.ByteString;
import dev.kelpfs.core.Interrupts;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.namespace.NamespaceException.Reason;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.StampedLock;

/**
 * Hierarchical path locks. Locking a path gives exclusive access to it and everything below it. Its ancestors are
 * locked in shared mode so that they cannot be moved. Changes to unrelated paths do not block each other.
 *
 * <p>A step acquires its locks in key order, which prevents deadlocks. A lock may be released by a different thread.
 */
final class PathLocks {
    private static final Duration LOCK_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration CONTENTION_WAIT = Duration.ofSeconds(2);

    private final Duration contentionWait;

    private final ConcurrentMap<String, Node> nodes = new ConcurrentHashMap<>();
    /**
     * Maps each key to a latch that is released when the first step that requested it as an additional lock finishes.
     */
    private final ConcurrentMap<String, CountDownLatch> firstClaims = new ConcurrentHashMap<>();

    PathLocks() {
        this(CONTENTION_WAIT);
    }

    /**
     * Creates a lock table.
     *
     * @param contentionWait how long a step waits for another step that needs the same additional lock, before
     *     requesting that lock itself
     */
    PathLocks(Duration contentionWait) {
        this.contentionWait = contentionWait;
    }

    /**
     * Work that runs under locks. May run more than once: if it needs a lock that is not held, it is restarted with
     * that lock.
     */
    @FunctionalInterface
    interface Step<T> {
        T run(Held held) throws NamespaceException, IOException;
    }

    /** Thrown to restart a step that needs an additional lock. */
    private static final class MissingLock extends RuntimeException {
        private static final long serialVersionUID = 1;
        private final String key;

        MissingLock(String key) {
            super(key, null, false, false);
            this.key = key;
        }
    }

    /** The lock for one key. Exists only while a thread holds it or waits for it. */
    private static final class Node {
        final StampedLock lock = new StampedLock();
        /** Reference count. Modified only inside the map's {@code compute}. */
        int users;
    }

    private record Acquired(String key, Node node, long stamp) {}

    /** A step's claim to be the first that requested an additional lock on a key. */
    private record Claim(String key, CountDownLatch end) {}

    static String key(EntryPath path) {
        return path.toString();
    }

    /**
     * Returns the lock key for a hard link's shared state. It sorts after all paths, so it can be locked after a path
     * but never before one.
     */
    static String linkKey(ByteString linkId) {
        return "link:" + HexFormat.of().formatHex(linkId.toByteArray());
    }

    /**
     * Runs a step while holding the locks for the given keys, restarting it if it needs additional locks.
     *
     * <p>If several steps need the same additional lock, only one acquires it. The others wait for that step and then
     * retry with their original locks, because most no longer need the additional lock. For example, concurrent writes
     * into a new directory wait for the write that creates it, but not for each other.
     *
     * @throws NamespaceException BUSY if a lock was not released in time
     */
    <T> T run(Collection<String> keys, Step<T> step) throws NamespaceException, IOException {
        Set<String> required = new TreeSet<>(keys);
        Claim own = null;
        boolean isRestart = false;
        try {
            while (true) {
                try (Held held = acquire(required)) {
                    return step.run(held);
                } catch (MissingLock e) {
                    // Wait for another step only on the first restart, so that two steps never wait for each other.
                    CountDownLatch other = null;
                    if (!isRestart) {
                        own = new Claim(e.key, new CountDownLatch(1));
                        other = firstClaims.putIfAbsent(e.key, own.end);
                    }
                    if (other == null || !await(other, e.key)) required.add(e.key);
                    isRestart = true;
                }
            }
        } finally {
            if (own != null && firstClaims.remove(own.key, own.end)) own.end.countDown();
        }
    }

    /**
     * Waits for another step to finish.
     *
     * @return false on timeout
     */
    private boolean await(CountDownLatch end, String key) throws IOException {
        try {
            return end.await(contentionWait.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            throw Interrupts.asIoException("interrupted while waiting for " + key);
        }
    }

    private Held acquire(Set<String> keys) throws NamespaceException, IOException {
        try {
            return acquire(keys, LOCK_TIMEOUT)
                    .orElseThrow(() -> new NamespaceException(
                            Reason.BUSY,
                            keys + " locked by another change for " + LOCK_TIMEOUT.toSeconds() + " s; try again"));
        } catch (InterruptedException e) {
            throw Interrupts.asIoException("interrupted while waiting for " + keys);
        }
    }

    /**
     * Acquires the locks for the given keys.
     *
     * @return empty on timeout, in which case none is held
     */
    Optional<Held> acquire(Set<String> keys, Duration limit) throws InterruptedException {
        // Maps each key to whether its lock is exclusive. The root needs no lock because it cannot be moved.
        TreeMap<String, Boolean> required = new TreeMap<>();
        for (String key : keys) {
            if (key.startsWith("/")) {
                for (int end = key.lastIndexOf('/'); end > 0; end = key.lastIndexOf('/', end - 1)) {
                    required.putIfAbsent(key.substring(0, end), false);
                }
            }
            required.put(key, true);
        }
        List<Acquired> taken = new ArrayList<>(required.size());
        Held held = new Held(keys, taken);
        boolean complete = false;
        try {
            for (Map.Entry<String, Boolean> next : required.entrySet()) {
                if (!take(next.getKey(), next.getValue(), limit, taken)) return Optional.empty();
            }
            complete = true;
            return Optional.of(held);
        } finally {
            if (!complete) held.close();
        }
    }

    private boolean take(String key, boolean exclusive, Duration limit, List<Acquired> taken)
            throws InterruptedException {
        Node node = nodes.compute(key, (_, known) -> {
            Node used = known == null ? new Node() : known;
            used.users++;
            return used;
        });
        long stamp = 0;
        try {
            stamp = exclusive
                    ? node.lock.tryWriteLock(limit.toNanos(), TimeUnit.NANOSECONDS)
                    : node.lock.tryReadLock(limit.toNanos(), TimeUnit.NANOSECONDS);
        } finally {
            if (stamp == 0) leave(key);
        }
        return stamp != 0 && taken.add(new Acquired(key, node, stamp));
    }

    private void leave(String key) {
        nodes.computeIfPresent(key, (_, node) -> --node.users == 0 ? null : node);
    }

    /** A set of held locks. Not thread-safe. */
    final class Held implements AutoCloseable {
        private final List<String> keys;
        private List<Acquired> taken;

        private Held(Iterable<String> keys, List<Acquired> taken) {
            this.keys = new ArrayList<>();
            keys.forEach(this.keys::add);
            this.taken = taken;
        }

        /**
         * Returns normally if this path is locked, directly or through an ancestor; otherwise restarts the step with
         * that lock.
         */
        void require(EntryPath path) {
            String text = path.toString();
            for (String key : keys) {
                if (text.startsWith(key) && (text.length() == key.length() || text.charAt(key.length()) == '/')) return;
            }
            throw new MissingLock(text);
        }

        /**
         * Returns normally if this hard link's shared state is locked; otherwise restarts the step with that lock. Does
         * nothing for other entries.
         */
        void requireLink(Entry entry) {
            if (entry.getHardLinkId().isEmpty()) return;
            String key = linkKey(entry.getHardLinkId());
            if (!keys.contains(key)) throw new MissingLock(key);
        }

        /** Transfers ownership of the locks to the returned object, which alone can then release them. */
        Held handOver() {
            Held next = new Held(keys, taken);
            taken = List.of();
            return next;
        }

        /** Releases the locks. Idempotent. */
        @Override
        public void close() {
            List<Acquired> all = taken;
            taken = List.of();
            for (Acquired each : all.reversed()) {
                each.node.lock.unlock(each.stamp);
                leave(each.key);
            }
        }
    }
}
