package dev.kelpfs.master.topology;

import dev.kelpfs.master.placement.PlacementConstraints;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntUnaryOperator;
import java.util.stream.Stream;

/**
 * A layout's writable volumes. Picking is lock-free and skips volumes that have just filled up or been withdrawn.
 * Changes require the topology lock. Source: docs/protocol/master.md, Writable volumes.
 */
public final class WritableVolumes {
    /** Empty instance for layouts without volumes. */
    static final WritableVolumes NONE = new WritableVolumes();

    /**
     * Maximum number of volumes for which a failed search is retried. In larger layouts a retry is too slow, and
     * missing one volume is harmless.
     */
    private static final int MAX_SIZE_FOR_RETRY = 1_000;

    /** Grouped by liveness, most certain first. A volume is picked from the first group that has a match. */
    private final List<VolumeGroup> groups =
            Stream.of(NodeLiveness.values()).map(_ -> new VolumeGroup()).toList();
    /**
     * Modification count for withdrawals. A failed search is retried if the count has changed, because a volume may
     * have moved to a group that was already searched.
     */
    private volatile int withdrawals;

    WritableVolumes() {}

    void add(WritableVolume volume) {
        groups.get(volume.liveness()).add(volume);
    }

    /** Stops assigning files to a previously added volume. */
    void withdraw(WritableVolume volume) {
        int before = withdrawals;
        withdrawals = before + 1;
        volume.withdraw();
        groups.get(volume.liveness()).countWithdrawn();
    }

    public int size() {
        int size = 0;
        // Count in reverse: volumes only move to earlier groups, so a concurrently moved volume is not missed.
        for (VolumeGroup group : groups.reversed()) size += group.size();
        return size;
    }

    public List<WritableVolume> volumes() {
        List<WritableVolume> all = new ArrayList<>();
        forEach(all::add);
        return all;
    }

    void forEach(Consumer<WritableVolume> action) {
        groups.forEach(group -> group.forEach(action));
    }

    /** Returns whether any volume that is neither crowded nor suspect satisfies the constraints. */
    public boolean hasSpace(PlacementConstraints constraints) {
        int before;
        do {
            before = withdrawals;
            for (VolumeGroup group : groups.subList(0, NodeLiveness.SUSPECT.ordinal())) {
                if (group.hasSpace(constraints)) return true;
            }
        } while (before != withdrawals && size() <= MAX_SIZE_FOR_RETRY);
        return false;
    }

    /**
     * Picks one of three random volumes, weighted by free space.
     *
     * @param random returns a number from 0 (inclusive) to its argument (exclusive)
     */
    public Optional<WritableVolume> pick(PlacementConstraints constraints, IntUnaryOperator random) {
        int before;
        do {
            before = withdrawals;
            for (VolumeGroup group : groups) {
                Optional<WritableVolume> picked = group.pick(constraints, random);
                if (picked.isPresent()) return picked;
            }
        } while (before != withdrawals && size() <= MAX_SIZE_FOR_RETRY);
        return Optional.empty();
    }
}
