package dev.kelpfs.volume.location;

import dev.kelpfs.core.VolumeId;
import java.util.List;
import java.util.Optional;

/** Finds the servers that have replicas of a volume. Safe for all threads. */
public interface ReplicaLocator {
    /** For a server without masters. */
    ReplicaLocator WITHOUT_MASTER = new ReplicaLocator() {
        @Override
        public LocationResult locate(VolumeId volume) {
            return new LocationResult.Unknown("no master is configured; start this server with -master");
        }

        @Override
        public Optional<List<ReplicaLocation>> known(VolumeId volume) {
            return Optional.empty();
        }

        @Override
        public void forget(VolumeId volume) {
            // There is no cache.
        }
    };

    /** Returns the cached location, or asks a master. May block for some seconds: not for event loops. */
    LocationResult locate(VolumeId volume);

    /** Returns the cached servers; never blocks. Empty if {@link #locate} has to be called. */
    Optional<List<ReplicaLocation>> known(VolumeId volume);

    /** Drops the cached location of a volume, because it was wrong. */
    void forget(VolumeId volume);
}
