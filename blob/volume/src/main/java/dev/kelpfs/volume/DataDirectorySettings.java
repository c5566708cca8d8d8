package dev.kelpfs.volume;

import dev.kelpfs.core.DiskType;
import java.nio.file.Path;
import java.util.List;

/**
 * One directory with volumes.
 *
 * @param path must exist, be a directory and be writable when the server starts
 * @param maxVolumes slots; 0 derives them from the free space and the master's volume size limit
 * @param tags reported to the master; the volume server does not use them
 */
public record DataDirectorySettings(Path path, DiskType diskType, int maxVolumes, MinFree minFree, List<String> tags) {
    /** Slots when none are configured. */
    public static final int DEFAULT_MAX_VOLUMES = 8;

    public DataDirectorySettings {
        tags = List.copyOf(tags);
        if (maxVolumes < 0) {
            throw new IllegalArgumentException("max volume count for " + path + " must not be negative, got " + maxVolumes);
        }
    }

    public static DataDirectorySettings of(Path path) {
        return new DataDirectorySettings(path, DiskType.HDD, DEFAULT_MAX_VOLUMES, MinFree.DEFAULT, List.of());
    }

    public DataDirectorySettings withMaxVolumes(int value) {
        return new DataDirectorySettings(path, diskType, value, minFree, tags);
    }

    /**
     * Free space that the file system must keep. With less, the volumes in the directory become read-only.
     *
     * @param percent percentage of the file system, 0 to 100; 0 if {@code bytes} is used
     * @param bytes 0 if {@code percent} is used
     */
    public record MinFree(double percent, long bytes) {
        /** The default: one percent. */
        public static final MinFree DEFAULT = new MinFree(1, 0);

        public MinFree {
            if (!(percent >= 0 && percent <= 100)) {
                throw new IllegalArgumentException("minimum free space must be between 0 and 100 percent, got " + percent);
            }
            if (bytes < 0) throw new IllegalArgumentException("minimum free space must not be negative, got " + bytes);
        }
    }
}
