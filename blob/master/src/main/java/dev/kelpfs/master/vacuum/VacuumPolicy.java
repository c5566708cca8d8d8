package dev.kelpfs.master.vacuum;

import dev.kelpfs.master.topology.VolumeView;

/** Decides which volumes may contain garbage. Stateless. Source: docs/protocol/master.md, Cluster vacuum. */
final class VacuumPolicy {
    /** The decision for one volume. */
    sealed interface Decision {
        /** Query the volume's servers for its garbage ratio. */
        record Check() implements Decision {}

        /** The volume has no garbage. */
        record Clean() implements Decision {}

        /**
         * The volume must not be vacuumed now.
         *
         * @param reason a human-readable explanation
         */
        record Skip(String reason) implements Decision {}
    }

    private VacuumPolicy() {}

    static Decision evaluate(VolumeView volume, VacuumRequest request) {
        if (!volume.defect().isEmpty()) return new Decision.Skip(volume.defect());
        if (volume.readOnly() && !request.isForOneVolume()) return new Decision.Skip("read-only");
        boolean mayHaveGarbage = volume.deletedBytes() > 0 || volume.deletedFiles() > 0;
        // Heartbeat statistics can be a few seconds stale, so always check the servers when a specific volume is
        // requested.
        boolean worthChecking = mayHaveGarbage || request.isForOneVolume() || request.garbageThreshold() <= 0;
        return worthChecking ? new Decision.Check() : new Decision.Clean();
    }
}
