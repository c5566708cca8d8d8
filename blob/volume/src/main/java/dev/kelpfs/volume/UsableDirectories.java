package dev.kelpfs.volume;

import dev.kelpfs.disk.Disk;
import dev.kelpfs.storage.DirectoryCheck;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Filters out unusable data directories, for example after a disk failure, so that the volumes in the remaining
 * directories are still served. The master reports the skipped directory's volumes as missing. On the first start all
 * directories must be usable, because an unusable one is then most likely a typo.
 */
final class UsableDirectories {
    private static final Logger LOG = LoggerFactory.getLogger(UsableDirectories.class);

    private UsableDirectories() {}

    static VolumeServerConfig of(VolumeServerConfig config, Disk disk) {
        List<DataDirectorySettings> usable = new ArrayList<>();
        List<String> problems = new ArrayList<>();
        for (DataDirectorySettings directory : config.get(VolumeServerConfig.DIRECTORIES)) {
            DirectoryCheck.problem(disk, directory.path()).ifPresentOrElse(problems::add, () -> usable.add(directory));
        }
        boolean hasStartedBefore =
                usable.stream().anyMatch(directory -> DirectoryCheck.wasUsed(disk, directory.path()));
        if (problems.isEmpty() || !hasStartedBefore) return config;
        for (String problem : problems) {
            LOG.error(
                    "{}. Starting without this directory; its volumes are unavailable until it is fixed and the"
                            + " server is restarted",
                    problem);
        }
        return config.with(VolumeServerConfig.DIRECTORIES, List.copyOf(usable));
    }
}
