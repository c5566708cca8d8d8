package dev.kelpfs.master.repair;

import dev.kelpfs.core.VolumeId;
import dev.kelpfs.wire.kelp.PostponedRepair;
import dev.kelpfs.wire.kelp.RepairInstructions;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * What administrators told the masters about the repairs that these do by themselves. Immutable.
 *
 * @param message as the masters' state has it
 * @param postponed until when each volume is left alone, in seconds since 1970
 */
record Instructions(RepairInstructions message, Map<VolumeId, Long> postponed) {
    static Instructions of(RepairInstructions message) {
        Map<VolumeId, Long> postponed = new HashMap<>();
        for (PostponedRepair each : message.getPostponedList()) {
            postponed.put(new VolumeId(each.getVolumeId()), each.getUntilEpochSeconds());
        }
        return new Instructions(message, Map.copyOf(postponed));
    }

    /** Why nothing is repaired; empty if that is not paused. */
    Optional<String> pauseReason() {
        if (message.getPausedEpochSeconds() == 0) return Optional.empty();
        return Optional.of("all repairs paused by " + message.getPausedBy() + " at " + Instant.ofEpochSecond(message.getPausedEpochSeconds()) + "; resume with cluster.repairs -resume");
    }

    boolean isPaused() {
        return message.getPausedEpochSeconds() != 0;
    }

    boolean isPostponed(VolumeId volume, long nowEpochSeconds) {
        return postponed.getOrDefault(volume, 0L) > nowEpochSeconds;
    }

    /** The speed limit of each copy. @param usual for masters that were told nothing */
    long bytesPerSecond(long usual) {
        return message.getBytesPerSecond() == 0 ? usual : message.getBytesPerSecond();
    }

    RepairInstructions paused(long nowEpochSeconds, String by) {
        return message.toBuilder().setPausedEpochSeconds(nowEpochSeconds).setPausedBy(by).build();
    }

    RepairInstructions resumed() {
        return message.toBuilder().clearPausedEpochSeconds().clearPausedBy().build();
    }

    RepairInstructions limited(long bytesPerSecond) {
        return message.toBuilder().setBytesPerSecond(bytesPerSecond).build();
    }

    /** Leaves a volume alone until some time; 0 for no longer. What is over is forgotten. */
    RepairInstructions postponed(VolumeId volume, long untilEpochSeconds, long nowEpochSeconds) {
        RepairInstructions.Builder changed = message.toBuilder().clearPostponed();
        message.getPostponedList().stream()
                .filter(each -> each.getVolumeId() != volume.bits() && each.getUntilEpochSeconds() > nowEpochSeconds)
                .forEach(changed::addPostponed);
        if (untilEpochSeconds > 0) {
            changed.addPostponed(PostponedRepair.newBuilder().setVolumeId(volume.bits()).setUntilEpochSeconds(untilEpochSeconds));
        }
        return changed.build();
    }
}
