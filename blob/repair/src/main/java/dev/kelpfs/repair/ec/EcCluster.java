package dev.kelpfs.repair.ec;

import dev.kelpfs.core.CollectionName;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.ShardRatio;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.repair.cluster.StorageServer;
import dev.kelpfs.wire.master.DataCenterInfo;
import dev.kelpfs.wire.master.DataNodeInfo;
import dev.kelpfs.wire.master.DiskInfo;
import dev.kelpfs.wire.master.RackInfo;
import dev.kelpfs.wire.master.TopologyInfo;
import dev.kelpfs.wire.master.VolumeEcShardInformationMessage;
import dev.kelpfs.wire.master.VolumeInformationMessage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * A snapshot of the cluster for erasure coding. Immutable.
 *
 * @param plain replicas of regular volumes, by id; such a volume may also have shards
 * @param ecVolumes erasure-coded volumes, by id
 */
public record EcCluster(
        List<EcServer> servers, Map<VolumeId, List<PlainReplica>> plain, Map<VolumeId, VolumeShards> ecVolumes) {
    /** A replica of a regular volume. */
    public record PlainReplica(ServerAddress server, VolumeInformationMessage volume) {}

    private record Found(ServerAddress server, VolumeEcShardInformationMessage info) {}

    /** Number of shards that fit in one volume slot. */
    private static final int SHARDS_PER_SLOT = 10;

    /**
     * Builds a snapshot from a master's topology.
     *
     * @throws IllegalArgumentException if a server address is invalid
     */
    public static EcCluster of(TopologyInfo topology, ShardRatios ratios) {
        List<EcServer> servers = new ArrayList<>();
        Map<VolumeId, List<PlainReplica>> plain = new TreeMap<>();
        Map<VolumeId, List<Found>> shardsOf = new TreeMap<>();
        for (DataCenterInfo center : topology.getDataCenterInfosList()) {
            for (RackInfo rack : center.getRackInfosList()) {
                for (DataNodeInfo node : rack.getDataNodeInfosList()) {
                    ServerAddress address = StorageServer.address(node);
                    long shards = 0;
                    long free = 0;
                    for (DiskInfo disk : node.getDiskInfosMap().values()) {
                        long diskShards = disk.getEcShardInfosList().stream()
                                .mapToLong(info -> Integer.bitCount(info.getEcIndexBits()))
                                .sum();
                        long slots = disk.getMaxVolumeCount() - disk.getVolumeCount();
                        free += Math.max(0, slots * SHARDS_PER_SLOT - diskShards);
                        shards += diskShards;
                        for (VolumeInformationMessage volume : disk.getVolumeInfosList()) {
                            plain.computeIfAbsent(new VolumeId(volume.getId()), _ -> new ArrayList<>())
                                    .add(new PlainReplica(address, volume));
                        }
                        for (VolumeEcShardInformationMessage volume : disk.getEcShardInfosList()) {
                            shardsOf.computeIfAbsent(new VolumeId(volume.getId()), _ -> new ArrayList<>())
                                    .add(new Found(address, volume));
                        }
                    }
                    servers.add(new EcServer(address, center.getId(), rack.getId(), shards, free));
                }
            }
        }
        Map<VolumeId, VolumeShards> ecVolumes = new TreeMap<>();
        shardsOf.forEach((id, found) -> ecVolumes.put(id, ecVolumes(id, found)));
        Map<VolumeId, ShardRatio> known = ratios.of(ecVolumes.values().stream()
                .map(volume -> new ShardRatios.Run(
                        volume.id(), volume.encodeEpochNanos(), volume.shards().keySet()))
                .toList());
        known.forEach((id, ratio) -> ecVolumes.computeIfPresent(id, (_, volume) -> volume.withRatio(ratio)));
        return new EcCluster(List.copyOf(servers), plain, ecVolumes);
    }

    /** Returns the volumes that have enough shards to be read. */
    public Set<VolumeId> readable() {
        return ecVolumes.values().stream()
                .filter(VolumeShards::isReadable)
                .map(VolumeShards::id)
                .collect(Collectors.toSet());
    }

    /**
     * Returns whether a volume was encoded after the last modification of every regular replica, making those replicas
     * stale.
     */
    public boolean areShardsNewer(VolumeId id) {
        VolumeShards volume = ecVolumes.get(id);
        return volume != null
                && plain.getOrDefault(id, List.of()).stream()
                        .allMatch(replica ->
                                TimeUnit.SECONDS.toNanos(replica.volume().getModifiedAtSecond())
                                        < volume.encodeEpochNanos());
    }

    private static VolumeShards ecVolumes(VolumeId id, List<Found> found) {
        long newest = found.stream()
                .mapToLong(shards -> shards.info.getEncodeTsNs())
                .max()
                .orElse(0);
        Map<ServerAddress, Integer> shards = new HashMap<>();
        Set<ServerAddress> outdated = new HashSet<>();
        for (Found some : found) {
            // Zero means the server has not reported the timestamp yet or does not support it.
            boolean isCurrent = some.info.getEncodeTsNs() == newest || some.info.getEncodeTsNs() == 0;
            // A server reports a volume once per disk that holds any of its shards.
            if (isCurrent) shards.merge(some.server, some.info.getEcIndexBits(), (one, more) -> one | more);
            else outdated.add(some.server);
        }
        return new VolumeShards(
                id,
                new CollectionName(found.getFirst().info.getCollection()),
                ShardRatio.DEFAULT,
                newest,
                shards,
                outdated);
    }
}
