package dev.kelpfs.repair.plan;

import dev.kelpfs.core.DiskType;
import dev.kelpfs.repair.cluster.ReplicatedVolume;
import dev.kelpfs.repair.cluster.StorageServer;
import dev.kelpfs.repair.cluster.VolumeReplica;
import java.util.List;

/** A planned step for one volume. */
public sealed interface VolumeStep {
    ReplicatedVolume volume();

    /** Returns a human-readable description of the problem and the planned action. */
    String describe();

    /**
     * Creates an additional replica.
     *
     * @param reason why the replica is needed
     */
    record Add(ReplicatedVolume volume, VolumeReplica source, StorageServer target, String reason)
            implements VolumeStep {
        @Override
        public String describe() {
            return name(volume) + " " + reason + "; copy it from " + source.server() + " to " + target;
        }
    }

    /**
     * Moves a replica to another server or disk type.
     *
     * @param diskType the disk type on the target
     * @param reason why it is being moved
     */
    record Move(ReplicatedVolume volume, VolumeReplica source, StorageServer target, DiskType diskType, String reason)
            implements VolumeStep {
        /** Creates a move that keeps the disk type. */
        public Move(ReplicatedVolume volume, VolumeReplica source, StorageServer target, String reason) {
            this(volume, source, target, source.diskType(), reason);
        }

        /** Returns whether only the disk changes. */
        public boolean isWithinServer() {
            return source.server().id().equals(target.id());
        }

        @Override
        public String describe() {
            return name(volume) + " " + reason + "; move it from " + source.server() + " to " + target;
        }
    }

    /**
     * Removes a surplus replica after comparing it with the remaining ones.
     *
     * @param kept the replicas to keep
     */
    record Trim(ReplicatedVolume volume, VolumeReplica surplus, List<VolumeReplica> kept, String reason)
            implements VolumeStep {
        public Trim {
            kept = List.copyOf(kept);
        }

        @Override
        public String describe() {
            return name(volume) + " " + reason + "; remove the replica on " + surplus.server();
        }
    }

    /**
     * A problem that cannot be repaired automatically.
     *
     * @param reason the problem and a suggested fix
     */
    record Stuck(ReplicatedVolume volume, String reason) implements VolumeStep {
        @Override
        public String describe() {
            return name(volume) + " " + reason;
        }
    }

    private static String name(ReplicatedVolume volume) {
        return "volume " + volume.id() + " (replication " + volume.placement()
                + (volume.collection().isDefault() ? "" : ", collection " + volume.collection()) + ")";
    }
}
