package dev.kelpfs.storage;

import dev.kelpfs.core.DiskFault;
import dev.kelpfs.core.DiskType;
import dev.kelpfs.disk.DiskSpace;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The status of one data directory.
 *
 * @param diskId the directory's index
 * @param uuid the contents of its {@code vol_dir.uuid}
 * @param effectiveMaxVolumes the current volume limit; equals the number of mounted volumes while disk space is low
 * @param space the disk space at the last check
 * @param borrowedBytes roughly how much of the used space was the copies of running vacuums
 * @param low whether free space is below the minimum or the vacuum reserve
 * @param fault why the disk does not take writes as it should, or empty if it does
 * @param rejected volumes that could not be mounted, each with the reason
 */
public record DirectoryReport(
        int diskId,
        Path path,
        DiskType diskType,
        String uuid,
        List<String> tags,
        int volumes,
        int effectiveMaxVolumes,
        DiskSpace space,
        long borrowedBytes,
        boolean low,
        Optional<DiskFault> fault,
        List<String> rejected) {}
