package dev.kelpfs.master.registry;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.consensus.state.Leadership;
import dev.kelpfs.consensus.state.Registry;
import dev.kelpfs.consensus.state.StateLog;
import dev.kelpfs.core.PeriodicTask;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.master.topology.LiveTopology;
import dev.kelpfs.master.topology.TopologySettings;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The topology this master will start with if elected: the servers that the registry lists as up, and their volumes.
 * Followers keep it in sync with the registry, because building it from scratch takes seconds in a large cluster.
 * Thread-safe.
 */
public final class StandbyTopology implements AutoCloseable {
    private static final Duration REFRESH_INTERVAL = Duration.ofSeconds(1);

    private final StateLog log;
    private final TopologySettings settings;
    private final Ticker ticker;
    private final PeriodicTask task;

    private final ReentrantLock lock = new ReentrantLock();
    /** The standby topology. Guarded by {@code lock}. */
    private LiveTopology prepared;
    /** Snapshot of the nodes last copied into {@link #prepared}. */
    @GuardedBy("lock")
    private Registry.UpNodes known = new Registry.UpNodes(this, Map.of());

    public StandbyTopology(StateLog log, TopologySettings settings, Ticker ticker) {
        this.log = log;
        this.settings = settings;
        this.ticker = ticker;
        this.prepared = new LiveTopology(settings, ticker);
        this.task = new PeriodicTask(
                "standby topology refresh",
                Thread.ofVirtual().name("kelp-master-standby").factory(),
                ticker,
                REFRESH_INTERVAL,
                this::updateIfFollowing);
    }

    /** Starts tracking the registry. */
    public void start() {
        task.start();
    }

    private void updateIfFollowing() {
        if (log.leadership() instanceof Leadership.Following) update();
    }

    /** Applies the registry changes since the last update. */
    void update() {
        lock.lock();
        try {
            Registry.UpNodes now = log.read(state -> state.registry().upNodes());
            Map<String, Long> before = now.registry() == known.registry() ? known.changes() : Map.of();
            known.changes().keySet().stream()
                    .filter(id -> !now.changes().containsKey(id))
                    .forEach(id -> prepared.removeUnconfirmed(id, "no longer up"));
            now.changes().forEach((id, change) -> {
                if (!change.equals(before.get(id))) copy(id);
            });
            known = now;
        } finally {
            lock.unlock();
        }
    }

    /**
     * Copies a server from the registry. Servers are copied one at a time, because reading the state blocks lookups.
     */
    private void copy(String nodeId) {
        Runnable put = log.read(state -> {
            Registry registry = state.registry();
            var replicas = List.copyOf(registry.replicas(nodeId));
            var shards = List.copyOf(registry.shards(nodeId));
            return registry.node(nodeId)
                    .<Runnable>map(node -> () -> prepared.putFromRegistry(node, replicas, shards))
                    .orElse(() -> {});
        });
        put.run();
        // Virtual threads are not preempted, so yield explicitly.
        Thread.yield();
    }

    /**
     * Hands the topology over to a new term. Call only after all entries from earlier terms have been applied to the
     * registry.
     */
    public LiveTopology take(LiveTopology.Listener listener) {
        lock.lock();
        try {
            update();
            LiveTopology taken = prepared;
            prepared = new LiveTopology(settings, ticker);
            known = new Registry.UpNodes(this, Map.of());
            taken.begin(listener);
            return taken;
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void close() {
        task.stop();
    }
}
