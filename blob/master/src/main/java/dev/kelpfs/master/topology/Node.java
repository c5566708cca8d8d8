package dev.kelpfs.master.topology;

import dev.kelpfs.core.DiskType;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.SortedVolumeMap;
import dev.kelpfs.wire.kelp.RegisteredNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/** A volume server in the topology. Guarded by the topology lock. */
final class Node {
    /** Number of EC shards that occupy one volume slot. */
    private static final int SHARDS_PER_SLOT = 10;

    final String id;
    NodeLocation location;
    private List<NodeLocation> singletonLocation = List.of();
    String host;
    /** The heartbeat stream bound to this server. */
    HeartbeatSession stream;

    List<String> directoryIds = List.of();
    final NodeDisks disks = new NodeDisks();
    final SortedVolumeMap<Replica> replicas = new SortedVolumeMap<>();
    /** XOR of the hashes of all reported replicas. */
    long digest;

    final EcShards ecShards = new EcShards();
    /**
     * Volumes that exist on disk but are not served because they are corrupt, incomplete or in an unsupported format.
     */
    final SortedSet<Integer> unserved = new TreeSet<>(Integer::compareUnsigned);
    /** Slots reserved for volumes being created. */
    final Map<DiskType, Long> reservedSlots = new HashMap<>();

    long lastHeartbeatNanos;
    /** How certain the leader is that the server is up. */
    NodeLiveness liveness = NodeLiveness.CONFIRMED;
    /** True if this is a Kelp server, which supports {@code kelp_pb}. */
    boolean isKelp;
    /** True if heartbeats have timed out. The server's volumes are not writable until the next heartbeat. */
    boolean silent;
    /** True while the server is late in responding to a ping; see {@link Suspicions}. */
    boolean suspected;
    /** True if an operator put the server into maintenance mode, in which it gets no new volumes. */
    boolean inMaintenance;
    /** Why files must not be assigned to the server's volumes; empty if there is no restriction. */
    String unassignableReason = "";

    Node(String id, NodeLocation location, String host, HeartbeatSession stream) {
        this.id = id;
        this.location = location;
        this.host = host;
        this.stream = stream;
    }

    /** Returns this server's location as a singleton list, shared by all its unreplicated volumes. */
    List<NodeLocation> singletonLocation() {
        if (singletonLocation.isEmpty() || singletonLocation.getFirst() != location)
            singletonLocation = List.of(location);
        return singletonLocation;
    }

    /** Returns the server's disk types in sorted order, including those referenced only by its volumes or shards. */
    Set<DiskType> diskTypes() {
        Set<DiskType> types = new TreeSet<>(disks.types());
        DiskType last = null;
        for (Replica replica : replicas.values()) {
            // Skip the set insertion for repeats, since almost all replicas have the same disk type.
            if (replica.key.diskType() == last) continue;
            last = replica.key.diskType();
            types.add(last);
        }
        ecShards.all().forEach(shards -> types.add(new DiskType(shards.getDiskType())));
        return types;
    }

    long remoteVolumes(DiskType type) {
        long remote = 0;
        for (Replica replica : replicas.values()) {
            if (replica.isRemote() && replica.key.diskType().equals(type)) remote++;
        }
        return remote;
    }

    long freeSlots(DiskType type) {
        long local = 0;
        // Called for every server on every placement, so use a plain loop.
        for (Replica replica : replicas.values()) {
            if (!replica.isRemote() && replica.key.diskType().equals(type)) local++;
        }
        long shards = ecShards.count(type);
        return disks.maxVolumes(type) - local - (shards + SHARDS_PER_SLOT - 1) / SHARDS_PER_SLOT;
    }

    long reserved(DiskType type) {
        return reservedSlots.getOrDefault(type, 0L);
    }

    boolean hasAddress(String expectedHost, int httpPort) {
        ServerAddress address = ServerAddress.parse(location.url(), location.grpcPort());
        return address.host().equals(expectedHost) && address.httpPort() == httpPort;
    }

    /** Returns whether the server has a regular or erasure-coded volume of the collection. */
    boolean holds(String collection) {
        return replicas.values().stream()
                        .anyMatch(replica -> replica.key.collection().text().equals(collection))
                || ecShards.all().stream()
                        .anyMatch(shards -> shards.getCollection().equals(collection));
    }

    /** Returns whether files may be assigned to the server's volumes. */
    boolean isAssignable() {
        return !silent && unassignableReason.isEmpty();
    }

    /** Returns whether creating a volume with this disk type on the server is likely to stall. */
    boolean isSlow(DiskType type) {
        return suspected || disks.areAllStalled(type);
    }

    RegisteredNode registration() {
        return RegisteredNode.newBuilder()
                .setId(id)
                .setAddress(location.url())
                .setGrpcPort(location.grpcPort())
                .setPublicUrl(location.publicUrl())
                .setDataCenter(location.dataCenter())
                .setRack(location.rack())
                .setUp(true)
                .setKelp(isKelp)
                .addAllUnservedVolumes(unserved)
                .addAllDirectoryIds(directoryIds)
                .build();
    }
}
