package dev.kelpfs.master.repair;

import dev.kelpfs.core.VolumeId;
import dev.kelpfs.repair.cluster.ReplicatedVolume;
import dev.kelpfs.repair.plan.VolumeStep;
import java.util.function.Supplier;

/**
 * A planned repair of one volume, as shown to administrators.
 *
 * @param source id of the server to copy from; {@code source} and {@code target} are empty unless the repair is a
 *     single volume copy
 * @param bytes number of bytes to copy; 0 if unknown
 * @param isReconciliation whether the repair only adds missing files to existing replicas; such repairs cannot be
 *     postponed, because some reads would miss those files in the meantime
 * @param text describes the problem and the action; built lazily, since there may be very many repairs
 */
record PlannedRepair(
        VolumeId volume, String source, String target, long bytes, boolean isReconciliation, Supplier<String> text) {
    static PlannedRepair of(VolumeStep step) {
        VolumeId id = step.volume().id();
        return switch (step) {
            case VolumeStep.Add add ->
                new PlannedRepair(
                        id,
                        add.source().server().id(),
                        add.target().id(),
                        add.source().bytes(),
                        false,
                        step::describe);
            case VolumeStep.Move move ->
                new PlannedRepair(
                        id,
                        move.source().server().id(),
                        move.target().id(),
                        move.source().bytes(),
                        false,
                        step::describe);
            case VolumeStep.Trim _, VolumeStep.Stuck _ -> new PlannedRepair(id, "", "", 0, false, step::describe);
        };
    }

    static PlannedRepair of(ShardTask task) {
        return new PlannedRepair(task.volume(), "", "", 0, false, task::reason);
    }

    static PlannedRepair ofDivergedReplicas(ReplicatedVolume volume) {
        return new PlannedRepair(
                volume.id(), "", "", 0, true, () -> "replicas of volume " + volume.id() + " have diverged");
    }
}
