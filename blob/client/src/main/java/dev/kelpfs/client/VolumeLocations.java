package dev.kelpfs.client;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.kelpfs.client.MasterClient.VolumeLookup;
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
    private static final Duration LIFE = Duration.ofMinutes(10);
    private static final int MAX_CACHED = 10_000;

    /** Queries the masters. */
    @FunctionalInterface
    interface LookUp {
        VolumeLookup ask(VolumeId volume, TimeLimit time) throws KelpException;
    }

    /** Serializes the lookups of one volume. */
    private static final class Turn {
        private final ReentrantLock lock = new ReentrantLock();
        /** The latest result. Written only by the lock holder. */
        private volatile @Nullable VolumeLookup answer;
    }

    private final VolumeLocationMap locationMap;
    private final LookUp lookUp;
    private final Cache<VolumeId, List<Location>> lookedUp;
    private final Cache<VolumeId, Turn> asking;
    private final RandomGenerator random;
    private final String dataCenter;

    VolumeLocations(ClientOptions options, VolumeLocationMap locationMap, LookUp lookUp, RandomGenerator random) {
        this.locationMap = locationMap;
        this.lookUp = lookUp;
        this.random = random;
        this.dataCenter = options.habits().dataCenter();
        this.lookedUp = Caffeine.newBuilder()
                .maximumSize(MAX_CACHED)
                .expireAfterWrite(LIFE)
                .ticker(options.ticker()::nanos)
                .executor(Runnable::run)
                .build();
        this.asking = Caffeine.newBuilder().weakValues().executor(Runnable::run).build();
    }

    /**
     * Returns a volume's servers in preferred order, or an empty list if the volume does not exist.
     *
     * @throws KelpException if the locations are unknown and the lookup times out, or none of the servers is reachable
     */
    List<Location> find(VolumeId volume, TimeLimit time) throws KelpException {
        List<Location> servers = remembered(volume);
        return inReadOrder(servers.isEmpty() ? ask(volume, time) : servers);
    }

    /** Queries the masters, bypassing cached locations that turned out to be stale. */
    List<Location> refresh(VolumeId volume, TimeLimit time) throws KelpException {
        return inReadOrder(ask(volume, time));
    }

    /**
     * Like {@link #refresh}, but for callers that can fall back to the locations they already have.
     *
     * @return empty if no master responded in time
     * @throws KelpException if a master reports that none of the servers is reachable
     */
    Optional<List<Location>> refreshIfAnswered(VolumeId volume, TimeLimit time) throws KelpException {
        VolumeLookup answer;
        try {
            answer = askMasters(volume, time);
        } catch (KelpException unanswered) {
            return Optional.empty();
        }
        return Optional.of(inReadOrder(reachable(volume, answer)));
    }

    private List<Location> remembered(VolumeId volume) {
        List<Location> followed = locationMap.find(volume);
        if (!followed.isEmpty()) return followed;
        List<Location> known = lookedUp.getIfPresent(volume);
        return known == null ? List.of() : known;
    }

    private List<Location> ask(VolumeId volume, TimeLimit time) throws KelpException {
        return reachable(volume, askMasters(volume, time));
    }

    private VolumeLookup askMasters(VolumeId volume, TimeLimit time) throws KelpException {
        Turn turn = asking.get(volume, same -> new Turn());
        VolumeLookup before = turn.answer;
        await(turn, volume, time);
        try {
            VolumeLookup answer = turn.answer;
            // Otherwise another thread has completed a lookup in the meantime.
            if (answer == null || answer == before) {
                List<Location> followed = locationMap.find(volume);
                answer = lookUp.ask(volume, time);
                turn.answer = answer;
                locationMap.forget(volume, followed);
                lookedUp.put(volume, servers(volume, answer));
            }
            return answer;
        } finally {
            turn.lock.unlock();
        }
    }

    private static List<Location> reachable(VolumeId volume, VolumeLookup answer) throws KelpException {
        String away = answer.away().get(volume);
        if (away != null) throw KelpException.unavailable("lookup of volume " + volume + ": " + away);
        return servers(volume, answer);
    }

    private static List<Location> servers(VolumeId volume, VolumeLookup answer) {
        return answer.found().getOrDefault(volume, List.of());
    }

    /**
     * Acquires the lookup lock within the caller's time limit, which may be shorter than that of the thread holding it.
     */
    private static void await(Turn turn, VolumeId volume, TimeLimit time) throws KelpException {
        try {
            if (turn.lock.tryLock(time.left().toMillis(), TimeUnit.MILLISECONDS)) return;
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new KelpException("lookup of " + volume + " was interrupted", interrupted);
        }
        throw KelpException.unavailable("lookup of " + volume + " timed out; check that a master is running and reachable");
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
