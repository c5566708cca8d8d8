package dev.kelpfs.storage;

import dev.kelpfs.core.CollectionName;
import dev.kelpfs.core.DiskType;
import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.core.Ttl;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.storage.files.TierObject;
import java.util.Optional;

/**
 * The status of one volume, as reported in heartbeats.
 *
 * @param datBytes length of the data file, reported as the volume size
 * @param indexedBytes total body length of all stored needles, shown as the size on the status page
 * @param version the record version, 1 to 3
 * @param modifiedEpochSeconds when the data file was last written
 * @param diskId the index of the volume's data directory
 * @param readOnlyReason why the volume is read-only; empty for a writable volume
 * @param tierObject the object that holds the data file, if the volume is tiered
 */
public record VolumeReport(
        VolumeId id,
        CollectionName collection,
        long datBytes,
        long indexedBytes,
        long files,
        long deleted,
        long deletedBytes,
        boolean readOnly,
        String readOnlyReason,
        ReplicaPlacement placement,
        int version,
        Ttl ttl,
        int revision,
        long modifiedEpochSeconds,
        DiskType diskType,
        int diskId,
        Optional<TierObject> tierObject) {}
