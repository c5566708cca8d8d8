package dev.kelpfs.cli.server;

import dev.kelpfs.cli.command.StartException;
import dev.kelpfs.core.DiskType;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.core.config.ConfigurationException;
import dev.kelpfs.serving.ServerSettings;
import dev.kelpfs.volume.DataDirectorySettings;
import dev.kelpfs.volume.Limits;
import dev.kelpfs.volume.ServerIdentity;
import dev.kelpfs.volume.VolumeServerConfig;
import dev.kelpfs.volume.VolumeServerKeys;
import dev.kelpfs.volume.location.ReadMode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** Builds the volume server settings from flags and configuration. Has no side effects. */
final class VolumeSettings {
    private static final long MIB = 1 << 20;
    private static final int MAX_MIB = 1 << 30;
    private static final int MAX_SECONDS = 1 << 24;

    /** Index types that SeaweedFS accepts. Kelp uses the same in-memory index for all of them. */
    private static final List<String> INDEX_KINDS = List.of("memory", "leveldb", "leveldbMedium", "leveldbLarge");

    private final ScopedFlags flags;
    private final Configuration configuration;

    VolumeSettings(ScopedFlags flags, Configuration configuration) {
        this.flags = flags;
        this.configuration = configuration;
    }

    /** Settings derived from process-wide flags. */
    @SuppressWarnings("AvoidCommonTypeNames") // java.lang.Process is not used here.
    record Process(
            ServerSettings server,
            List<ServerAddress> masters,
            List<Path> directories,
            Optional<Path> indexDirectory,
            String dataCenter,
            String rack,
            Duration idle,
            Duration preStop) {}

    /**
     * Builds the volume server configuration.
     *
     * @throws StartException if a setting is invalid; the message names the flag or key
     */
    VolumeServerConfig config(Process process) throws StartException {
        checkIndexKind();
        int publicPort = flags.optionalPort("port.public");
        boolean hasPublicPort =
                publicPort != 0 && publicPort != process.server().listeners().httpPort();
        try {
            return VolumeServerKeys.apply(
                    configuration,
                    new VolumeServerConfig(
                            process.server(),
                            hasPublicPort ? OptionalInt.of(publicPort) : OptionalInt.empty(),
                            new ServerIdentity(
                                    flags.text("id"), flags.text("publicUrl"), process.dataCenter(), process.rack()),
                            process.masters(),
                            directories(process.directories()),
                            process.indexDirectory(),
                            ReadMode.parse(flags.text("readMode")),
                            limits(process.idle()),
                            false,
                            process.preStop(),
                            flags.isOn("images.fix.orientation"),
                            flags.isOn("fsync"),
                            flags.isOn("warmUp")));
        } catch (IllegalArgumentException | ConfigurationException e) {
            throw new StartException(String.valueOf(e.getMessage()), e);
        }
    }

    /** Returns the value of {@code -preStopSeconds}. */
    Duration preStop() throws StartException {
        return Duration.ofSeconds(flags.integer("preStopSeconds", 0, MAX_SECONDS));
    }

    /**
     * Returns a warning if the requested index type is replaced by the in-memory index.
     *
     * @throws StartException if the index type is unknown
     */
    Optional<String> indexNotice() throws StartException {
        checkIndexKind();
        String kind = flags.text("index");
        return kind.equals(INDEX_KINDS.getFirst())
                ? Optional.empty()
                : Optional.of("-" + flags.name("index") + "=" + kind + ": indexes are kept in memory in this release");
    }

    private void checkIndexKind() throws StartException {
        String kind = flags.text("index");
        if (INDEX_KINDS.contains(kind)) return;
        throw new StartException("-" + flags.name("index") + " must be one of " + String.join(", ", INDEX_KINDS)
                + ", got \"" + kind + "\"");
    }

    private Limits limits(Duration idle) throws StartException {
        return new Limits(
                flags.integer("fileSizeLimitMB", 1, MAX_MIB) * MIB,
                flags.integer("concurrentUploadLimitMB", 0, MAX_MIB) * MIB,
                flags.integer("concurrentDownloadLimitMB", 0, MAX_MIB) * MIB,
                flags.duration("inflightUploadDataTimeout"),
                flags.duration("inflightDownloadDataTimeout"),
                idle,
                Limits.DEFAULT.bodyMemoryBytes(),
                Limits.DEFAULT.imageMemoryBytes(),
                Limits.DEFAULT.manifestMemoryBytes(),
                flags.integer("compactionMBps", 0, MAX_MIB) * MIB,
                flags.integer("maintenanceMBps", 0, MAX_MIB) * MIB,
                flags.integer("scrubMBps", 0, MAX_MIB) * MIB);
    }

    private List<DataDirectorySettings> directories(List<Path> paths) throws StartException {
        PerDirectoryFlag perDirectory = new PerDirectoryFlag(paths.size());
        List<String> max = perDirectory.values(flags.name("max"), flags.text("max"));
        List<String> disk = perDirectory.values(flags.name("disk"), flags.text("disk"));
        List<String> tags = perDirectory.values(flags.name("tags"), flags.text("tags"));
        boolean legacy = flags.text("minFreeSpace").isEmpty();
        String minFreeFlag = legacy ? "minFreeSpacePercent" : "minFreeSpace";
        List<String> minFree = perDirectory.values(flags.name(minFreeFlag), flags.text(minFreeFlag));
        List<DataDirectorySettings> directories = new ArrayList<>();
        for (int i = 0; i < paths.size(); i++) {
            directories.add(new DataDirectorySettings(
                    paths.get(i),
                    new DiskType(disk.get(i)),
                    PerDirectoryFlag.count(flags.name("max"), max.get(i)),
                    PerDirectoryFlag.minFree(flags.name(minFreeFlag), minFree.get(i)),
                    PerDirectoryFlag.tags(tags.get(i))));
        }
        return directories;
    }
}
