package dev.kelpfs.volume.location;

import dev.kelpfs.core.VolumeId;
import java.util.List;
import java.util.Optional;

/** Finds the servers that host replicas of a volume. Thread-safe. */
public interface ReplicaLocator {
    /** The locator for a server without masters. */
    ReplicaLocator WITHOUT_MASTER = new ReplicaLocator() {
        @Override
        public LocationResult locate(VolumeId volume) {
            return new LocationResult.Unknown("no master is configured; start this server with -master");
        }

        @Override
        public Optional<List<ReplicaLocation>> cached(VolumeId volume) {
            return Optional.empty();
        }

        @Override
        public void invalidate(VolumeId volume) {
            // There is no cache.
        }
    };

    /**
     * Returns the cached location, or queries a master. May block for several seconds, so it must not be called on an
     * event loop.
     */
    LocationResult locate(VolumeId volume);

    /** Returns the cached servers without blocking, or empty if {@link #locate} must be called. */
    Optional<List<ReplicaLocation>> cached(VolumeId volume);

    /** Invalidates the cached location of a volume after it turned out to be wrong. */
    void invalidate(VolumeId volume);
}
