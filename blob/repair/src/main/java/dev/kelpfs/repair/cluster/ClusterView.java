package dev.kelpfs.repair.cluster;

import dev.kelpfs.core.DiskType;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.wire.master.DataCenterInfo;
import dev.kelpfs.wire.master.DataNodeInfo;
import dev.kelpfs.wire.master.RackInfo;
import dev.kelpfs.wire.master.TopologyInfo;
import dev.kelpfs.wire.master.VolumeInformationMessage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A snapshot of all connected volume servers, their volumes and their shards. It is the one model of the topology that
 * repair, the admin API, the shell and the console work on. Immutable.
 */
public final class ClusterView {
    /** A cluster without servers. */
    public static final ClusterView EMPTY = new ClusterView(List.of(), List.of());

    private final List<StorageServer> servers;
    private final Map<VolumeId, ReplicatedVolume> plain = new LinkedHashMap<>();
    private final Map<VolumeId, VolumeShards> ecVolumes;
    private final List<DiskShards> diskShards;
    private final List<ReplicatedVolume> volumes;
    private final Map<VolumeId, ShardUsage> usage;

    /** Creates a view without erasure-coded volumes. */
    public ClusterView(List<StorageServer> servers, List<ReplicatedVolume> volumes) {
        this(servers, volumes, Map.of());
    }

    /** Creates a view without shard sizes. */
    public ClusterView(
            List<StorageServer> servers, Collection<ReplicatedVolume> plain, Map<VolumeId, VolumeShards> ecVolumes) {
        this(servers, plain, ecVolumes, List.of(), Map.of());
    }

    private ClusterView(
            List<StorageServer> servers,
            Collection<ReplicatedVolume> plain,
            Map<VolumeId, VolumeShards> ecVolumes,
            List<DiskShards> diskShards,
            Map<VolumeId, ShardUsage> usage) {
        this.usage = Map.copyOf(usage);
        this.servers = List.copyOf(servers);
        plain.forEach(volume -> this.plain.put(volume.id(), volume));
        this.ecVolumes = Collections.unmodifiableMap(new TreeMap<>(ecVolumes));
        this.diskShards = List.copyOf(diskShards);
        this.volumes = plain.stream()
                .filter(volume -> !isReadableFromShards(volume.id()))
                .toList();
    }

    /**
     * Builds a view from a master's topology. Volumes are ordered by id.
     *
     * @throws IllegalArgumentException if a server address is invalid
     */
    public static ClusterView of(TopologyInfo topology, ShardRatios ratios) {
        List<StorageServer> servers = new ArrayList<>();
        Map<VolumeId, List<VolumeReplica>> replicas = new TreeMap<>();
        List<DiskShards> shards = new ArrayList<>();
        for (DataCenterInfo center : topology.getDataCenterInfosList()) {
            for (RackInfo rack : center.getRackInfosList()) {
                for (DataNodeInfo node : rack.getDataNodeInfosList()) {
                    StorageServer server = StorageServer.of(center.getId(), rack.getId(), node);
                    servers.add(server);
                    node.getDiskInfosMap().forEach((type, disk) -> {
                        for (VolumeInformationMessage info : disk.getVolumeInfosList()) {
                            VolumeReplica replica = new VolumeReplica(server, new DiskType(type), info);
                            replicas.computeIfAbsent(replica.volume(), _ -> new ArrayList<>())
                                    .add(replica);
                        }
                        disk.getEcShardInfosList().forEach(info -> shards.add(new DiskShards(server, info)));
                    });
                }
            }
        }
        Map<VolumeId, VolumeShards> ecVolumes = new TreeMap<>();
        shards.stream()
                .collect(Collectors.groupingBy(DiskShards::volume))
                .forEach((id, found) -> ecVolumes.put(id, VolumeShards.of(id, found)));
        ratios.of(ecVolumes.values().stream()
                        .map(volume -> new ShardRatios.Run(
                                volume.id(),
                                volume.encodeEpochNanos(),
                                volume.shards().keySet()))
                        .toList())
                .forEach((id, ratio) -> ecVolumes.computeIfPresent(id, (_, volume) -> volume.withRatio(ratio)));
        return new ClusterView(
                servers, replicas.values().stream().map(ReplicatedVolume::of).toList(), ecVolumes, shards, Map.of());
    }

    public List<StorageServer> servers() {
        return servers;
    }

    /**
     * Returns the regular volumes that may be copied and repaired. It omits those that are readable from shards,
     * because their leftover replicas are stale.
     */
    public List<ReplicatedVolume> volumes() {
        return volumes;
    }

    /** Returns one of {@link #volumes}, or empty if no connected server has it. */
    public Optional<ReplicatedVolume> volume(VolumeId id) {
        return Optional.ofNullable(plain.get(id)).filter(_ -> !isReadableFromShards(id));
    }

    /** Returns all regular volumes by id, including those that also have shards. */
    public Map<VolumeId, ReplicatedVolume> plain() {
        return Collections.unmodifiableMap(plain);
    }

    /** Returns the regular replicas of a volume, even if it also has shards. */
    public List<VolumeReplica> replicas(VolumeId id) {
        ReplicatedVolume volume = plain.get(id);
        return volume == null ? List.of() : volume.replicas();
    }

    /** Returns all regular replicas. */
    public Stream<VolumeReplica> replicas() {
        return plain.values().stream().flatMap(volume -> volume.replicas().stream());
    }

    /** Returns the erasure-coded volumes, ordered by id. */
    public Map<VolumeId, VolumeShards> ecVolumes() {
        return ecVolumes;
    }

    /** Returns all shards, with one element per volume and disk. */
    public List<DiskShards> diskShards() {
        return diskShards;
    }

    private boolean isReadableFromShards(VolumeId id) {
        VolumeShards shards = ecVolumes.get(id);
        return shards != null && shards.isReadable();
    }

    /**
     * Returns whether a volume was encoded after the last modification of every regular replica, making those replicas
     * stale.
     */
    public boolean areShardsNewer(VolumeId id) {
        VolumeShards volume = ecVolumes.get(id);
        return volume != null
                && replicas(id).stream()
                        .allMatch(replica ->
                                TimeUnit.SECONDS.toNanos(replica.modifiedEpochSeconds()) < volume.encodeEpochNanos());
    }

    /** Returns a view with the same volumes, in which the given servers are excluded as copy targets. */
    public ClusterView withoutTargets(Set<ServerAddress> excluded) {
        return new ClusterView(
                servers.stream()
                        .filter(server -> !excluded.contains(server.address()))
                        .toList(),
                plain.values(),
                ecVolumes,
                diskShards,
                usage);
    }

    /** Returns a view that also knows what the given erasure-coded volumes hold. */
    public ClusterView withUsage(Map<VolumeId, ShardUsage> known) {
        return new ClusterView(servers, plain.values(), ecVolumes, diskShards, known);
    }

    /** Returns what an erasure-coded volume holds, or empty if that was not requested or no server reported it. */
    public Optional<ShardUsage> usage(VolumeId id) {
        return Optional.ofNullable(usage.get(id));
    }
}
