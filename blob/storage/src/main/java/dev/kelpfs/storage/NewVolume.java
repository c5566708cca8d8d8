package dev.kelpfs.storage;

import dev.kelpfs.core.CollectionName;
import dev.kelpfs.core.DiskType;
import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.core.Ttl;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.storage.files.VolumeName;

/**
 * Parameters for a new volume.
 *
 * @param reserveBytes space to preallocate for the data file; 0 for none
 */
public record NewVolume(
        VolumeId id,
        CollectionName collection,
        ReplicaPlacement placement,
        Ttl ttl,
        DiskType diskType,
        long reserveBytes) {
    /** Returns the base name of the volume's files. */
    VolumeName name() {
        return new VolumeName(collection, id);
    }
}
