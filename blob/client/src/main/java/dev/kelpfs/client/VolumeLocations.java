package dev.kelpfs.client;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.kelpfs.client.MasterClient.VolumeLookup;
import dev.kelpfs.core.Caches;
import dev.kelpfs.core.VolumeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.ToIntFunction;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Resolves volume locations from the leader's stream if possible, and otherwise by a lookup that is cached for ten
 * minutes. Concurrent lookups of the same volume are coalesced. Known locations are retained during a master outage.
 * Thread-safe.
 */
final class VolumeLocations {
    private static final Duration CACHE_TTL = Duration.ofMinutes(10);
    private static final int MAX_CACHED = 10_000;

    /** Queries the masters. */
    @FunctionalInterface
    interface LookUp {
        VolumeLookup query(VolumeId volume, TimeLimit time) throws KelpException;
    }

    /** Serializes the lookups of one volume. */
    private static final class PendingLookup {
        private final ReentrantLock lock = new ReentrantLock();
        /** The latest result. Written only by the lock holder. */
        private volatile @Nullable VolumeLookup result;
    }

    private final VolumeLocationMap locationMap;
    private final LookUp lookUp;
    private final Cache<VolumeId, List<Location>> lookedUp;
    private final Cache<VolumeId, PendingLookup> pendingLookups;
    private final RandomGenerator random;
    private final String dataCenter;

    VolumeLocations(ClientOptions options, VolumeLocationMap locationMap, LookUp lookUp, RandomGenerator random) {
        this.locationMap = locationMap;
        this.lookUp = lookUp;
        this.random = random;
        this.dataCenter = options.behavior().dataCenter();
        this.lookedUp = Caches.expiring(MAX_CACHED, CACHE_TTL, options.ticker());
        this.pendingLookups =
                Caffeine.newBuilder().weakValues().executor(Runnable::run).build();
    }

    /**
     * Returns a volume's servers in preferred order, or an empty list if the volume does not exist.
     *
     * @throws KelpException if the locations are unknown and the lookup times out, or none of the servers is reachable
     */
    List<Location> find(VolumeId volume, TimeLimit time) throws KelpException {
        List<Location> servers = cached(volume);
        return inReadOrder(servers.isEmpty() ? query(volume, time) : servers);
    }

    /** Like {@link #find}, but returns an empty list instead of querying the masters. */
    List<Location> findCached(VolumeId volume) {
        return inReadOrder(cached(volume));
    }

    /** Queries the masters, bypassing cached locations that turned out to be stale. */
    List<Location> refresh(VolumeId volume, TimeLimit time) throws KelpException {
        return inReadOrder(query(volume, time));
    }

    /**
     * Like {@link #refresh}, but for callers that can fall back to the locations they already have.
     *
     * @return empty if no master responded in time
     * @throws KelpException if a master reports that none of the servers is reachable
     */
    Optional<List<Location>> tryRefresh(VolumeId volume, TimeLimit time) throws KelpException {
        VolumeLookup result;
        try {
            result = queryMasters(volume, time);
        } catch (KelpException e) {
            return Optional.empty();
        }
        return Optional.of(inReadOrder(reachable(volume, result)));
    }

    private List<Location> cached(VolumeId volume) {
        List<Location> followed = locationMap.find(volume);
        if (!followed.isEmpty()) return followed;
        List<Location> known = lookedUp.getIfPresent(volume);
        return known == null ? List.of() : known;
    }

    private List<Location> query(VolumeId volume, TimeLimit time) throws KelpException {
        return reachable(volume, queryMasters(volume, time));
    }

    private VolumeLookup queryMasters(VolumeId volume, TimeLimit time) throws KelpException {
        PendingLookup pending = pendingLookups.get(volume, same -> new PendingLookup());
        VolumeLookup before = pending.result;
        await(pending, volume, time);
        try {
            VolumeLookup result = pending.result;
            // Query the masters only if no other thread completed a lookup while this thread waited for the lock.
            if (result == null || result == before) {
                List<Location> followed = locationMap.find(volume);
                result = lookUp.query(volume, time);
                pending.result = result;
                locationMap.invalidate(volume, followed);
                lookedUp.put(volume, servers(volume, result));
            }
            return result;
        } finally {
            pending.lock.unlock();
        }
    }

    private static List<Location> reachable(VolumeId volume, VolumeLookup result) throws KelpException {
        String unavailable = result.unavailable().get(volume);
        if (unavailable != null) throw KelpException.unavailable("lookup of volume " + volume + ": " + unavailable);
        return servers(volume, result);
    }

    private static List<Location> servers(VolumeId volume, VolumeLookup result) {
        return result.found().getOrDefault(volume, List.of());
    }

    /**
     * Acquires the lookup lock, waiting no longer than the caller's time limit. The lock holder may have a longer
     * limit.
     */
    private static void await(PendingLookup pending, VolumeId volume, TimeLimit time) throws KelpException {
        try {
            if (pending.lock.tryLock(time.remaining().toMillis(), TimeUnit.MILLISECONDS)) return;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new KelpException("lookup of " + volume + " was interrupted", e);
        }
        throw KelpException.unavailable(
                "lookup of " + volume + " timed out; check that a master is running and reachable");
    }

    /** Shuffles the servers to spread the load; those in the client's data center come first. */
    private List<Location> inReadOrder(List<Location> servers) {
        List<Location> order = new ArrayList<>(servers);
        for (int i = order.size() - 1; i > 0; i--) {
            int other = random.nextInt(i + 1);
            Location moved = order.set(i, order.get(other));
            order.set(other, moved);
        }
        ToIntFunction<Location> distance = server -> server.dataCenter().equals(dataCenter) ? 0 : 1;
        if (!dataCenter.isEmpty()) order.sort(Comparator.comparingInt(distance));
        return order;
    }
}
