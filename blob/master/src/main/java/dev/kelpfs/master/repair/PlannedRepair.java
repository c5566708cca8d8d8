package dev.kelpfs.master.repair;

import dev.kelpfs.core.VolumeId;
import dev.kelpfs.repair.cluster.ReplicatedVolume;
import dev.kelpfs.repair.plan.VolumeStep;
import java.util.function.Supplier;

/**
 * The repair of one volume, for administrators.
 *
 * @param source of the copy that is made, and {@code target}: ids of servers; empty if there is no copy, or more than one
 * @param bytes to be copied; 0 if that is not known
 * @param isShort it only gives copies the files that they lack, which is not put off: until then, some readers would not find them
 * @param text the problem and what is done about it; made only if somebody looks, as there may be very many
 */
record PlannedRepair(VolumeId volume, String source, String target, long bytes, boolean isShort, Supplier<String> text) {
    static PlannedRepair of(VolumeStep step) {
        VolumeId id = step.volume().id();
        return switch (step) {
            case VolumeStep.Add add ->
                new PlannedRepair(id, add.source().server().id(), add.target().id(), add.source().bytes(), false, step::describe);
            case VolumeStep.Move move ->
                new PlannedRepair(id, move.source().server().id(), move.target().id(), move.source().bytes(), false, step::describe);
            case VolumeStep.Trim _, VolumeStep.Stuck _ -> new PlannedRepair(id, "", "", 0, false, step::describe);
        };
    }

    static PlannedRepair of(ShardTask task) {
        return new PlannedRepair(task.volume(), "", "", 0, false, task::reason);
    }

    static PlannedRepair ofDifferentCopies(ReplicatedVolume volume) {
        return new PlannedRepair(volume.id(), "", "", 0, true, () -> "replicas of volume " + volume.id() + " have diverged");
    }
}
