package dev.kelpfs.master.topology;

import dev.kelpfs.core.DiskType;
import dev.kelpfs.wire.kelp.RegisteredShards;
import dev.kelpfs.wire.master.VolumeEcShardInformationMessage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * One server's EC shards, by volume and physical disk. Entries without shards are removed. Guarded by the topology
 * lock.
 */
final class EcShards {
    private final NavigableMap<Long, VolumeEcShardInformationMessage> byVolumeAndDisk = new TreeMap<>();

    /** Replaces all shards. */
    void set(Iterable<VolumeEcShardInformationMessage> all) {
        byVolumeAndDisk.clear();
        all.forEach(info -> byVolumeAndDisk.put(key(info), info));
    }

    /** Replaces all shards with those from the registry, which records neither sizes nor disks. */
    void setRegistered(Collection<RegisteredShards> registered) {
        set(registered.stream()
                .map(shards -> VolumeEcShardInformationMessage.newBuilder()
                        .setId(shards.getVolumeId())
                        .setCollection(shards.getCollection())
                        .setEcIndexBits(shards.getShardBits())
                        .setDiskType(shards.getDiskType())
                        .build())
                .toList());
    }

    /** Returns the registry entries that correspond to these shards, keyed by volume id. */
    SortedMap<Integer, RegisteredShards> registration(String nodeId) {
        SortedMap<Integer, RegisteredShards> volumes = new TreeMap<>(Integer::compareUnsigned);
        for (VolumeEcShardInformationMessage info : byVolumeAndDisk.values()) {
            RegisteredShards shards = RegisteredShards.newBuilder()
                    .setNodeId(nodeId)
                    .setVolumeId(info.getId())
                    .setCollection(info.getCollection())
                    .setShardBits(info.getEcIndexBits())
                    .setDiskType(info.getDiskType())
                    .build();
            volumes.merge(
                    info.getId(),
                    shards,
                    (first, more) -> first.toBuilder()
                            .setShardBits(first.getShardBits() | more.getShardBits())
                            .build());
        }
        return volumes;
    }

    void add(VolumeEcShardInformationMessage added) {
        byVolumeAndDisk.merge(
                key(added),
                added,
                (old, now) -> now.toBuilder()
                        .setEcIndexBits(old.getEcIndexBits() | now.getEcIndexBits())
                        .build());
    }

    void remove(VolumeEcShardInformationMessage removed) {
        byVolumeAndDisk.computeIfPresent(key(removed), (_, old) -> {
            int remaining = old.getEcIndexBits() & ~removed.getEcIndexBits();
            return remaining == 0
                    ? null
                    : old.toBuilder().setEcIndexBits(remaining).build();
        });
    }

    long count(DiskType type) {
        return of(type).stream()
                .mapToLong(info -> Integer.bitCount(info.getEcIndexBits()))
                .sum();
    }

    List<VolumeEcShardInformationMessage> of(DiskType type) {
        List<VolumeEcShardInformationMessage> found = new ArrayList<>();
        for (VolumeEcShardInformationMessage info : byVolumeAndDisk.values()) {
            if (new DiskType(info.getDiskType()).equals(type)) found.add(info);
        }
        return found;
    }

    List<VolumeEcShardInformationMessage> all() {
        return List.copyOf(byVolumeAndDisk.values());
    }

    /** Returns when each volume was encoded, as far as that is known. */
    Map<Integer, Long> generations() {
        Map<Integer, Long> runs = new HashMap<>();
        byVolumeAndDisk.values().forEach(info -> runs.merge(info.getId(), info.getEncodeTsNs(), Math::max));
        return runs;
    }

    Set<Integer> volumeIds() {
        Set<Integer> ids = new TreeSet<>(Integer::compareUnsigned);
        byVolumeAndDisk.values().forEach(info -> ids.add(info.getId()));
        return ids;
    }

    void removeCollection(String collection) {
        byVolumeAndDisk.values().removeIf(info -> info.getCollection().equals(collection));
    }

    /** Returns a bit mask of the volume's shards on this server, across all disks. */
    int bits(int volumeId) {
        long first = (long) volumeId << Integer.SIZE;
        int bits = 0;
        for (VolumeEcShardInformationMessage info :
                byVolumeAndDisk.subMap(first, true, first | 0xffff_ffffL, true).values()) {
            bits |= info.getEcIndexBits();
        }
        return bits;
    }

    /** Returns the volume's collection, if this server holds any of its shards. */
    Optional<String> collection(int volumeId) {
        long first = (long) volumeId << Integer.SIZE;
        return byVolumeAndDisk.subMap(first, true, first | 0xffff_ffffL, true).values().stream()
                .map(VolumeEcShardInformationMessage::getCollection)
                .findFirst();
    }

    /** Returns when the volume's shards on this server were encoded, or 0 if unknown. */
    long encodeEpochNanos(int volumeId) {
        long first = (long) volumeId << Integer.SIZE;
        return byVolumeAndDisk.subMap(first, true, first | 0xffff_ffffL, true).values().stream()
                .mapToLong(VolumeEcShardInformationMessage::getEncodeTsNs)
                .max()
                .orElse(0);
    }

    /** Returns the servers that hold each of a volume's shards, by shard id, omitting those of earlier encodings. */
    static Map<Integer, List<NodeLocation>> locations(Iterable<Node> nodes, int volumeId) {
        SortedMap<Integer, List<NodeLocation>> locations = new TreeMap<>();
        long newest = 0;
        for (Node node : nodes) newest = Math.max(newest, node.ecShards.encodeEpochNanos(volumeId));
        for (Node node : nodes) {
            long run = node.ecShards.encodeEpochNanos(volumeId);
            if (run != 0 && run != newest) continue;
            for (int remaining = node.ecShards.bits(volumeId); remaining != 0; remaining &= remaining - 1) {
                locations
                        .computeIfAbsent(Integer.numberOfTrailingZeros(remaining), _ -> new ArrayList<>())
                        .add(node.location);
            }
        }
        return locations;
    }

    private static long key(VolumeEcShardInformationMessage info) {
        return (long) info.getId() << 32 | Integer.toUnsignedLong(info.getDiskId());
    }
}
