package dev.kelpfs.storage.ec;

import dev.kelpfs.core.DiskType;
import dev.kelpfs.storage.files.VolumeName;
import dev.kelpfs.storage.volume.VolumeContext;
import java.nio.file.Path;

/**
 * A data directory as used by erasure coding.
 *
 * @param diskId the directory's position in the server's directory list
 * @param index the directory for index files; defaults to the data directory
 * @param context the context for opening volumes in this directory
 */
public record EcDirectory(int diskId, Path data, Path index, DiskType diskType, VolumeContext context) {
    /** Returns the names of a volume's files in this directory. */
    EcFiles files(VolumeName name) {
        return new EcFiles(name, data, index);
    }
}
