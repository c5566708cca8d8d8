package dev.kelpfs.volume.heartbeat;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.core.Backoff;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.volume.heartbeat.ClusterAffinity.Verdict;
import dev.kelpfs.wire.kelp.LeaderView;
import dev.kelpfs.wire.kelp.MastersGrpc;
import dev.kelpfs.wire.kelp.WatchLeaderRequest;
import io.grpc.Context;
import io.grpc.Context.CancellableContext;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches all known masters and follows the leader with the highest term, so that this server does not stay attached to
 * a paused or partitioned master. Masters of another cluster are followed only if {@link ClusterAffinity} allows it.
 * Uses one virtual thread per master. SeaweedFS masters do not support the WatchLeader RPC and are not watched.
 */
final class LeaderWatcher implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderWatcher.class);

    /**
     * The backoff when reconnecting to a master that is down while other masters report the
     * leader. Backing off matters because a cluster may have thousands of servers.
     */
    private static final Backoff BACKOFF = Backoff.doubling(Duration.ofMillis(200), Duration.ofMillis(3200));

    private static final Duration SEAWEED_RETRY_INTERVAL = Duration.ofSeconds(30);
    private static final int MAX_MASTERS = 64;
    /**
     * How long a leader rejection stays visible in the status. The timer restarts each time the rejected leader is seen
     * again.
     */
    private static final Duration REJECTION_TTL = Duration.ofSeconds(10);

    private final RpcChannels channels;
    private final KnownMasters known;
    private final Ticker ticker;
    private final Listener listener;
    private final CancellableContext context = Context.current().withCancellation();

    private final ReentrantLock lock = new ReentrantLock();
    /** Known masters by HTTP address, with those from the command line first. */
    @GuardedBy("lock")
    private final Map<String, ServerAddress> masters = new LinkedHashMap<>();

    @GuardedBy("lock")
    private final List<Thread> threads = new ArrayList<>();
    /** Term of the last leader reported to the listener. */
    @GuardedBy("lock")
    private long term = -1;
    /** The cluster that this server belongs to. Guarded by {@code lock}. */
    private ClusterAffinity affinity;
    /** The cluster id that each master reports. Guarded by {@code lock}. */
    private final ObservedMasters observed;
    /** Reason for the most recent leader rejection, which occurred at {@code rejectedNanos}. */
    @GuardedBy("lock")
    private String rejection = "";

    @GuardedBy("lock")
    private long rejectedNanos;

    /** Receives watch results. Callbacks must return quickly. */
    interface Listener {
        /** Reports the current leader. Called repeatedly. */
        void leaderIs(ServerAddress leader);

        /** Reports a master that must not receive heartbeats. */
        void rejected(ServerAddress master);
    }

    LeaderWatcher(
            List<ServerAddress> seeds, KnownMasters known, RpcChannels channels, Ticker ticker, Listener listener) {
        this.channels = channels;
        this.known = known;
        this.ticker = ticker;
        this.listener = listener;
        this.observed = new ObservedMasters(seeds);
        KnownMasters.Content stored = known.load();
        this.affinity = new ClusterAffinity(stored.cluster(), ticker.nanos());
        seeds.forEach(seed -> masters.putIfAbsent(seed.http(), seed));
        stored.masters().forEach(master -> masters.putIfAbsent(master.http(), master));
    }

    void start() {
        lock.lock();
        try {
            masters.values().forEach(this::startWatching);
        } finally {
            lock.unlock();
        }
    }

    /** Returns all known masters, with those from the command line first. */
    List<ServerAddress> masters() {
        lock.lock();
        try {
            return List.copyOf(masters.values());
        } finally {
            lock.unlock();
        }
    }

    /**
     * Returns the known masters that belong to this server's cluster or run SeaweedFS. Their lookups can be trusted.
     */
    List<ServerAddress> ownMasters() {
        lock.lock();
        try {
            return masters.values().stream()
                    .filter(master -> foreignClusterReason(master).isEmpty())
                    .toList();
        } finally {
            lock.unlock();
        }
    }

    /**
     * Returns whether a master of this server's cluster is being watched, so that a new leader is detected immediately.
     */
    boolean isWatchingOwnCluster() {
        lock.lock();
        try {
            return masters.values().stream()
                    .anyMatch(master -> observed.clusterOf(master).isPresent()
                            && foreignClusterReason(master).isEmpty());
        } finally {
            lock.unlock();
        }
    }

    /**
     * Returns why heartbeats must not be sent to a master right now, or an empty string if they are allowed. Never
     * blocks.
     */
    String rejectionReason(ServerAddress master) {
        lock.lock();
        try {
            String reason = foreignClusterReason(master);
            // This master was not known before, so start watching it to learn its cluster id.
            if (!reason.isEmpty() && addMasters(List.of(master)))
                LOG.info("Querying the cluster id of master {}", master);
            return reason;
        } finally {
            lock.unlock();
        }
    }

    /**
     * Returns an operator-facing explanation of why another cluster's leader is rejected, or an empty string if none
     * is.
     */
    String rejection() {
        lock.lock();
        try {
            return ticker.since(rejectedNanos).compareTo(REJECTION_TTL) < 0 ? rejection : "";
        } finally {
            lock.unlock();
        }
    }

    private String foreignClusterReason(ServerAddress master) {
        if (!affinity.isBound() || observed.isSeaweed(master)) return "";
        String cluster = observed.clusterOf(master).orElse("");
        if (affinity.isOwn(cluster)) return "";
        if (cluster.isEmpty()) return "it has not confirmed membership in cluster " + affinity.cluster();
        return "it belongs to cluster " + cluster + ", but this server belongs to cluster " + affinity.cluster();
    }

    @GuardedBy("lock")
    private void startWatching(ServerAddress master) {
        if (context.isCancelled()) return;
        threads.add(Thread.ofVirtual().name("kelp-leader-watch").start(() -> watch(master)));
    }

    private void watch(ServerAddress master) {
        int failures = 0;
        while (!context.isCancelled() && isKnown(master)) {
            boolean isSeaweed = false;
            Context before = context.attach();
            try {
                Iterator<LeaderView> views =
                        MastersGrpc.newBlockingStub(channels.to(master)).watchLeader(request());
                while (views.hasNext()) {
                    handle(master, views.next());
                    failures = 0;
                }
                lost(master, false);
            } catch (StatusRuntimeException e) {
                isSeaweed = e.getStatus().getCode() == Status.Code.UNIMPLEMENTED;
                lost(master, isSeaweed);
            } finally {
                context.detach(before);
            }
            try {
                TimeUnit.NANOSECONDS.sleep(
                        (isSeaweed ? SEAWEED_RETRY_INTERVAL : backoffAfter(failures++, isWatchingOwnCluster()))
                                .toNanos());
            } catch (InterruptedException e) {
                return;
            }
        }
    }

    /**
     * Returns the backoff before retrying an unresponsive master.
     *
     * @param failures number of consecutive failed calls before the last one
     * @param othersReportLeader whether another master is reporting the leader
     */
    static Duration backoffAfter(int failures, boolean othersReportLeader) {
        return othersReportLeader ? BACKOFF.after(failures + 1) : BACKOFF.initial();
    }

    /**
     * Builds the request. It includes this server's cluster id, so that a master that lost its state does not bootstrap
     * a new cluster prematurely.
     */
    private WatchLeaderRequest request() {
        lock.lock();
        try {
            return WatchLeaderRequest.newBuilder()
                    .setClusterId(affinity.cluster())
                    .build();
        } finally {
            lock.unlock();
        }
    }

    private boolean isKnown(ServerAddress master) {
        lock.lock();
        try {
            return masters.containsKey(master.http());
        } finally {
            lock.unlock();
        }
    }

    private void lost(ServerAddress master, boolean isSeaweed) {
        lock.lock();
        try {
            if (isSeaweed) observed.markSeaweed(master);
            else observed.lost(master);
        } finally {
            lock.unlock();
        }
    }

    private void handle(ServerAddress master, LeaderView view) {
        List<ServerAddress> members = new ArrayList<>();
        Optional<ServerAddress> leader;
        Optional<ServerAddress> self;
        try {
            for (String member : view.getMembersList()) members.add(ServerAddress.parse(member));
            leader = address(view.getLeader());
            self = address(view.getSelf());
        } catch (IllegalArgumentException e) {
            LOG.warn("A master reported an invalid master address: {}", e.getMessage());
            return;
        }
        boolean follows;
        boolean changed = false;
        lock.lock();
        try {
            observed.responded(master, view, self);
            if (view.getClusterId().isEmpty()) return;
            boolean own = affinity.isOwn(view.getClusterId());
            follows = own || !affinity.isBound() || followsOtherCluster(leader, members, view);
            if (follows) {
                affinity = affinity.masterResponded(view.getClusterId(), ticker.nanos());
                changed = addMasters(members) || !own;
                if (view.getTerm() < term) leader = Optional.empty();
                else term = view.getTerm();
            }
        } finally {
            lock.unlock();
        }
        if (changed) storeMasters();
        if (!follows) {
            listener.rejected(master);
            self.ifPresent(listener::rejected);
        } else {
            leader.ifPresent(listener::leaderIs);
        }
    }

    private static Optional<ServerAddress> address(String text) {
        return text.isEmpty() ? Optional.empty() : Optional.of(ServerAddress.parse(text));
    }

    /** Persists the masters. Calls are serialized so that the newest state is written last. */
    private void storeMasters() {
        synchronized (known) {
            KnownMasters.Content content;
            lock.lock();
            try {
                content = content();
            } finally {
                lock.unlock();
            }
            known.store(content);
        }
    }

    @GuardedBy("lock")
    private KnownMasters.Content content() {
        List<ServerAddress> own = masters.values().stream()
                .filter(master -> observed.clusterOf(master)
                        .filter(cluster -> !cluster.isEmpty() && !affinity.isOwn(cluster))
                        .isEmpty())
                .toList();
        return new KnownMasters.Content(affinity.cluster(), own);
    }

    /**
     * Handles a response from a master of another cluster.
     *
     * @return whether this server switches to that cluster
     */
    @GuardedBy("lock")
    private boolean followsOtherCluster(Optional<ServerAddress> leader, List<ServerAddress> members, LeaderView view) {
        if (leader.isEmpty()) return false;
        boolean configured = observed.isConfigured(leader.get());
        return switch (affinity.decide(leader.get(), view.getClusterId(), configured, known.path(), ticker.nanos())) {
            case Verdict.Reject(var reason) -> {
                if (!reason.equals(rejection)) LOG.warn("Not following master: {}", reason);
                rejection = reason;
                rejectedNanos = ticker.nanos();
                yield false;
            }
            case Verdict.Follow() -> {
                LOG.warn(
                        "No master of cluster {} has responded for {} s; now following master {} in cluster {}",
                        affinity.cluster(),
                        ClusterAffinity.TIMEOUT.toSeconds(),
                        leader.get(),
                        view.getClusterId());
                rejection = "";
                term = -1;
                // Remove masters that belong only to the old cluster, which also stops their watcher threads.
                masters.values()
                        .removeIf(master -> !observed.isConfigured(master)
                                && members.stream().noneMatch(master::isSameServer));
                yield true;
            }
        };
    }

    @GuardedBy("lock")
    private boolean addMasters(List<ServerAddress> learned) {
        boolean added = false;
        for (ServerAddress master : learned) {
            if (masters.size() >= MAX_MASTERS || masters.putIfAbsent(master.http(), master) != null) continue;
            added = true;
            startWatching(master);
        }
        return added;
    }

    @Override
    public void close() {
        context.cancel(null);
        lock.lock();
        try {
            threads.forEach(Thread::interrupt);
        } finally {
            lock.unlock();
        }
    }
}
