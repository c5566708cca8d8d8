package dev.kelpfs.console.cluster;

import dev.kelpfs.console.history.Figure;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.serving.ServerEnvironment;
import dev.kelpfs.shell.client.MasterRpc;
import dev.kelpfs.shell.client.ServerCallException;
import dev.kelpfs.shell.client.VolumeServerRpc;
import dev.kelpfs.shell.cluster.Health;
import dev.kelpfs.shell.topology.ClusterTopology;
import dev.kelpfs.shell.topology.NodeView;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Polls the masters for the cluster state. The result is cached for a few seconds regardless of the number of viewers,
 * and for longer if the call is slow, since the response lists every volume. Thread-safe.
 */
public final class ClusterWatch {
    private static final Duration FRESH = Duration.ofSeconds(3);
    private static final Duration UNSEEN_FRESH = Duration.ofMinutes(1);
    /** Cache TTL as a multiple of the call's latency, with and without active viewers. */
    private static final int TIMES_AS_LONG = 5;
    private static final int UNSEEN_TIMES_AS_LONG = 100;
    private static final Duration STATES_FRESH = Duration.ofMinutes(1);

    private final MasterRpc masters;
    private final ServerStates servers;
    private final ServerEnvironment environment;
    private final ReentrantLock asking = new ReentrantLock();
    private final Map<String, Long> stored = new ConcurrentHashMap<>();
    private final List<BiConsumer<Optional<ClusterStatus>, ClusterStatus>> listeners = new CopyOnWriteArrayList<>();
    private volatile @Nullable ClusterStatus last;
    private volatile long askedNanos;
    private volatile boolean isOutdated;
    /** Latency of the last refresh. */
    private volatile Duration took = Duration.ZERO;
    private volatile Map<String, Long> sizes = Map.of();
    private final AtomicLong statesNanos = new AtomicLong();
    private final AtomicBoolean hasStates = new AtomicBoolean();

    public ClusterWatch(MasterRpc masters, VolumeServerRpc volumeServers, ServerEnvironment environment) {
        this.masters = masters;
        this.servers = new ServerStates(volumeServers);
        this.environment = environment;
    }

    /**
     * Returns the current state, or the last known state along with the reason the refresh failed.
     *
     * @throws HttpException 503 if no master has ever responded
     */
    public ClusterStatus view() {
        ClusterStatus known = last;
        if (known != null && !isOutdated && isFresh(askedNanos, usedFor(took, FRESH, TIMES_AS_LONG))) return known;
        asking.lock();
        try {
            known = last;
            if (known != null && !isOutdated && isFresh(askedNanos, usedFor(took, FRESH, TIMES_AS_LONG))) return known;
            isOutdated = false;
            long startNanos = environment.ticker().nanos();
            ClusterStatus now = ask(known);
            // The latency of a failed call is no indication of cluster size.
            took = now.failure().isEmpty() ? environment.ticker().since(startNanos) : Duration.ZERO;
            last = now;
            if (now.failure().isEmpty()) sizes = Sizes.byCollection(now.topology());
            now.topology().nodes().forEach(node -> stored.put(node.id(), node.sums().size()));
            for (var listener : listeners) listener.accept(Optional.ofNullable(known), now);
            askedNanos = environment.ticker().nanos();
            return now;
        } finally {
            asking.unlock();
        }
    }

    /** Invalidates the cached state after a change, so that the next call refreshes it. */
    public void changed() {
        isOutdated = true;
    }

    /** Registers a listener that receives the previous and the new snapshot on each refresh. */
    public void onChange(BiConsumer<Optional<ClusterStatus>, ClusterStatus> listener) {
        listeners.add(listener);
    }

    /** Returns the bytes stored on a volume server when this console last saw it. */
    public OptionalLong lastStored(String server) {
        Long bytes = stored.get(server);
        return bytes == null ? OptionalLong.empty() : OptionalLong.of(bytes);
    }

    /**
     * Returns the cache TTL for a response with the given latency.
     *
     * @param minTtl lower bound of the result
     */
    static Duration usedFor(Duration took, Duration atLeast, int timesAsLong) {
        Duration longer = Duration.ofNanos(took.toNanos() * timesAsLong);
        return longer.compareTo(atLeast) > 0 ? longer : atLeast;
    }

    private boolean isFresh(long nanos, Duration age) {
        return environment.ticker().since(nanos).compareTo(age) < 0;
    }

    private ClusterStatus ask(@Nullable ClusterStatus known) {
        try {
            ClusterTopology topology = ClusterTopology.ask(masters);
            return new ClusterStatus(topology, Health.ask(masters), masters.leader().http(), environment.clock().instant(),
                    Optional.empty());
        } catch (ServerCallException failed) {
            String reason = String.valueOf(failed.getMessage());
            if (known == null) throw new HttpException(503, reason);
            return known.failing(reason);
        }
    }

    /**
     * Returns the volume servers' self-reported status. It may be a few minutes old, because pages do not wait on many
     * servers.
     */
    ServerStates servers() {
        if (!hasStates.get()) askServers();
        return servers;
    }

    private void askServers() {
        statesNanos.set(environment.ticker().nanos());
        servers.ask(view().topology().nodes().toList());
        hasStates.set(true);
    }

    /**
     * Writes the cluster's capacity metrics into a history row, unless no master responds. Without active viewers, the
     * masters are queried at most once a minute, since their response lists every volume.
     */
    public void measure(double[] row) {
        try {
            ClusterStatus known = last;
            ClusterStatus now = known != null && isFresh(askedNanos, usedFor(took, UNSEEN_FRESH, UNSEEN_TIMES_AS_LONG)) ? known : view();
            row[Figure.STORED_BYTES.ordinal()] = now.topology().nodes().mapToLong(node -> node.sums().size()).sum();
            if (!hasStates.get() || !isFresh(statesNanos.get(), STATES_FRESH)) askServers();
            servers.space().ifPresent(disks -> row[Figure.FREE_BYTES.ordinal()] = disks.free());
        } catch (HttpException silent) {
            // Leave these metrics unknown.
        }
    }

    /** Returns the size of a collection in bytes, excluding replicas. */
    public OptionalLong bytes(String collection) {
        try {
            view();
            return OptionalLong.of(sizes.getOrDefault(collection, 0L));
        } catch (HttpException silent) {
            return OptionalLong.empty();
        }
    }
}
