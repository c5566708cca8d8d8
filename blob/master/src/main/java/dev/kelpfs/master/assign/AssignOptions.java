package dev.kelpfs.master.assign;

import dev.kelpfs.master.growth.GrowthRequest;
import dev.kelpfs.master.growth.GrowthSettings;
import dev.kelpfs.master.ids.FileKeys;
import dev.kelpfs.master.placement.PlacementConstraints;
import dev.kelpfs.master.topology.LayoutKey;

/**
 * The validated options of an assignment.
 *
 * @param count the number of consecutive keys, from 1 to {@link FileKeys#MAX_COUNT}
 * @param constraints the placement constraints, with the same replication as the key
 * @param fileBytes the expected size of one file, or 0 if unknown
 * @param growVolumes the number of volumes to create if there are none, or 0 for the configured number
 * @param preallocateBytes the disk space to preallocate for each new volume
 * @param memoryMapMaxSizeMib passed through to volume servers
 */
public record AssignOptions(
        long count,
        LayoutKey key,
        PlacementConstraints constraints,
        long fileBytes,
        int growVolumes,
        long preallocateBytes,
        int memoryMapMaxSizeMib) {
    public AssignOptions {
        if (count < 1 || count > FileKeys.MAX_COUNT) {
            throw new IllegalArgumentException(
                    "count must be between 1 and " + FileKeys.MAX_COUNT + ", got " + Long.toUnsignedString(count));
        }
        if (fileBytes < 0) throw new IllegalArgumentException("dataSize must not be negative, got " + fileBytes);
        if (preallocateBytes < 0)
            throw new IllegalArgumentException("preallocate must not be negative, got " + preallocateBytes);
        growVolumes = Math.clamp(growVolumes, 0, GrowthSettings.MAX_VOLUMES);
    }

    GrowthRequest growth() {
        return new GrowthRequest(key, constraints, growVolumes, preallocateBytes, memoryMapMaxSizeMib, false);
    }
}
