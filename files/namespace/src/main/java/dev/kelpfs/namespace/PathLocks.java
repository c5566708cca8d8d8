package dev.kelpfs.namespace;

import com.google.protobuf.ByteString;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.namespace.NamespaceException.Reason;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.io.InterruptedIOException;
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
 * Hierarchical locks on paths. A lock on a path is exclusive for it and everything below. Its parent directories are
 * locked too, in shared mode, so that they cannot be moved. Changes of unrelated paths do not wait for each other.
 *
 * <p>The locks of a step are taken in the order of their keys, which prevents deadlocks. A lock may be released by
 * another thread.
 */
final class PathLocks {
    private static final Duration MAX_WAIT = Duration.ofSeconds(30);
    private static final Duration SHORT_WAIT = Duration.ofSeconds(2);

    private final Duration patience;

    private final ConcurrentMap<String, Node> nodes = new ConcurrentHashMap<>();
    /** By key, the end of the step that was the first to miss this lock. */
    private final ConcurrentMap<String, CountDownLatch> firsts = new ConcurrentHashMap<>();

    PathLocks() {
        this(SHORT_WAIT);
    }

    /** @param patience how long a step waits for the one that makes what it misses too, before it wants the same lock */
    PathLocks(Duration patience) {
        this.patience = patience;
    }

    /**
     * Work that runs with locks. It may run more than once: if it requires a lock that is not held, it is restarted
     * with that lock.
     */
    @FunctionalInterface
    interface Step<T> {
        T run(Held held) throws NamespaceException, IOException;
    }

    /** Ends a step that requires another lock. */
    private static final class MissingLock extends RuntimeException {
        private static final long serialVersionUID = 1;
        private final String key;

        MissingLock(String key) {
            super(key, null, false, false);
            this.key = key;
        }
    }

    /** The lock of one key; exists while a thread holds it or waits for it. */
    private static final class Node {
        final StampedLock lock = new StampedLock();
        /** Changed only inside {@code compute} of the map. */
        int users;
    }

    private record Taken(String key, Node node, long stamp) {}

    /** The step that was the first to miss the lock of a key. */
    private record First(String key, CountDownLatch end) {}

    static String key(EntryPath path) {
        return path.toString();
    }

    /**
     * The lock key for the shared state of a hard link. It sorts after all paths: it can be locked after paths, but no
     * path after it.
     */
    static String linkKey(ByteString linkId) {
        return "link:" + HexFormat.of().formatHex(linkId.toByteArray());
    }

    /**
     * Runs a step with the locks of these keys and those that it requires.
     *
     * <p>If several steps need the same additional lock, one of them gets it. The others begin again after that one, with the locks that
     * they had, because most of them do not need the additional one any more. So the first writes into a new directory wait for the write
     * that makes the directory, but not for each other.
     *
     * @throws NamespaceException BUSY if one of them was not released in time
     */
    <T> T run(Collection<String> keys, Step<T> step) throws NamespaceException, IOException {
        Set<String> wanted = new TreeSet<>(keys);
        First own = null;
        boolean isRestart = false;
        try {
            while (true) {
                try (Held held = acquire(wanted)) {
                    return step.run(held);
                } catch (MissingLock missing) {
                    // Only the first time, so that no two steps wait for each other.
                    CountDownLatch other = null;
                    if (!isRestart) {
                        own = new First(missing.key, new CountDownLatch(1));
                        other = firsts.putIfAbsent(missing.key, own.end);
                    }
                    if (other == null || !await(other, missing.key)) wanted.add(missing.key);
                    isRestart = true;
                }
            }
        } finally {
            if (own != null && firsts.remove(own.key, own.end)) own.end.countDown();
        }
    }

    /** Waits for the end of another step. @return false if it takes longer */
    private boolean await(CountDownLatch end, String key) throws IOException {
        try {
            return end.await(patience.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for " + key);
        }
    }

    private Held acquire(Set<String> keys) throws NamespaceException, IOException {
        try {
            return acquire(keys, MAX_WAIT).orElseThrow(() -> new NamespaceException(
                    Reason.BUSY, keys + " locked by another change for " + MAX_WAIT.toSeconds() + " s; try again"));
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for " + keys);
        }
    }

    /** @return empty if not all of them could be locked in time; none is held then */
    Optional<Held> acquire(Set<String> keys, Duration limit) throws InterruptedException {
        // By key, whether the lock is exclusive. The root needs no lock, because it cannot be moved.
        TreeMap<String, Boolean> wanted = new TreeMap<>();
        for (String key : keys) {
            if (key.startsWith("/")) {
                for (int end = key.lastIndexOf('/'); end > 0; end = key.lastIndexOf('/', end - 1)) {
                    wanted.putIfAbsent(key.substring(0, end), false);
                }
            }
            wanted.put(key, true);
        }
        List<Taken> taken = new ArrayList<>(wanted.size());
        Held held = new Held(keys, taken);
        boolean complete = false;
        try {
            for (Map.Entry<String, Boolean> next : wanted.entrySet()) {
                if (!take(next.getKey(), next.getValue(), limit, taken)) return Optional.empty();
            }
            complete = true;
            return Optional.of(held);
        } finally {
            if (!complete) held.close();
        }
    }

    private boolean take(String key, boolean alone, Duration limit, List<Taken> taken) throws InterruptedException {
        Node node = nodes.compute(key, (same, known) -> {
            Node used = known == null ? new Node() : known;
            used.users++;
            return used;
        });
        long stamp = 0;
        try {
            stamp = alone ? node.lock.tryWriteLock(limit.toNanos(), TimeUnit.NANOSECONDS)
                    : node.lock.tryReadLock(limit.toNanos(), TimeUnit.NANOSECONDS);
        } finally {
            if (stamp == 0) leave(key);
        }
        return stamp != 0 && taken.add(new Taken(key, node, stamp));
    }

    private void leave(String key) {
        nodes.computeIfPresent(key, (same, node) -> --node.users == 0 ? null : node);
    }

    /** A set of held locks. Used by one thread at a time. */
    final class Held implements AutoCloseable {
        private final List<String> keys;
        private List<Taken> taken;

        private Held(Iterable<String> keys, List<Taken> taken) {
            this.keys = new ArrayList<>();
            keys.forEach(this.keys::add);
            this.taken = taken;
        }

        /** Returns if this path is locked, itself or through a parent; otherwise restarts the step with it. */
        void require(EntryPath path) {
            String text = path.toString();
            for (String key : keys) {
                if (text.startsWith(key) && (text.length() == key.length() || text.charAt(key.length()) == '/')) return;
            }
            throw new MissingLock(text);
        }

        /**
         * Returns if the shared state of this hard link is locked; otherwise restarts the step with it. Does nothing
         * for other entries.
         */
        void requireLink(Entry entry) {
            if (entry.getHardLinkId().isEmpty()) return;
            String key = linkKey(entry.getHardLinkId());
            if (!keys.contains(key)) throw new MissingLock(key);
        }

        /** Transfers the locks to the returned object; only that one can release them then. */
        Held handOver() {
            Held next = new Held(keys, taken);
            taken = List.of();
            return next;
        }

        /** Releases the locks. Later calls do nothing. */
        @Override
        public void close() {
            List<Taken> all = taken;
            taken = List.of();
            for (Taken each : all.reversed()) {
                each.node.lock.unlock(each.stamp);
                leave(each.key);
            }
        }
    }
}
