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
 * A plan for draining volumes into other volumes. Its only mutable state is the remaining free space. Not thread-safe.
 */
final class VolumeMerge {
    private final Map<VolumeId, List<ReplicatedVolume>> targets = new HashMap<>();
    private final Map<VolumeId, Long> room = new HashMap<>();

    private VolumeMerge() {}

    /**
     * Plans to drain underused volumes, smallest first, each into the fullest compatible volume that it fits in.
     *
     * @param volumes candidates from the selected collection
     * @param limitBytes size at which a volume is full
     */
    static VolumeMerge light(List<ReplicatedVolume> volumes, long limitBytes) {
        VolumeMerge merge = new VolumeMerge();
        List<ReplicatedVolume> heaviestFirst = volumes.stream().filter(volume -> isWritable(volume) && hasFiles(volume))
                .sorted(Comparator.comparingLong(VolumeMerge::bytes).reversed()).toList();
        heaviestFirst.forEach(volume -> merge.room.put(volume.id(), limitBytes - bytes(volume)));
        Set<VolumeId> filled = new HashSet<>();
        for (ReplicatedVolume source : heaviestFirst.reversed()) {
            if (filled.contains(source.id())) continue;
            for (ReplicatedVolume target : heaviestFirst) {
                if (target.id().equals(source.id())) break;
                if (!isAlike(source, target) || merge.targets.containsKey(target.id()) || merge.roomIn(target) < bytes(source)) continue;
                merge.targets.put(source.id(), List.of(target));
                merge.room.merge(target.id(), -bytes(source), Long::sum);
                filled.add(target.id());
                break;
            }
        }
        // The space was only reserved for planning; it is claimed again chunk by chunk.
        heaviestFirst.forEach(volume -> merge.room.put(volume.id(), limitBytes - bytes(volume)));
        return merge;
    }

    /** Plans to drain one volume into the given targets, which must be compatible with it. */
    static VolumeMerge exactly(ReplicatedVolume source, List<ReplicatedVolume> targets, long limitBytes) {
        VolumeMerge merge = new VolumeMerge();
        List<ReplicatedVolume> usable = targets.stream().filter(target -> isWritable(target) && isAlike(source, target)).toList();
        usable.forEach(target -> merge.room.put(target.id(), limitBytes - bytes(target)));
        if (!usable.isEmpty()) merge.targets.put(source.id(), usable);
        return merge;
    }

    /** Returns whether the volume is being drained. */
    boolean empties(VolumeId volume) {
        return targets.containsKey(volume);
    }

    /** Returns the target volume for a chunk and reserves space in it; empty if the chunk stays where it is. */
    Optional<ReplicatedVolume> take(VolumeId source, long bytes) {
        Optional<ReplicatedVolume> target = targets.getOrDefault(source, List.of()).stream()
                .filter(volume -> roomIn(volume) >= bytes).findFirst();
        target.ifPresent(volume -> room.merge(volume.id(), -bytes, Long::sum));
        return target;
    }

    /** Returns one line per drained volume. */
    List<String> describe() {
        List<String> lines = new ArrayList<>();
        targets.forEach((source, into) -> lines.add(
                "volume " + source + " => " + String.join(", ", into.stream().map(target -> target.id().toString()).toList())));
        lines.sort(null);
        return lines;
    }

    private long roomIn(ReplicatedVolume volume) {
        return room.getOrDefault(volume.id(), 0L);
    }

    private static boolean isWritable(ReplicatedVolume volume) {
        return volume.contradiction().isEmpty() && volume.replicas().stream().noneMatch(copy -> copy.readOnly() || copy.tiered());
    }

    private static boolean isAlike(ReplicatedVolume one, ReplicatedVolume other) {
        return one.collection().equals(other.collection()) && one.ttl().equals(other.ttl()) && one.placement().equals(other.placement());
    }

    private static boolean hasFiles(ReplicatedVolume volume) {
        return volume.replicas().stream().anyMatch(copy -> copy.liveFiles() > 0);
    }

    private static long bytes(ReplicatedVolume volume) {
        return volume.replicas().stream().mapToLong(VolumeReplica::bytes).max().orElse(0);
    }
}
