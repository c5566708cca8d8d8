package dev.kelpfs.storage;

import dev.kelpfs.core.DiskType;
import java.nio.file.Path;
import java.util.List;

/**
 * Options for a data directory.
 *
 * @param maxVolumes maximum number of volumes; 0 derives it from the free space
 * @param tags operator-defined labels, in lower case
 */
public record DataDirectoryOptions(
        Path path, DiskType diskType, int maxVolumes, MinFreeSpace minFreeSpace, List<String> tags) {
    public static final int DEFAULT_MAX_VOLUMES = 8;

    public DataDirectoryOptions {
        if (maxVolumes < 0)
            throw new IllegalArgumentException(
                    "max volume count for " + path + " must not be negative, got " + maxVolumes);
        tags = List.copyOf(tags);
    }

    /** Returns options for a hard disk with the default limits. */
    public static DataDirectoryOptions of(Path path) {
        return new DataDirectoryOptions(path, DiskType.HDD, DEFAULT_MAX_VOLUMES, MinFreeSpace.DEFAULT, List.of());
    }
}
