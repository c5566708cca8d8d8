package dev.kelpfs.repair.plan;

import dev.kelpfs.repair.cluster.ReplicatedVolume;
import dev.kelpfs.repair.cluster.StorageServer;
import dev.kelpfs.repair.cluster.VolumeReplica;
import java.util.List;

/** One planned step for one volume. */
public sealed interface VolumeStep {
    ReplicatedVolume volume();

    /** Describes the problem and the step, for messages. */
    String describe();

    /** Create another replica. @param reason what is missing */
    record Add(ReplicatedVolume volume, VolumeReplica source, StorageServer target, String reason) implements VolumeStep {
        @Override
        public String describe() {
            return name(volume) + " " + reason + "; copy it from " + source.server() + " to " + target;
        }
    }

    /** Move a replica to another server. @param reason why it is moved */
    record Move(ReplicatedVolume volume, VolumeReplica source, StorageServer target, String reason) implements VolumeStep {
        @Override
        public String describe() {
            return name(volume) + " " + reason + "; move it from " + source.server() + " to " + target;
        }
    }

    /**
     * Remove a surplus replica, after it was compared with those that are kept.
     *
     * @param kept the replicas that are kept
     */
    record Trim(ReplicatedVolume volume, VolumeReplica surplus, List<VolumeReplica> kept, String reason) implements VolumeStep {
        public Trim {
            kept = List.copyOf(kept);
        }

        @Override
        public String describe() {
            return name(volume) + " " + reason + "; remove the replica on " + surplus.server();
        }
    }

    /** No automatic step is possible. @param reason the problem and its possible solution */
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
