package dev.kelpfs.master.repair;

import dev.kelpfs.core.VolumeId;
import dev.kelpfs.wire.kelp.AutoEncoding;
import dev.kelpfs.wire.kelp.PostponedRepair;
import dev.kelpfs.wire.kelp.RepairInstructions;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Administrator overrides for automatic repair. Immutable.
 *
 * @param message the overrides as stored in the replicated state
 * @param postponed the time until which each volume's repair is postponed, in seconds since the epoch
 */
record RepairOverrides(RepairInstructions message, Map<VolumeId, Long> postponed) {
    static RepairOverrides of(RepairInstructions message) {
        Map<VolumeId, Long> postponed = new HashMap<>();
        for (PostponedRepair each : message.getPostponedList()) {
            postponed.put(new VolumeId(each.getVolumeId()), each.getUntilEpochSeconds());
        }
        return new RepairOverrides(message, Map.copyOf(postponed));
    }

    /** Returns why repairs are paused, or empty if they are not. */
    Optional<String> pauseReason() {
        if (message.getPausedEpochSeconds() == 0) return Optional.empty();
        return Optional.of("all repairs paused by " + message.getPausedBy() + " at "
                + Instant.ofEpochSecond(message.getPausedEpochSeconds()) + "; resume with cluster.repairs -resume");
    }

    boolean isPaused() {
        return message.getPausedEpochSeconds() != 0;
    }

    boolean isPostponed(VolumeId volume, long nowEpochSeconds) {
        return postponed.getOrDefault(volume, 0L) > nowEpochSeconds;
    }

    /**
     * Returns the rate limit for each volume copy, in bytes per second.
     *
     * @param defaultRate the limit to use if there is no override
     */
    long bytesPerSecond(long defaultRate) {
        return message.getBytesPerSecond() == 0 ? defaultRate : message.getBytesPerSecond();
    }

    RepairInstructions paused(long nowEpochSeconds, String by) {
        return message.toBuilder()
                .setPausedEpochSeconds(nowEpochSeconds)
                .setPausedBy(by)
                .build();
    }

    RepairInstructions resumed() {
        return message.toBuilder().clearPausedEpochSeconds().clearPausedBy().build();
    }

    RepairInstructions encoding(AutoEncoding mode) {
        return message.toBuilder().setAutoEncoding(mode).build();
    }

    RepairInstructions limited(long bytesPerSecond) {
        return message.toBuilder().setBytesPerSecond(bytesPerSecond).build();
    }

    /**
     * Postpones a volume's repair until the given time, or clears the postponement if that is 0. Also drops expired
     * entries.
     */
    RepairInstructions postponed(VolumeId volume, long untilEpochSeconds, long nowEpochSeconds) {
        RepairInstructions.Builder changed = message.toBuilder().clearPostponed();
        message.getPostponedList().stream()
                .filter(each -> each.getVolumeId() != volume.bits() && each.getUntilEpochSeconds() > nowEpochSeconds)
                .forEach(changed::addPostponed);
        if (untilEpochSeconds > 0) {
            changed.addPostponed(
                    PostponedRepair.newBuilder().setVolumeId(volume.bits()).setUntilEpochSeconds(untilEpochSeconds));
        }
        return changed.build();
    }
}
