package dev.kelpfs.volume.heartbeat;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.volume.heartbeat.HeartbeatStream.Ended;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends heartbeats to the leader: tries the masters in order, follows their leader redirects, and reconnects when a
 * stream ends. Runs on a single virtual thread. Thread-safe.
 */
public final class HeartbeatLoop implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(HeartbeatLoop.class);

    /** A master that starts together with this server may take this long to report its cluster. */
    private static final Duration STARTUP_GRACE = Duration.ofSeconds(10);

    private static final Duration DEREGISTER_TIMEOUT = Duration.ofSeconds(2);

    private final NodeIdentity node;
    private final Supplier<NodeSnapshot> snapshots;
    private final RpcChannels channels;
    private final Ticker ticker;
    private final HeartbeatEvents events;
    private final Consumer<String> fatal;
    private final ReconnectPolicy initialPolicy;
    private final LeaderWatcher watcher;
    private final CountDownLatch finished = new CountDownLatch(1);

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition wakeup = lock.newCondition();

    @GuardedBy("lock")
    private boolean stopping;
    /** The open heartbeat stream. The master may not have accepted this server yet. */
    @GuardedBy("lock")
    private @Nullable HeartbeatStream current;
    /** A newly discovered leader that this server has not connected to yet. */
    @GuardedBy("lock")
    private Optional<ServerAddress> newLeader = Optional.empty();
    /** The master that has accepted this server, if any. */
    @GuardedBy("lock")
    private Optional<ServerAddress> master = Optional.empty();

    private HeartbeatLoop(
            List<ServerAddress> masters,
            KnownMasters known,
            NodeIdentity node,
            Supplier<NodeSnapshot> snapshots,
            RpcChannels channels,
            Ticker ticker,
            HeartbeatEvents events,
            Consumer<String> fatal) {
        this.watcher = new LeaderWatcher(masters, known, channels, ticker, new Leaders());
        this.initialPolicy = ReconnectPolicy.initial(watcher.masters());
        this.node = node;
        this.snapshots = snapshots;
        this.channels = channels;
        this.ticker = ticker;
        this.events = events;
        this.fatal = fatal;
    }

    /**
     * Starts sending heartbeats.
     *
     * @param snapshots supplies the current server state; called on the heartbeat thread for every message
     * @param masters at least one master, in the order to try them
     * @param known previously discovered masters persisted on disk; tried after {@code masters}
     * @param fatal called when the masters report that another server is serving the same directories
     */
    public static HeartbeatLoop start(
            List<ServerAddress> masters,
            KnownMasters known,
            NodeIdentity node,
            Supplier<NodeSnapshot> snapshots,
            RpcChannels channels,
            Ticker ticker,
            HeartbeatEvents events,
            Consumer<String> fatal) {
        HeartbeatLoop loop = new HeartbeatLoop(masters, known, node, snapshots, channels, ticker, events, fatal);
        Thread.ofVirtual().name("kelp-heartbeat").start(loop::run);
        loop.watcher.start();
        return loop;
    }

    /**
     * Immediately reports added and removed volumes to the master. If no master is connected, they are included in the
     * next full heartbeat.
     */
    public void volumesChanged() {
        lock.lock();
        try {
            if (current != null) current.volumesChanged();
        } finally {
            lock.unlock();
        }
    }

    /** Returns all known masters, with those from the command line first. */
    public List<ServerAddress> masters() {
        return watcher.masters();
    }

    /** Returns the master this server is currently registered with. */
    public Optional<ServerAddress> master() {
        lock.lock();
        try {
            return master;
        } finally {
            lock.unlock();
        }
    }

    /** Returns the known masters that belong to this server's cluster or run SeaweedFS. */
    public List<ServerAddress> ownMasters() {
        return watcher.ownMasters();
    }

    /**
     * Returns an operator-facing explanation of why another cluster's leader is currently rejected, or an empty string
     * if none is.
     */
    public String rejection() {
        return watcher.rejection();
    }

    private final class Leaders implements LeaderWatcher.Listener {
        /** Closes any stream to a master other than the new leader. */
        @Override
        public void leaderIs(ServerAddress leader) {
            lock.lock();
            try {
                if (current != null && current.isConnectedTo(leader)) return;
                newLeader = Optional.of(leader);
                wakeup.signalAll();
                if (current != null) current.leaderIs(leader);
            } finally {
                lock.unlock();
            }
        }

        @Override
        public void rejected(ServerAddress master) {
            lock.lock();
            try {
                if (current != null && current.isConnectedTo(master)) current.reject("it belongs to another cluster");
            } finally {
                lock.unlock();
            }
        }
    }

    /** Deregisters from the master, if connected, and stops the heartbeats. Waits up to 2 s. */
    @Override
    public void close() {
        lock.lock();
        try {
            stopping = true;
            watcher.close();
            wakeup.signalAll();
            if (current != null) current.stop();
        } finally {
            lock.unlock();
        }
        try {
            if (!finished.await(DEREGISTER_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                LOG.warn("deregistration from the master timed out after {} s", DEREGISTER_TIMEOUT.toSeconds());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void run() {
        try {
            long startNanos = ticker.nanos();
            ReconnectPolicy selector = initialPolicy;
            boolean reported = false;
            Optional<ServerAddress> reportedLeader = Optional.empty();
            boolean unreachable = false;
            int consecutiveTimeouts = 0;
            // During an election all masters reject heartbeats. Use the maximum backoff: the masters announce the new
            // leader as soon as it is elected.
            while (pause(
                    unreachable && watcher.isWatchingOwnCluster()
                            ? ReconnectPolicy.BACKOFF.max()
                            : selector.backoff())) {
                unreachable = false;
                Optional<ServerAddress> newer = takeNewLeader();
                selector = selector.withSeeds(watcher.masters());
                if (newer.isPresent()) selector = selector.withLeader(newer.get());
                ServerAddress address = selector.address();
                String rejection = watcher.rejectionReason(address);
                if (!rejection.isEmpty()) {
                    boolean isOverdue = !selector.backoff().isZero()
                            && ticker.since(startNanos).compareTo(STARTUP_GRACE) > 0;
                    selector = selector.failed();
                    if (isOverdue && !reported)
                        LOG.warn(
                                "not sending heartbeats to master {}: {}; trying {} next",
                                address,
                                rejection,
                                selector.address());
                    reported |= isOverdue;
                    unreachable = true;
                    continue;
                }
                HeartbeatStream stream = open(address, ReconnectPolicy.responseTimeout(consecutiveTimeouts));
                if (stream == null) return;
                Ended ended = stream.run(() -> {
                    accepted(address);
                    events.accepted(address);
                });
                closed();
                unreachable =
                        !stream.wasAccepted() && (ended instanceof Ended.Lost || ended instanceof Ended.NoResponse);
                if (stream.wasAccepted()) {
                    consecutiveTimeouts = 0;
                    selector = selector.accepted();
                    reported = false;
                    reportedLeader = Optional.empty();
                    events.lost(address);
                }
                switch (ended) {
                    case Ended.Stopped _ -> {
                        return;
                    }
                    case Ended.Redirected(var leader) -> {
                        // Log each leader only once: during an election, masters may report the previous leader many
                        // times per second.
                        if (!reportedLeader.equals(Optional.of(leader)))
                            LOG.info("master {} reports {} as the leader", address, leader);
                        reportedLeader = Optional.of(leader);
                        selector = selector.redirectedTo(leader);
                    }
                    case Ended.DuplicateDirectories(var uuids) -> {
                        selector = selector.duplicate();
                        LOG.error("master {} reports that another server is serving directories {}", address, uuids);
                        if (selector.mustStop()) {
                            fatal.accept("another volume server is serving the same data directories (" + uuids
                                    + "); stop it, or configure different directories for this server");
                            return;
                        }
                    }
                    case Ended.NoResponse(var time) -> {
                        consecutiveTimeouts++;
                        selector = selector.failed();
                        if (!reported)
                            LOG.warn(
                                    "master {} unavailable: no response within {} s; trying {} next",
                                    address,
                                    time.toSeconds(),
                                    selector.address());
                        reported = true;
                    }
                    case Ended.Lost(var reason) -> {
                        selector = stream.wasAccepted() ? selector.disconnected() : selector.failed();
                        if (!reported)
                            LOG.warn("master {} unavailable: {}; trying {} next", address, reason, selector.address());
                        reported = true;
                    }
                }
            }
        } finally {
            finished.countDown();
        }
    }

    private void accepted(ServerAddress address) {
        LOG.info("registered with master {}", address);
        lock.lock();
        try {
            master = Optional.of(address);
            if (newLeader.filter(address::isSameServer).isPresent()) newLeader = Optional.empty();
        } finally {
            lock.unlock();
        }
    }

    private @Nullable HeartbeatStream open(ServerAddress address, Duration responseTimeout) {
        lock.lock();
        try {
            if (stopping) return null;
            current = new HeartbeatStream(address, channels, node, snapshots, responseTimeout, ticker, events);
            return current;
        } finally {
            lock.unlock();
        }
    }

    private void closed() {
        lock.lock();
        try {
            current = null;
            master = Optional.empty();
        } finally {
            lock.unlock();
        }
    }

    private Optional<ServerAddress> takeNewLeader() {
        lock.lock();
        try {
            Optional<ServerAddress> leader = newLeader;
            newLeader = Optional.empty();
            return leader;
        } finally {
            lock.unlock();
        }
    }

    /** Sleeps for the given time, waking early if a new leader is discovered. Returns false if the loop should exit. */
    private boolean pause(Duration time) {
        lock.lock();
        try {
            long remainingNanos = time.toNanos();
            while (!stopping && newLeader.isEmpty() && remainingNanos > 0)
                remainingNanos = wakeup.awaitNanos(remainingNanos);
            return !stopping;
        } catch (InterruptedException e) {
            return false;
        } finally {
            lock.unlock();
        }
    }
}
