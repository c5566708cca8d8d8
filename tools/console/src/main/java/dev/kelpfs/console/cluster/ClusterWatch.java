package dev.kelpfs.console.cluster;

import dev.kelpfs.console.history.ChartMetric;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.serving.ServerEnvironment;
import dev.kelpfs.shell.client.MasterRpc;
import dev.kelpfs.shell.client.ServerCallException;
import dev.kelpfs.shell.client.VolumeServerRpc;
import dev.kelpfs.shell.cluster.Health;
import dev.kelpfs.shell.topology.ClusterTopology;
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
    private static final Duration MIN_TTL = Duration.ofSeconds(3);
    private static final Duration IDLE_MIN_TTL = Duration.ofMinutes(1);
    /** Cache TTL as a multiple of the call's latency, with and without active viewers. */
    private static final int TTL_FACTOR = 5;

    private static final int IDLE_TTL_FACTOR = 100;
    private static final Duration STATES_TTL = Duration.ofMinutes(1);

    private final MasterRpc masters;
    private final ServerStates servers;
    private final ServerEnvironment environment;
    private final ReentrantLock refreshLock = new ReentrantLock();
    private final Map<String, Long> stored = new ConcurrentHashMap<>();
    private final List<BiConsumer<Optional<ClusterStatus>, ClusterStatus>> listeners = new CopyOnWriteArrayList<>();
    private volatile @Nullable ClusterStatus last;
    private volatile long refreshedNanos;
    private volatile boolean isStale;
    /** Latency of the last refresh. */
    private volatile Duration latency = Duration.ZERO;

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
        ClusterStatus cached = last;
        if (cached != null && !isStale && isFresh(refreshedNanos, cacheTtl(latency, MIN_TTL, TTL_FACTOR)))
            return cached;
        refreshLock.lock();
        try {
            cached = last;
            if (cached != null && !isStale && isFresh(refreshedNanos, cacheTtl(latency, MIN_TTL, TTL_FACTOR)))
                return cached;
            isStale = false;
            long startNanos = environment.ticker().nanos();
            ClusterStatus now = fetch(cached);
            // The latency of a failed call is no indication of cluster size.
            latency = now.failure().isEmpty() ? environment.ticker().since(startNanos) : Duration.ZERO;
            last = now;
            if (now.failure().isEmpty()) sizes = Sizes.byCollection(now.topology());
            now.topology()
                    .nodes()
                    .forEach(node -> stored.put(node.id(), node.sums().size()));
            for (var listener : listeners) listener.accept(Optional.ofNullable(cached), now);
            refreshedNanos = environment.ticker().nanos();
            return now;
        } finally {
            refreshLock.unlock();
        }
    }

    /** Invalidates the cached state after a change, so that the next call refreshes it. */
    public void changed() {
        isStale = true;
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
    static Duration cacheTtl(Duration latency, Duration minTtl, int factor) {
        Duration longer = Duration.ofNanos(latency.toNanos() * factor);
        return longer.compareTo(minTtl) > 0 ? longer : minTtl;
    }

    private boolean isFresh(long nanos, Duration age) {
        return environment.ticker().since(nanos).compareTo(age) < 0;
    }

    private ClusterStatus fetch(@Nullable ClusterStatus cached) {
        try {
            ClusterTopology topology = ClusterTopology.fetch(masters);
            return new ClusterStatus(
                    topology,
                    Health.fetchWithFilers(masters, ""),
                    masters.leader().http(),
                    environment.clock().instant(),
                    Optional.empty());
        } catch (ServerCallException e) {
            String reason = String.valueOf(e.getMessage());
            if (cached == null) throw new HttpException(503, reason);
            return cached.failing(reason);
        }
    }

    /**
     * Returns the volume servers' self-reported status. It may be a few minutes old, because pages do not wait on many
     * servers.
     */
    ServerStates servers() {
        if (!hasStates.get()) refreshServers();
        return servers;
    }

    private void refreshServers() {
        statesNanos.set(environment.ticker().nanos());
        servers.refresh(view().topology().nodes().toList());
        hasStates.set(true);
    }

    /**
     * Writes the cluster's capacity metrics into a history row, unless no master responds. Without active viewers, the
     * masters are queried at most once a minute, since their response lists every volume.
     */
    public void measure(double[] row) {
        try {
            ClusterStatus cached = last;
            ClusterStatus now =
                    cached != null && isFresh(refreshedNanos, cacheTtl(latency, IDLE_MIN_TTL, IDLE_TTL_FACTOR))
                            ? cached
                            : view();
            row[ChartMetric.STORED_BYTES.ordinal()] =
                    now.topology().nodes().mapToLong(node -> node.sums().size()).sum();
            if (!hasStates.get() || !isFresh(statesNanos.get(), STATES_TTL)) refreshServers();
            servers.space().ifPresent(disks -> row[ChartMetric.FREE_BYTES.ordinal()] = disks.free());
        } catch (HttpException e) {
            // Leave these metrics unknown.
        }
    }

    /** Returns the size of a collection in bytes, excluding replicas. */
    public OptionalLong bytes(String collection) {
        try {
            view();
            return OptionalLong.of(sizes.getOrDefault(collection, 0L));
        } catch (HttpException e) {
            return OptionalLong.empty();
        }
    }
}
