package dev.kelpfs.volume.ec;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.VolumeId;
import java.util.List;
import java.util.Optional;

/** Finds the regular replicas of a volume even if the masters direct reads to its shards. Thread-safe; may block. */
@FunctionalInterface
public interface ReplicaLookup {
    /** Returns the servers with a replica, or empty if no master responds. */
    Optional<List<ServerAddress>> find(VolumeId volume);
}
