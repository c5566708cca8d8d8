package dev.kelpfs.repair.cluster;

import dev.kelpfs.core.CollectionName;
import dev.kelpfs.core.DiskType;
import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ttl;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.wire.master.DataCenterInfo;
import dev.kelpfs.wire.master.DataNodeInfo;
import dev.kelpfs.wire.master.DiskInfo;
import dev.kelpfs.wire.master.RackInfo;
import dev.kelpfs.wire.master.TopologyInfo;
import dev.kelpfs.wire.master.VolumeInformationMessage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** A snapshot of all connected volume servers and their volumes. Immutable. */
public record ClusterView(List<StorageServer> servers, List<ReplicatedVolume> volumes) {
    public ClusterView {
        servers = List.copyOf(servers);
        volumes = List.copyOf(volumes);
    }

    private record Found(VolumeInformationMessage info, VolumeReplica replica) {}

    /**
     * Builds a view from a master's topology.
     *
     * @param erasureCoded volumes that are readable from their shards. They are omitted, because any leftover regular
     *     replica is stale and must not be copied
     * @throws IllegalArgumentException if a server address is invalid
     */
    public static ClusterView of(TopologyInfo topology, Set<VolumeId> erasureCoded) {
        List<StorageServer> servers = new ArrayList<>();
        Map<Long, List<Found>> volumes = new TreeMap<>();
        for (DataCenterInfo center : topology.getDataCenterInfosList()) {
            for (RackInfo rack : center.getRackInfosList()) {
                for (DataNodeInfo node : rack.getDataNodeInfosList()) {
                    StorageServer server = server(center.getId(), rack.getId(), node);
                    servers.add(server);
                    node.getDiskInfosMap()
                            .forEach((type, disk) -> disk.getVolumeInfosList()
                                    .forEach(info -> volumes.computeIfAbsent(
                                                    Integer.toUnsignedLong(info.getId()), _ -> new ArrayList<>())
                                            .add(new Found(info, replica(server, new DiskType(type), info)))));
                }
            }
        }
        erasureCoded.forEach(volume -> volumes.remove(volume.value()));
        return new ClusterView(
                servers, volumes.values().stream().map(ClusterView::volume).toList());
    }

    /** Returns a volume, or empty if no connected server has it. */
    public Optional<ReplicatedVolume> volume(VolumeId id) {
        return volumes.stream().filter(volume -> volume.id().equals(id)).findFirst();
    }

    /** Returns a view with the same volumes, in which the given servers are excluded as copy targets. */
    public ClusterView withoutTargets(Set<ServerAddress> excluded) {
        return new ClusterView(
                servers.stream()
                        .filter(server -> !excluded.contains(server.address()))
                        .toList(),
                volumes);
    }

    private static StorageServer server(String dataCenter, String rack, DataNodeInfo node) {
        Map<DiskType, StorageServer.Slots> slots = new HashMap<>();
        for (Map.Entry<String, DiskInfo> disk : node.getDiskInfosMap().entrySet()) {
            long used = disk.getValue().getMaxVolumeCount() - disk.getValue().getFreeVolumeCount();
            slots.put(
                    new DiskType(disk.getKey()),
                    new StorageServer.Slots(
                            disk.getValue().getMaxVolumeCount(),
                            Math.max(used, disk.getValue().getVolumeCount())));
        }
        return new StorageServer(node.getId(), StorageServer.address(node), dataCenter, rack, slots);
    }

    private static VolumeReplica replica(StorageServer server, DiskType type, VolumeInformationMessage info) {
        return new VolumeReplica(
                server,
                type,
                info.getSize(),
                info.getFileCount(),
                info.getDeleteCount(),
                info.getReadOnly(),
                info.getCompactRevision(),
                info.getModifiedAtSecond(),
                !info.getRemoteStorageName().isEmpty());
    }

    private static ReplicatedVolume volume(List<Found> replicas) {
        VolumeInformationMessage first = replicas.getFirst().info;
        return new ReplicatedVolume(
                new VolumeId(first.getId()),
                new CollectionName(first.getCollection()),
                ReplicaPlacement.fromByte((byte) first.getReplicaPlacement()),
                Ttl.fromWire(first.getTtl()),
                replicas.stream().map(Found::replica).toList(),
                conflict(replicas));
    }

    private static String conflict(List<Found> replicas) {
        List<String> kinds = replicas.stream()
                .map(found -> "collection \"" + found.info.getCollection() + "\", replication "
                        + ReplicaPlacement.fromByte((byte) found.info.getReplicaPlacement()) + ", ttl \""
                        + Ttl.fromWire(found.info.getTtl()) + "\"")
                .toList();
        if (kinds.stream().distinct().count() == 1) return "";
        Map<String, String> serversByKind = new TreeMap<>();
        for (int i = 0; i < kinds.size(); i++)
            serversByKind.merge(kinds.get(i), replicas.get(i).replica.server().id(), (a, b) -> a + ", " + b);
        return serversByKind.entrySet().stream()
                .map(kind -> kind.getKey() + " on " + kind.getValue())
                .collect(Collectors.joining("; "));
    }
}
