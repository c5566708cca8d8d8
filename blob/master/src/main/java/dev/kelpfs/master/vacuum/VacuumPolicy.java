package dev.kelpfs.master.vacuum;

import dev.kelpfs.master.topology.VolumeView;

/** Decides which volumes may have garbage. Pure. Source: docs/protocol/master.md, Vacuum of the cluster. */
final class VacuumPolicy {
    /** The decision for one volume. */
    sealed interface Decision {
        /** Ask its servers how much garbage it has. */
        record Ask() implements Decision {}

        /** It has no garbage. */
        record Clean() implements Decision {}

        /** It must not be vacuumed now. @param reason for people */
        record NotNow(String reason) implements Decision {}
    }

    private VacuumPolicy() {}

    static Decision evaluate(VolumeView volume, VacuumRequest request) {
        if (!volume.defect().isEmpty()) return new Decision.NotNow(volume.defect());
        if (volume.readOnly() && !request.isForOneVolume()) return new Decision.NotNow("read-only");
        boolean mayHaveGarbage = volume.deletedBytes() > 0 || volume.deletedFiles() > 0;
        // Heartbeats are a few seconds old, which matters only for an explicit request.
        boolean worthAsking = mayHaveGarbage || request.isForOneVolume() || request.garbageThreshold() <= 0;
        return worthAsking ? new Decision.Ask() : new Decision.Clean();
    }
}
