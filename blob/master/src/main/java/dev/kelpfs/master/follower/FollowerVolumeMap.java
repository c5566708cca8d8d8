package dev.kelpfs.master.follower;

import dev.kelpfs.client.ClientOptions;
import dev.kelpfs.client.ClusterVolumeMap;
import dev.kelpfs.client.KelpException;
import dev.kelpfs.client.Location;
import dev.kelpfs.core.CollectionName;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.master.topology.LocatedVolume;
import dev.kelpfs.master.topology.NodeLocation;
import dev.kelpfs.master.topology.VolumeLocator.Found;
import dev.kelpfs.rpc.RpcChannels;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.function.Function;

/**
 * The locations of all volumes as streamed by the leader, retained during a master outage. The stream carries no
 * collections, so lookups ignore the requested collection. Thread-safe.
 */
public final class FollowerVolumeMap implements AutoCloseable {
    /** The client type reported to the masters, which do not count it as a cluster member. */
    private static final String KIND = "master.follower";

    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(5);
    private static final int MAX_REQUESTS = 1000;

    private final List<ServerAddress> masters;
    private final ClusterVolumeMap map;
    private final Semaphore requests = new Semaphore(MAX_REQUESTS);

    private FollowerVolumeMap(List<ServerAddress> masters, ClusterVolumeMap map) {
        this.masters = masters;
        this.map = map;
    }

    /**
     * Starts following the masters. Returns immediately, even if no master is running.
     *
     * @param masters one is sufficient, but listing all is recommended
     * @param channels owned by the caller, and closed after this object
     */
    public static FollowerVolumeMap follow(
            List<ServerAddress> masters, ServerAddress self, RpcChannels channels, Ticker ticker) {
        ClientOptions defaults = ClientOptions.of(masters);
        ClientOptions options = new ClientOptions(
                masters, TIMEOUT, REQUEST_TIMEOUT, defaults.chunks(), defaults.behavior(), ticker, defaults.tls());
        return new FollowerVolumeMap(
                List.copyOf(masters), ClusterVolumeMap.follow(options, KIND, self.http(), channels));
    }

    /** Looks up a volume in the local map without blocking. */
    public Found find(VolumeId volume) {
        List<Location> servers = map.cachedLocations(volume);
        return servers.isEmpty()
                ? new Found.Unknown("this master.follower does not know volume " + volume)
                : found(servers);
    }

    /** Queries the masters for volumes that are missing from the local map. Blocks for at most a few seconds. */
    public Function<VolumeId, Found> lookUp(Set<VolumeId> volumes) {
        if (!requests.tryAcquire()) {
            Found busy = new Found.Unknown(
                    MAX_REQUESTS + " lookups are already in flight to the masters; try again shortly");
            return volume -> busy;
        }
        try {
            ClusterVolumeMap.LookupResult result = map.lookUp(volumes);
            return volume -> found(result, volume);
        } catch (KelpException e) {
            Found unknown =
                    new Found.Unknown("this master.follower does not know the volume, and the master lookup failed: "
                            + e.getMessage() + "; try again shortly");
            return volume -> unknown;
        } finally {
            requests.release();
        }
    }

    private static Found found(ClusterVolumeMap.LookupResult result, VolumeId volume) {
        List<Location> servers = result.found().getOrDefault(volume, List.of());
        if (!servers.isEmpty()) return found(servers);
        String reason = result.unavailable().get(volume);
        return reason == null ? new Found.NotFound() : new Found.Unavailable(reason);
    }

    private static Found found(List<Location> servers) {
        List<NodeLocation> locations = servers.stream()
                .map(server -> new NodeLocation(
                        server.url(), server.url(), server.publicUrl(), server.grpcPort(), server.dataCenter(), ""))
                .toList();
        return new Found.Available(new LocatedVolume(CollectionName.DEFAULT, locations));
    }

    /** Returns the masters that this process was started with. */
    public List<ServerAddress> masters() {
        return masters;
    }

    /** Returns the master that is currently being followed. */
    public Optional<ServerAddress> leader() {
        return map.leader();
    }

    /** Returns whether the initial full volume map has been received from a leader. */
    public boolean isComplete() {
        return map.isComplete();
    }

    /** Returns the number of volumes in the map. */
    public int count() {
        return map.volumes();
    }

    @Override
    public void close() {
        map.close();
    }
}
