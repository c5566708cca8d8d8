package dev.kelpfs.volume;

import dev.kelpfs.core.DiskType;
import java.nio.file.Path;
import java.util.List;

/**
 * Settings for one data directory.
 *
 * @param path must be an existing, writable directory when the server starts
 * @param maxVolumes the number of volume slots; 0 to derive the number from the free space and the master's volume size
 *     limit
 * @param tags reported to the master; not used by the volume server itself
 */
public record DataDirectorySettings(Path path, DiskType diskType, int maxVolumes, MinFree minFree, List<String> tags) {
    /** Default number of volume slots. */
    public static final int DEFAULT_MAX_VOLUMES = 0;

    public DataDirectorySettings {
        tags = List.copyOf(tags);
        if (maxVolumes < 0) {
            throw new IllegalArgumentException(
                    "max volume count for " + path + " must not be negative, got " + maxVolumes);
        }
    }

    public static DataDirectorySettings of(Path path) {
        return new DataDirectorySettings(path, DiskType.HDD, DEFAULT_MAX_VOLUMES, MinFree.DEFAULT, List.of());
    }

    public DataDirectorySettings withMaxVolumes(int value) {
        return new DataDirectorySettings(path, diskType, value, minFree, tags);
    }

    /**
     * The minimum free space on the file system, below which the directory's volumes become read-only.
     *
     * @param percent percentage of the file system, 0 to 100; 0 if {@code bytes} is used
     * @param bytes 0 if {@code percent} is used
     */
    public record MinFree(double percent, long bytes) {
        /** The default: one percent. */
        public static final MinFree DEFAULT = new MinFree(1, 0);

        public MinFree {
            if (!(percent >= 0 && percent <= 100)) {
                throw new IllegalArgumentException(
                        "minimum free space must be between 0 and 100 percent, got " + percent);
            }
            if (bytes < 0) throw new IllegalArgumentException("minimum free space must not be negative, got " + bytes);
        }
    }
}
