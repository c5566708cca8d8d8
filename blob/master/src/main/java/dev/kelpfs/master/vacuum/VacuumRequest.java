package dev.kelpfs.master.vacuum;

import dev.kelpfs.master.topology.VolumeFilter;

/**
 * Selects the volumes to vacuum.
 *
 * @param garbageThreshold replicas with at least this fraction of deleted bytes are compacted; 0 or less compacts all
 * @param volumeId vacuum only this volume, even if it is read-only; 0 for all
 * @param collection vacuum only this collection; empty for all
 */
public record VacuumRequest(double garbageThreshold, int volumeId, String collection) {
    public VacuumRequest {
        if (Double.isNaN(garbageThreshold)) throw new IllegalArgumentException("garbageThreshold is not a number");
    }

    VolumeFilter filter() {
        return new VolumeFilter(collection, false, volumeId);
    }

    boolean isForOneVolume() {
        return volumeId != 0;
    }
}
