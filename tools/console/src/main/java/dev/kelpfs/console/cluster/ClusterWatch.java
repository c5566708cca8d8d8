package dev.kelpfs.console.cluster;

import dev.kelpfs.admin.MasterRpc;
import dev.kelpfs.admin.ServerCallException;
import dev.kelpfs.admin.health.Health;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.repair.cluster.CollectionTotals;
import dev.kelpfs.serving.ServerEnvironment;
import java.time.Duration;
import java.util.HashMap;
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

    private volatile Map<String, CollectionTotals> sizes = Map.of();
    private final AtomicLong statesNanos = new AtomicLong();
    private final AtomicBoolean hasStates = new AtomicBoolean();

    public ClusterWatch(MasterRpc masters, ServerEnvironment environment) {
        this.masters = masters;
        this.servers = new ServerStates(masters.servers());
        this.environment = environment;
    }

    /**
     * Returns the current state, or the last known state along with the reason the refresh failed.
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
            if (now.failure().isEmpty()) sizes = CollectionTotals.byName(now.topology());
            stored.putAll(bytesByServer(now.topology()));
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
        Health health = Health.check(masters, "");
        if (health.failure().isEmpty()) {
            try {
                return new ClusterStatus(
                        masters.clusterWithUsage(),
                        health.masters(),
                        masters.leader().http(),
                        environment.clock().instant(),
                        health);
            } catch (ServerCallException e) {
                health = Health.withoutLeader(masters, e);
            }
        }
        if (cached == null)
            return new ClusterStatus(
                    ClusterView.EMPTY, health.masters(), "", environment.clock().instant(), health);
        return new ClusterStatus(cached.topology(), cached.masters(), cached.leader(), cached.time(), health);
    }

    private static Map<String, Long> bytesByServer(ClusterView cluster) {
        Map<String, Long> bytes = new HashMap<>();
        cluster.servers().forEach(server -> bytes.put(server.id(), 0L));
        cluster.replicas().forEach(replica -> bytes.merge(replica.server().id(), replica.bytes(), Long::sum));
        cluster.diskShards().forEach(shards -> bytes.merge(shards.server().id(), shards.bytes(), Long::sum));
        return bytes;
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
        servers.refresh(view().topology().servers());
        hasStates.set(true);
    }

    /**
     * Writes the cluster's capacity metrics into a history row, unless no master responds. Without active viewers, the
     * masters are queried at most once a minute, since their response lists every volume.
     */
    public void measure(double[] row) {
        ClusterStatus cached = last;
        ClusterStatus now = cached != null && isFresh(refreshedNanos, cacheTtl(latency, IDLE_MIN_TTL, IDLE_TTL_FACTOR))
                ? cached
                : view();
        if (now.failure().isPresent()) return;
        row[ChartMetric.STORED_BYTES.ordinal()] = bytesByServer(now.topology()).values().stream()
                .mapToLong(Long::longValue)
                .sum();
        if (!hasStates.get() || !isFresh(statesNanos.get(), STATES_TTL)) refreshServers();
        servers.space().ifPresent(disks -> row[ChartMetric.FREE_BYTES.ordinal()] = disks.free());
    }

    /** Returns the size of a collection in bytes, excluding replicas. */
    public OptionalLong bytes(String collection) {
        return view().leader().isEmpty()
                ? OptionalLong.empty()
                : OptionalLong.of(CollectionTotals.of(sizes, collection).liveBytes());
    }
}
