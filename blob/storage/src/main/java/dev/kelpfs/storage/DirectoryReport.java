package dev.kelpfs.storage;

import dev.kelpfs.core.DiskType;
import dev.kelpfs.disk.DiskSpace;
import java.nio.file.Path;
import java.util.List;

/**
 * A server's report on one data directory.
 *
 * @param diskId the directory's index
 * @param uuid the contents of its {@code vol_dir.uuid}
 * @param effectiveMaxVolumes the number of volumes it can currently hold; while the disk is low, the number in use
 * @param space the space at the last check
 * @param low whether free space is below the minimum
 * @param rejected volumes whose files are not served, each with the reason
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
        boolean low,
        List<String> rejected) {}
