package dev.kelpfs.client;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.rpc.KelpPeerHeader;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.wire.master.KeepConnectedRequest;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The locations of all volumes in a cluster, for servers that handle lookups themselves. A stream from the leader keeps
 * the locations up to date, and they are retained while no master is reachable. A missing volume may simply be new, so
 * query the masters before reporting that it does not exist. Thread-safe.
 *
 * <p>Source: docs/protocol/master.md, Watching volume locations, Client location cache.
 */
public final class ClusterVolumeMap implements AutoCloseable {
    private final VolumeLocationMap map = new VolumeLocationMap(KelpClient.MAX_FOLLOWED_VOLUMES);
    private final MasterFollower follower;
    private final MasterClient masters;

    /**
     * The result of a master lookup. Volumes that do not exist appear in neither map.
     *
     * @param found the servers that hold each volume; the lists are never empty
     * @param unavailable an error message for each volume that exists but is currently unreachable
     */
    public record LookupResult(Map<VolumeId, List<Location>> found, Map<VolumeId, String> unavailable) {
        public LookupResult {
            found = Map.copyOf(found);
            unavailable = Map.copyOf(unavailable);
        }
    }

    /**
     * The identity under which a subscriber registers with the masters.
     *
     * @param kind the client type
     * @param group the filer group, or empty if none
     * @param address {@code host:port}, optionally with the gRPC port
     * @param store the signature of a filer's metadata store, or 0 if none
     */
    public record Member(String kind, String group, String address, int store) {}

    private ClusterVolumeMap(ClientOptions options, Member self, RpcChannels channels) {
        KeepConnectedRequest hello = KeepConnectedRequest.newBuilder()
                .setClientType(self.kind)
                .setFilerGroup(self.group)
                .setClientAddress(self.address)
                .build();
        this.follower = new MasterFollower(
                options.masters(), channels, map, hello, KelpPeerHeader.announcer(self.store), options.ticker());
        this.masters = new MasterClient(options, channels, follower, Optional.empty());
    }

    /**
     * Subscribes to volume location updates from the leader. Returns immediately, even if no master is running.
     *
     * @param kind the client type to report; must be a type that masters do not count as a cluster member
     * @param self this process's {@code host:port}
     * @param channels owned by the caller, which must close them after closing this map
     */
    public static ClusterVolumeMap follow(ClientOptions options, String kind, String self, RpcChannels channels) {
        return register(options, new Member(kind, "", self, 0), channels);
    }

    /** Like {@link #follow}, but also registers this process as a cluster member, optionally in a filer group. */
    public static ClusterVolumeMap register(ClientOptions options, Member self, RpcChannels channels) {
        ClusterVolumeMap created = new ClusterVolumeMap(options, self, channels);
        created.follower.start();
        return created;
    }

    /** Returns the known servers of a volume without blocking. */
    public List<Location> cachedLocations(VolumeId volume) {
        return map.find(volume);
    }

    /**
     * Looks up volumes on the masters, blocking for the response.
     *
     * @throws KelpException if no master responded within the configured {@code retryTimeout}
     */
    public LookupResult lookUp(Collection<VolumeId> volumes) throws KelpException {
        MasterClient.VolumeLookup lookup = masters.locateAll(volumes);
        return new LookupResult(lookup.found(), lookup.unavailable());
    }

    /**
     * Returns whether the initial snapshot of all volume locations has been received from a leader. Remains true while
     * no master is reachable.
     */
    public boolean isComplete() {
        return follower.isComplete();
    }

    /** Returns the master that this map is currently subscribed to. */
    public Optional<ServerAddress> leader() {
        return follower.leader();
    }

    /** Returns the number of known volumes, including erasure-coded ones. */
    public int volumes() {
        return map.size();
    }

    @Override
    public void close() {
        follower.close();
        masters.close();
    }
}
