package dev.kelpfs.filesystem.data;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.client.Assignment;
import dev.kelpfs.client.KelpClient;
import dev.kelpfs.client.Placement;
import dev.kelpfs.core.Cookie;
import dev.kelpfs.core.FileId;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.namespace.changelog.ChangeLog;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reserves the ids of small chunks in groups, so that one request to a master and one write to the store serve many of them. The more
 * chunks are written, the larger the groups. All ids are recorded before they are used ({@link ChangeLog#beginUploads}), so that data
 * without an entry is deleted also after a crash. Safe for all threads; calls may block.
 */
public final class FileIdLeases implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(FileIdLeases.class);
    /** For larger chunks, the request to the master costs little beside storing them, and their volumes fill up sooner. */
    private static final int SMALL_BYTES = 256 << 10;
    private static final int MAX_GROUP = 1024;
    private static final int MAX_PLACEMENTS = 256;
    /** Short, because a volume may become full or be moved meanwhile. */
    private static final Duration LIFE = Duration.ofSeconds(10);

    private final KelpClient client;
    private final ChangeLog log;
    private final Ticker ticker;
    private final RandomGenerator random;
    private final ConcurrentMap<Placement, Lease> leases = new ConcurrentHashMap<>();

    /** @param random for cookies; secure */
    public FileIdLeases(KelpClient client, ChangeLog log, Ticker ticker, RandomGenerator random) {
        this.client = client;
        this.log = log;
        this.ticker = ticker;
        this.random = random;
    }

    /** The reserved ids of one placement. Its fields are guarded by its lock. */
    private static final class Lease {
        final ReentrantLock lock = new ReentrantLock();
        @GuardedBy("lock")
        final Deque<Assignment> ids = new ArrayDeque<>();
        @GuardedBy("lock")
        int group;
        @GuardedBy("lock")
        long startNanos;
        /** Whether each id needs its own token, and so its own request. Not guarded. */
        volatile boolean hasTokens;
        /** The latest failure, which all get who have waited for it. */
        @GuardedBy("lock")
        @Nullable IOException failure;
        @GuardedBy("lock")
        long failedNanos;
    }

    /** An id for a chunk of this size, which is recorded as an upload. */
    Assignment next(Placement placement, int bytes) throws IOException {
        if (bytes > SMALL_BYTES) return reserve(placement, 1).getFirst();
        if (leases.size() >= MAX_PLACEMENTS && !leases.containsKey(placement)) close();
        Lease lease = leases.computeIfAbsent(placement, same -> new Lease());
        if (lease.hasTokens) {
            // Without the lock, or each upload would wait for the requests of all others.
            Assignment single = reserve(placement, 1).getFirst();
            lease.hasTokens = !single.token().isEmpty();
            return single;
        }
        long askedNanos = ticker.nanos();
        lease.lock.lock();
        try {
            // Released meanwhile, or found to need tokens.
            if (leases.get(placement) != lease || lease.hasTokens) return reserve(placement, 1).getFirst();
            if (lease.failure != null && lease.failedNanos - askedNanos > 0) throw lease.failure;
            boolean isOld = ticker.since(lease.startNanos).compareTo(LIFE) > 0;
            if (isOld) release(lease);
            if (lease.ids.isEmpty()) {
                // Those who wait for the lock need one each. With doubling alone, 64 of them would wait for seven requests.
                long needed = 1L + lease.lock.getQueueLength();
                lease.group = Math.clamp(Math.max(isOld ? 1 : 2L * lease.group, needed), 1, MAX_GROUP);
                fill(lease, placement);
            }
            return lease.ids.poll();
        } finally {
            lease.lock.unlock();
        }
    }

    @GuardedBy("lease.lock")
    private void fill(Lease lease, Placement placement) throws IOException {
        try {
            lease.ids.addAll(reserve(placement, lease.group));
            lease.startNanos = ticker.nanos();
            lease.failure = null;
            // With tokens only the first id of a group can be used.
            lease.hasTokens = !lease.ids.getFirst().token().isEmpty();
        } catch (IOException failed) {
            lease.failure = failed;
            lease.failedNanos = ticker.nanos();
            throw failed;
        }
    }

    /** Gives up the reserved ids of a placement, because their volume refused one. */
    void release(Placement placement) {
        Lease lease = leases.get(placement);
        if (lease == null) return;
        lease.lock.lock();
        try {
            release(lease);
        } finally {
            lease.lock.unlock();
        }
    }

    @GuardedBy("lease.lock")
    private void release(Lease lease) {
        if (lease.ids.isEmpty()) return;
        List<FileId> unused = lease.ids.stream().map(Assignment::id).toList();
        lease.ids.clear();
        try {
            log.endUnused(unused);
        } catch (IOException failed) {
            LOG.warn("failed to release {} reserved file ids; they will be released after the next restart: {}", unused.size(), failed.getMessage());
        }
    }

    private List<Assignment> reserve(Placement placement, int count) throws IOException {
        Assignment group = client.assign(placement, count);
        List<Assignment> ids = new ArrayList<>();
        ids.add(group);
        // A token is valid for ids with the cookie of the first, which others could guess then.
        for (int i = 1; i < group.count() && group.token().isEmpty(); i++) {
            FileId id = new FileId(group.first().volume(), group.first().key().plus(i), new Cookie(random.nextInt()));
            ids.add(new Assignment(id, 0, 1, group.servers(), "", placement));
        }
        log.beginUploads(ids.stream().map(Assignment::id).toList());
        return ids;
    }

    /** Releases all reserved ids. */
    @Override
    public void close() {
        Collection<Placement> known = List.copyOf(leases.keySet());
        for (Placement placement : known) {
            Lease lease = leases.remove(placement);
            if (lease == null) continue;
            lease.lock.lock();
            try {
                release(lease);
            } finally {
                lease.lock.unlock();
            }
        }
    }
}
