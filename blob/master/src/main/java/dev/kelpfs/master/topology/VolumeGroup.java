package dev.kelpfs.master.topology;

import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.master.placement.PlacementConstraints;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntUnaryOperator;

/**
 * Writable volumes whose servers have the same liveness. Reads are lock-free; changes require the topology lock.
 * Changes take amortized constant time: withdrawn volumes remain as tombstones until they make up a quarter of the
 * array.
 */
final class VolumeGroup {
    private static final int MIN_CAPACITY = 4;
    /** The array is compacted when the fraction of withdrawn entries reaches 1 / COMPACTION_DIVISOR. */
    private static final int COMPACTION_DIVISOR = 4;

    private static final int CANDIDATES = 3;
    /** Converts free bytes to a weight in MiB, so that the sum of three weights fits in an int. */
    private static final int WEIGHT_SHIFT = 20;

    private static final long MAX_WEIGHT = 1 << 28;

    private volatile Entries entries = new Entries(0);

    /** An append-only array whose first {@link #size} slots are filled and never change. */
    private static final class Entries {
        final WritableVolume[] volumes;
        /**
         * Number of filled slots. Written after the slot, so that a reader that sees the new size also sees the new
         * entry.
         */
        volatile int size;

        volatile int withdrawn;

        Entries(int capacity) {
            this.volumes = new WritableVolume[capacity];
        }
    }

    void add(WritableVolume volume) {
        Entries current = entries;
        int size = current.size;
        if (size == current.volumes.length) {
            current = compact(current);
            size = current.size;
        }
        current.volumes[size] = volume;
        current.size = size + 1;
    }

    /** Records that a volume in this group was withdrawn. */
    void countWithdrawn() {
        Entries current = entries;
        int withdrawn = current.withdrawn + 1;
        current.withdrawn = withdrawn;
        if (withdrawn >= current.size / COMPACTION_DIVISOR) compact(current);
    }

    /** Copies the live entries into a new array with 50% spare capacity. */
    private Entries compact(Entries from) {
        int live = from.size - from.withdrawn;
        Entries to = new Entries(live + live / 2 + MIN_CAPACITY);
        int size = 0;
        for (int i = 0; i < from.size; i++) {
            if (!from.volumes[i].isWithdrawn()) to.volumes[size++] = from.volumes[i];
        }
        to.size = size;
        entries = to;
        return to;
    }

    int size() {
        Entries current = entries;
        // Read the withdrawn count first, so that a race overcounts. An undercount would trigger needless volume
        // creation.
        int withdrawn = current.withdrawn;
        return current.size - withdrawn;
    }

    void forEach(Consumer<WritableVolume> action) {
        Entries current = entries;
        int size = current.size;
        for (int i = 0; i < size; i++) {
            if (!current.volumes[i].isWithdrawn()) action.accept(current.volumes[i]);
        }
    }

    boolean hasSpace(PlacementConstraints constraints) {
        Entries current = entries;
        int size = current.size;
        for (int i = 0; i < size; i++) {
            if (!current.volumes[i].isCrowded() && current.volumes[i].admits(constraints)) return true;
        }
        return false;
    }

    /** See {@link WritableVolumes#pick}. */
    Optional<WritableVolume> pick(PlacementConstraints constraints, IntUnaryOperator random) {
        Entries current = entries;
        int size = current.size;
        if (size == 0) return Optional.empty();
        return constraints.isUnconstrained()
                ? pickAnywhere(current.volumes, size, random)
                : pickFirst(current.volumes, size, constraints, random);
    }

    private static Optional<WritableVolume> pickAnywhere(WritableVolume[] volumes, int size, IntUnaryOperator random) {
        WritableVolume best = draw(volumes, size, random, 0);
        int total = weight(best);
        for (int i = 1; i < CANDIDATES; i++) {
            WritableVolume next = draw(volumes, size, random, i);
            int weight = weight(next);
            total += weight;
            // Weighted reservoir sampling: each candidate is selected with probability proportional to its weight.
            if (weight > 0 && random.applyAsInt(total) < weight) best = next;
        }
        if (total > 0) return Optional.of(best);
        // All sampled volumes are full; fall back to a scan.
        return pickFirst(volumes, size, PlacementConstraints.anywhere(ReplicaPlacement.SINGLE), random);
    }

    private static WritableVolume draw(WritableVolume[] volumes, int size, IntUnaryOperator random, int index) {
        return volumes[size <= CANDIDATES ? index % size : random.applyAsInt(size)];
    }

    /** Scans the volumes from a random position until three candidates match. */
    private static Optional<WritableVolume> pickFirst(
            WritableVolume[] volumes, int size, PlacementConstraints constraints, IntUnaryOperator random) {
        int start = random.applyAsInt(size);
        WritableVolume best = volumes[0];
        int total = 0;
        int seen = 0;
        for (int i = 0; i < size && seen < CANDIDATES; i++) {
            WritableVolume next = volumes[(start + i) % size];
            int weight = weight(next);
            if (weight == 0 || !next.admits(constraints)) continue;
            seen++;
            total += weight;
            if (random.applyAsInt(total) < weight) best = next;
        }
        return total > 0 ? Optional.of(best) : Optional.empty();
    }

    private static int weight(WritableVolume volume) {
        long remaining = volume.remainingBytes();
        return remaining <= 0 ? 0 : (int) Math.min(MAX_WEIGHT, (remaining >> WEIGHT_SHIFT) + 1);
    }
}
