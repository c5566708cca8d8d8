package dev.kelpfs.volume;

import dev.kelpfs.disk.Disk;
import dev.kelpfs.storage.DirectoryCheck;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Leaves out data directories that cannot be used, as after the failure of a disk, so that the volumes on the others are served. The master
 * misses the volumes of such a directory and says so. At the first start all must be usable, because a wrong name is more likely then.
 */
final class UsableDirectories {
    private static final Logger LOG = LoggerFactory.getLogger(UsableDirectories.class);

    private UsableDirectories() {}

    static VolumeServerConfig of(VolumeServerConfig config, Disk disk) {
        List<DataDirectorySettings> usable = new ArrayList<>();
        List<String> problems = new ArrayList<>();
        for (DataDirectorySettings directory : config.directories()) {
            DirectoryCheck.problem(disk, directory.path()).ifPresentOrElse(problems::add, () -> usable.add(directory));
        }
        boolean hasStartedBefore = usable.stream().anyMatch(directory -> DirectoryCheck.wasUsed(disk, directory.path()));
        if (problems.isEmpty() || !hasStartedBefore) return config;
        for (String problem : problems) {
            LOG.error("{}. Starting without this directory; its volumes are unavailable until it is fixed and the" + " server is restarted", problem);
        }
        return config.withDirectories(usable);
    }
}
