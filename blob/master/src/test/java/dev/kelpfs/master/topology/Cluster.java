package dev.kelpfs.master.topology;

import dev.kelpfs.core.CollectionName;
import dev.kelpfs.core.DiskType;
import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.core.Ttl;
import dev.kelpfs.wire.kelp.ChangeRegistry;
import dev.kelpfs.wire.kelp.RegisteredReplica;
import dev.kelpfs.wire.kelp.RegisteredShards;
import dev.kelpfs.wire.master.Heartbeat;
import dev.kelpfs.wire.master.OfDiskType;
import dev.kelpfs.wire.master.VolumeInformationMessage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A topology with a manual clock and a registry that is updated only by {@link #register}. */
final class Cluster implements LiveTopology.Listener {
    static final long LIMIT = 1000 << 20;

    long nanos = 1;
    long epochSeconds = 1_800_000_000;
    final List<LocationChange> changes = new ArrayList<>();
    final Set<String> nodesToCompare = new LinkedHashSet<>();
    final List<String> closed = new ArrayList<>();
    final LiveTopology topology = new LiveTopology(new TopologySettings(LIMIT, 0.9, false), () -> nanos, this);
    private final Map<String, Registration> registry = new HashMap<>();

    HeartbeatSession stream(String name) {
        return new HeartbeatSession(reason -> closed.add(name + ": " + reason));
    }

    void advanceClock(Duration time) {
        nanos += time.toNanos();
        epochSeconds += time.toSeconds();
    }

    /** Commits all differences to the registry. */
    void register() {
        for (String id : List.copyOf(nodesToCompare)) {
            Registration known = registry.computeIfAbsent(id, Cluster::unknown);
            Map<Integer, RegisteredReplica> replicas = known.replicas();
            ChangeRegistry.Builder change = ChangeRegistry.newBuilder();
            topology.compareWithRegistry(id, known, epochSeconds, change);
            change.getMissingList().forEach(volume -> known.missing().put(volume.getVolumeId(), volume));
            known.missing().values().removeIf(volume -> volume.getSinceEpochSeconds() == 0);
            change.getReplicasList().forEach(replica -> replicas.put(replica.getVolumeId(), replica));
            change.getRemovedReplicasList().forEach(gone -> replicas.remove(gone.getVolumeId()));
            change.getShardsList().forEach(shards -> known.shards().put(shards.getVolumeId(), shards));
            known.shards().values().removeIf(shards -> shards.getShardBits() == 0);
            topology.compareWithRegistry(id, known, epochSeconds, ChangeRegistry.newBuilder());
        }
        nodesToCompare.clear();
    }

    Set<Integer> registered(String nodeId) {
        return registry.getOrDefault(nodeId, unknown(nodeId)).replicas().keySet();
    }

    /** Returns the volumes that a server used to have but no longer reports. */
    Set<Integer> missing(String nodeId) {
        return registry.getOrDefault(nodeId, unknown(nodeId)).missing().keySet();
    }

    /** Returns the registered shards of a volume on a server as a bit mask. */
    int registeredShards(String nodeId, int volumeId) {
        return registry.getOrDefault(nodeId, unknown(nodeId))
                .shards()
                .getOrDefault(volumeId, RegisteredShards.getDefaultInstance())
                .getShardBits();
    }

    private static Registration unknown(String nodeId) {
        return new Registration(Optional.empty(), new HashMap<>(), new HashMap<>(), new HashMap<>());
    }

    static Heartbeat.Builder heartbeat(String id, int port, VolumeInformationMessage... volumes) {
        return Heartbeat.newBuilder()
                .setIp("10.0.0.1")
                .setPort(port)
                .setId(id)
                .setDataCenter("dc")
                .setRack("r")
                .addMaxVolumeCounts(OfDiskType.newBuilder().setNumber(10))
                .addLocationUuids("uuid of " + id)
                .addAllVolumes(List.of(volumes))
                .setHasNoVolumes(volumes.length == 0);
    }

    static VolumeInformationMessage volume(int id, String replication, long size) {
        return VolumeInformationMessage.newBuilder()
                .setId(id)
                .setSize(size)
                .setVersion(3)
                .setReplicaPlacement(ReplicaPlacement.parse(replication).toByte())
                .build();
    }

    static LayoutKey key(String replication) {
        return new LayoutKey(CollectionName.DEFAULT, ReplicaPlacement.parse(replication), Ttl.NONE, DiskType.HDD);
    }

    List<String> writable(String replication) {
        return topology.writable(key(replication)).volumes().stream()
                .map(volume -> volume.volume().toString())
                .toList();
    }

    @Override
    public void locationsChanged(LocationChange change) {
        changes.add(change);
    }

    @Override
    public void registryDiffers(String nodeId) {
        nodesToCompare.add(nodeId);
    }

    @Override
    public void serverJoined(String nodeId) {}
}
