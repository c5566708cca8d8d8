package dev.kelpfs.master.recovery;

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
 * The topology that this master will start with if it is elected: the servers that the registry lists as up, and their volumes. It follows
 * the registry while another master leads, because making it takes seconds in a large cluster. Safe for all threads.
 */
public final class StandbyTopology implements AutoCloseable {
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private final StateLog log;
    private final TopologySettings settings;
    private final Ticker ticker;
    private final PeriodicTask task;

    private final ReentrantLock lock = new ReentrantLock();
    /** Guarded by {@link #lock}. */
    private LiveTopology prepared;
    /** Guarded by {@link #lock}. The nodes that {@link #prepared} has, as they were then. */
    @GuardedBy("lock")
    private Registry.UpNodes known = new Registry.UpNodes(this, Map.of());

    public StandbyTopology(StateLog log, TopologySettings settings, Ticker ticker) {
        this.log = log;
        this.settings = settings;
        this.ticker = ticker;
        this.prepared = new LiveTopology(settings, ticker);
        this.task = new PeriodicTask("standby topology refresh",
                Thread.ofVirtual().name("kelp-master-standby").factory(), ticker, PAUSE, this::updateIfFollowing);
    }

    /** Starts to follow the registry. */
    public void start() {
        task.start();
    }

    private void updateIfFollowing() {
        if (log.leadership() instanceof Leadership.Following) update();
    }

    /** Takes over what changed in the registry. */
    void update() {
        lock.lock();
        try {
            Registry.UpNodes now = log.read(state -> state.registry().upNodes());
            Map<String, Long> before = now.registry() == known.registry() ? known.changes() : Map.of();
            known.changes().keySet().stream().filter(id -> !now.changes().containsKey(id))
                    .forEach(id -> prepared.removeUnconfirmed(id, "no longer up"));
            now.changes().forEach((id, change) -> {
                if (!change.equals(before.get(id))) copy(id);
            });
            known = now;
        } finally {
            lock.unlock();
        }
    }

    /** Reads one server at a time, because lookups wait meanwhile. */
    private void copy(String nodeId) {
        Runnable put = log.read(state -> {
            Registry registry = state.registry();
            var replicas = List.copyOf(registry.replicas(nodeId));
            var shards = List.copyOf(registry.shards(nodeId));
            return registry.node(nodeId).<Runnable>map(node -> () -> prepared.putFromRegistry(node, replicas, shards)).orElse(() -> { });
        });
        put.run();
        // A virtual thread lets others run only when it waits.
        Thread.yield();
    }

    /** Gives the topology to a new term. To be called when all entries of earlier terms are in the registry. */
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
