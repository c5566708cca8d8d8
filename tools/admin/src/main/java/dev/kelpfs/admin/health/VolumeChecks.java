package dev.kelpfs.admin.health;

import dev.kelpfs.admin.health.Problem.Check;
import dev.kelpfs.core.DiskType;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.repair.cluster.ClusterView;
import dev.kelpfs.repair.cluster.ReplicatedVolume;
import dev.kelpfs.repair.cluster.StorageServer;
import dev.kelpfs.repair.cluster.VolumeShards;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the problems that the topology shows. Has no side effects. */
public final class VolumeChecks {
    private static final int MAX_LISTED = 10;

    private VolumeChecks() {}

    /**
     * Returns the problems with capacity and redundancy.
     *
     * @param cluster all servers, and at least the unhealthy volumes
     */
    static List<Problem> problems(ClusterView cluster, boolean hasFilers) {
        List<Problem> problems = new ArrayList<>();
        Map<DiskType, Long> slots = new TreeMap<>();
        cluster.servers()
                .forEach(server -> server.slots().forEach((type, each) -> slots.merge(type, each.max(), Long::sum)));
        if (slots.isEmpty()) problems.add(Check.CAPACITY.critical("no disks found: no volume servers are connected"));
        slots.forEach((type, max) -> {
            if (max == 0)
                problems.add(Check.CAPACITY.warning(
                        "disks of type " + type.readable() + " have no volume slots (the maximum is 0); see -max"));
            else if (cluster.servers().stream()
                    .allMatch(server -> server.slots(type).free() == 0))
                problems.add(Check.CAPACITY.warning("all " + max + " volume slots on disks of type " + type.readable()
                        + " are in use, so new buckets and collections cannot store data; raise -max, or add a disk"));
        });
        if (hasFilers && slots.getOrDefault(DiskType.HDD, 0L) == 0)
            problems.add(Check.CAPACITY.warning("no volume slots on hdd disks, which filers need for their logs"));

        String repair = "; check cluster.repairs for the state of automatic repair";
        list(cluster.volumes().stream()
                        .filter(volume -> volume.missingReplicas() > 0
                                && volume.replicas().size() == 1)
                        .map(ReplicatedVolume::id))
                .ifPresent(ids -> problems.add(Check.REPLICATION.critical(
                        "only one replica is left of " + ids + ", so a disk failure would cause data loss" + repair)));
        list(cluster.volumes().stream()
                        .filter(volume -> volume.missingReplicas() > 0
                                && volume.replicas().size() > 1)
                        .map(ReplicatedVolume::id))
                .ifPresent(ids -> problems.add(Check.REPLICATION.warning("replicas are missing for " + ids + repair)));
        // A volume that is being encoded or decoded is served by its regular replicas.
        shards(
                        cluster,
                        volume -> !volume.isReadable()
                                && cluster.replicas(volume.id()).isEmpty())
                .ifPresent(ids -> problems.add(Check.ERASURE_CODING.critical(
                        "too few shards are left to read " + ids + "; start the servers that hold the others")));
        shards(cluster, volume -> volume.isReadable() && volume.missing() != 0)
                .ifPresent(ids -> problems.add(Check.ERASURE_CODING.warning("shards are missing for " + ids + repair)));
        shards(cluster, volume -> !volume.outdated().isEmpty())
                .ifPresent(ids -> problems.add(
                        Check.ERASURE_CODING.warning("shards of different encodings exist for " + ids + repair)));
        sharedIds(cluster).forEach((id, text) -> {
            // Conflicts between regular replicas are reported separately.
            if (cluster.ecVolumes().containsKey(id)) problems.add(conflict(text));
        });
        return problems;
    }

    /** Returns the conflicts between regular replicas, for masters that do not report them. */
    static Stream<Problem> conflicts(ClusterView cluster) {
        return cluster.plain().values().stream()
                .filter(volume -> !volume.conflict().isEmpty())
                .map(volume -> conflict("volume " + volume.id() + " has " + volume.conflict()));
    }

    static Problem conflict(String description) {
        return Check.VOLUME_IDS.critical(description
                + ": the volume is read-only; if both hold files that you need, give one a new id"
                + " (docs/recovery.md), otherwise keep the correct replica and delete the other (volume.delete"
                + " -keepFiles=false -node=<server> -volumeId=<id>)");
    }

    /** Describes each volume id that more than one collection uses, whether for replicas or for shards. */
    public static Map<VolumeId, String> sharedIds(ClusterView cluster) {
        record Use(VolumeId id, String collection, StorageServer server) {}
        Map<VolumeId, Map<String, String>> servers = new TreeMap<>();
        Stream.concat(
                        cluster.replicas()
                                .map(replica ->
                                        new Use(replica.volume(), replica.info().getCollection(), replica.server())),
                        cluster.diskShards().stream()
                                .map(shards ->
                                        new Use(shards.volume(), shards.info().getCollection(), shards.server())))
                .forEach(use -> servers.computeIfAbsent(use.id, _ -> new TreeMap<>())
                        .putIfAbsent(use.collection, use.server.id()));
        Map<VolumeId, String> shared = new TreeMap<>();
        servers.forEach((id, byCollection) -> {
            if (byCollection.size() == 1) return;
            shared.put(
                    id,
                    "volume id " + id + " is used by " + byCollection.size() + " collections: "
                            + byCollection.keySet().stream()
                                    .map(name -> "\"" + name + "\"")
                                    .collect(Collectors.joining(", "))
                            + " (on " + String.join(", ", byCollection.values()) + ")");
        });
        return shared;
    }

    private static Optional<String> shards(ClusterView cluster, Predicate<VolumeShards> test) {
        return list(cluster.ecVolumes().values().stream().filter(test).map(VolumeShards::id));
    }

    /** Names the volumes, such as "volumes 3, 7"; empty if there are none. */
    static Optional<String> list(Stream<VolumeId> volumes) {
        List<String> ids = volumes.map(VolumeId::toString).toList();
        if (ids.isEmpty()) return Optional.empty();
        int listed = Math.min(ids.size(), MAX_LISTED);
        return Optional.of((ids.size() == 1 ? "volume " : "volumes ")
                + String.join(", ", ids.subList(0, listed))
                + (listed < ids.size() ? " and " + (ids.size() - listed) + " more" : ""));
    }
}
