package dev.kelpfs.filesystem.data;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.client.Assignment;
import dev.kelpfs.client.KelpClient;
import dev.kelpfs.client.Placement;
import dev.kelpfs.core.Cookie;
import dev.kelpfs.core.FileId;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.VolumeId;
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
 * Reserves file ids for small chunks in batches, so that one master request and one store write serve many chunks. The
 * batch size grows with the write rate. All ids are registered as pending uploads before use
 * ({@link ChangeLog#beginUploads}), so orphaned data is deleted even after a crash. Thread-safe; calls may block.
 */
public final class FileIdLeases implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(FileIdLeases.class);
    /**
     * Maximum chunk size that uses leased ids. Larger chunks get their own master request, because it is cheap relative
     * to the upload and they fill volumes faster.
     */
    private static final int SMALL_BYTES = 256 << 10;

    private static final int MAX_BATCH_SIZE = 1024;
    private static final int MAX_PLACEMENTS = 256;
    /** Lifetime of a lease. Kept short because its volume may fill up or be moved. */
    private static final Duration LEASE_TTL = Duration.ofSeconds(10);

    private final KelpClient client;
    private final ChangeLog log;
    private final Ticker ticker;
    private final RandomGenerator random;
    private final ConcurrentMap<Placement, Lease> leases = new ConcurrentHashMap<>();

    /**
     * Creates a lease pool.
     *
     * @param random generates cookies; must be cryptographically secure
     */
    public FileIdLeases(KelpClient client, ChangeLog log, Ticker ticker, RandomGenerator random) {
        this.client = client;
        this.log = log;
        this.ticker = ticker;
        this.random = random;
    }

    /** The reserved ids for one placement. Its fields are guarded by its lock. */
    private static final class Lease {
        final ReentrantLock lock = new ReentrantLock();

        @GuardedBy("lock")
        final Deque<Assignment> ids = new ArrayDeque<>();

        @GuardedBy("lock")
        int group;

        @GuardedBy("lock")
        long startNanos;
        /**
         * Whether the master issues write tokens, in which case each id needs its own assign request. Not guarded by
         * the lock.
         */
        volatile boolean hasTokens;
        /**
         * The most recent assign failure, which is rethrown to all threads that were waiting for the failed request.
         */
        @GuardedBy("lock")
        @Nullable
        IOException failure;

        @GuardedBy("lock")
        long failedNanos;
    }

    /** Returns a file id for a chunk of the given size, already registered as a pending upload. */
    Assignment next(Placement placement, int bytes) throws IOException {
        if (bytes > SMALL_BYTES) return reserve(placement, 1).getFirst();
        if (leases.size() >= MAX_PLACEMENTS && !leases.containsKey(placement)) close();
        Lease lease = leases.computeIfAbsent(placement, _ -> new Lease());
        if (lease.hasTokens) {
            // Assign outside the lock so that concurrent uploads are not serialized.
            Assignment single = reserve(placement, 1).getFirst();
            lease.hasTokens = !single.token().isEmpty();
            return single;
        }
        long requestNanos = ticker.nanos();
        lease.lock.lock();
        try {
            // The lease was released in the meantime, or turned out to need tokens.
            if (leases.get(placement) != lease || lease.hasTokens)
                return reserve(placement, 1).getFirst();
            if (lease.failure != null && lease.failedNanos - requestNanos > 0) throw lease.failure;
            boolean isExpired = ticker.since(lease.startNanos).compareTo(LEASE_TTL) > 0;
            if (isExpired) release(lease);
            if (lease.ids.isEmpty()) {
                // Reserve an id for every thread waiting on the lock. Doubling the batch size alone would take seven
                // requests to serve 64 waiters.
                long needed = 1L + lease.lock.getQueueLength();
                lease.group = Math.clamp(Math.max(isExpired ? 1 : 2L * lease.group, needed), 1, MAX_BATCH_SIZE);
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
            // With tokens, only the first id of a batch is usable.
            lease.hasTokens = !lease.ids.getFirst().token().isEmpty();
        } catch (IOException e) {
            lease.failure = e;
            lease.failedNanos = ticker.nanos();
            throw e;
        }
    }

    /** Releases the reserved ids of a placement if they are on a volume where a write has failed or is overdue. */
    void release(Placement placement, VolumeId volume) {
        Lease lease = leases.get(placement);
        if (lease == null) return;
        lease.lock.lock();
        try {
            if (!lease.ids.isEmpty() && lease.ids.getFirst().id().volume().equals(volume)) release(lease);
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
        } catch (IOException e) {
            LOG.warn(
                    "failed to release {} reserved file ids; they will be released after the next restart: {}",
                    unused.size(),
                    e.getMessage());
        }
    }

    private List<Assignment> reserve(Placement placement, int count) throws IOException {
        Assignment group = client.assign(placement, count);
        List<Assignment> ids = new ArrayList<>();
        ids.add(group);
        // The token covers only ids with the same cookie, and sharing a cookie would make the ids guessable, so do not
        // batch with tokens.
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
