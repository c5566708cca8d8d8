package dev.kelpfs.shell.fs;

import dev.kelpfs.core.VolumeId;
import dev.kelpfs.repair.cluster.ReplicatedVolume;
import dev.kelpfs.repair.cluster.VolumeReplica;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A plan for draining volumes into other volumes. Tracks the remaining free space in each target as chunks are moved.
 * Not thread-safe.
 */
final class VolumeMerge {
    private final Map<VolumeId, List<ReplicatedVolume>> targets = new HashMap<>();
    private final Map<VolumeId, Long> freeBytes = new HashMap<>();

    private VolumeMerge() {}

    /**
     * Plans to drain underused volumes, smallest first, each into the fullest compatible volume that it fits in.
     *
     * @param volumes candidates from the selected collection
     * @param limitBytes size at which a volume is full
     */
    static VolumeMerge underused(List<ReplicatedVolume> volumes, long limitBytes) {
        VolumeMerge merge = new VolumeMerge();
        List<ReplicatedVolume> fullestFirst = volumes.stream()
                .filter(volume -> volume.isWritable() && hasFiles(volume))
                .sorted(Comparator.comparingLong(VolumeMerge::bytes).reversed())
                .toList();
        fullestFirst.forEach(volume -> merge.freeBytes.put(volume.id(), limitBytes - bytes(volume)));
        Set<VolumeId> filled = new HashSet<>();
        for (ReplicatedVolume source : fullestFirst.reversed()) {
            if (filled.contains(source.id())) continue;
            for (ReplicatedVolume target : fullestFirst) {
                if (target.id().equals(source.id())) break;
                if (!source.hasLayoutOf(target)
                        || merge.targets.containsKey(target.id())
                        || merge.freeBytesIn(target) < bytes(source)) continue;
                merge.targets.put(source.id(), List.of(target));
                merge.freeBytes.merge(target.id(), -bytes(source), Long::sum);
                filled.add(target.id());
                break;
            }
        }
        // Reset the planning reservations; space is reserved again for each chunk as it is moved.
        fullestFirst.forEach(volume -> merge.freeBytes.put(volume.id(), limitBytes - bytes(volume)));
        return merge;
    }

    /** Plans to drain one volume into the given targets, which must be compatible with it. */
    static VolumeMerge exactly(ReplicatedVolume source, List<ReplicatedVolume> targets, long limitBytes) {
        VolumeMerge merge = new VolumeMerge();
        List<ReplicatedVolume> usable = targets.stream()
                .filter(target -> target.isWritable() && source.hasLayoutOf(target))
                .toList();
        usable.forEach(target -> merge.freeBytes.put(target.id(), limitBytes - bytes(target)));
        if (!usable.isEmpty()) merge.targets.put(source.id(), usable);
        return merge;
    }

    /** Returns whether the volume is being drained. */
    boolean drains(VolumeId volume) {
        return targets.containsKey(volume);
    }

    /** Returns the target volume for a chunk and reserves space in it; empty if the chunk stays where it is. */
    Optional<ReplicatedVolume> reserve(VolumeId source, long bytes) {
        Optional<ReplicatedVolume> target = targets.getOrDefault(source, List.of()).stream()
                .filter(volume -> freeBytesIn(volume) >= bytes)
                .findFirst();
        target.ifPresent(volume -> freeBytes.merge(volume.id(), -bytes, Long::sum));
        return target;
    }

    /** Describes the plan, with one line per drained volume. */
    List<String> describe() {
        List<String> lines = new ArrayList<>();
        targets.forEach((source, into) -> lines.add("volume " + source + " => "
                + String.join(
                        ", ",
                        into.stream().map(target -> target.id().toString()).toList())));
        lines.sort(null);
        return lines;
    }

    private long freeBytesIn(ReplicatedVolume volume) {
        return freeBytes.getOrDefault(volume.id(), 0L);
    }

    private static boolean hasFiles(ReplicatedVolume volume) {
        return volume.replicas().stream().anyMatch(replica -> replica.liveFiles() > 0);
    }

    private static long bytes(ReplicatedVolume volume) {
        return volume.replicas().stream().mapToLong(VolumeReplica::bytes).max().orElse(0);
    }
}
