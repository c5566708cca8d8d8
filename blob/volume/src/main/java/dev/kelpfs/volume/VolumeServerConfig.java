package dev.kelpfs.volume;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.serving.Listeners;
import dev.kelpfs.serving.SecuritySettings;
import dev.kelpfs.serving.ServerSettings;
import dev.kelpfs.volume.location.ReadMode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The settings of a volume server. Immutable; the constructor refuses settings that cannot work. Source:
 * docs/protocol/command-line.md, weed volume.
 *
 * @param publicPort a second HTTP port that serves reads only, in plain text; 0 for any free one, empty for none
 * @param masters masters to register at, in the order they are tried; empty for a server without masters
 * @param directories data directories, at least one; their order gives the disk ids
 * @param indexDirectory a separate directory for index files, for all data directories
 * @param readMode how reads of volumes on other servers are answered
 * @param statusPage whether the status page is shown although writes need a token
 * @param preStop time between deregistering at the master and the stop, so that clients notice; skipped if no master
 *     was connected
 * @param rotatesUploads whether JPEG uploads are rotated as their EXIF orientation says
 * @param syncsAlways whether every write and deletion is synced before it is acknowledged
 * @param warmsUp whether it sends requests to itself at first, so that those of users find compiled code
 */
public record VolumeServerConfig(
        ServerSettings server,
        OptionalInt publicPort,
        ServerIdentity identity,
        List<ServerAddress> masters,
        List<DataDirectorySettings> directories,
        Optional<Path> indexDirectory,
        ReadMode readMode,
        Limits limits,
        boolean statusPage,
        Duration preStop,
        boolean rotatesUploads,
        boolean syncsAlways,
        boolean warmsUp) {
    private static final int DEFAULT_PORT = 8080;

    public VolumeServerConfig {
        masters = List.copyOf(masters);
        directories = List.copyOf(directories);
        if (directories.isEmpty()) {
            throw new IllegalArgumentException("a volume server needs at least one data directory; specify one with -dir");
        }
        if (preStop.isNegative()) throw new IllegalArgumentException("preStop must not be negative, got " + preStop);
    }

    /** The defaults of {@code weed volume} without its warm-up: port 8080 and 18080, at most 256 MiB a file, no other limits, no keys. */
    public static VolumeServerConfig defaults(String ip, List<DataDirectorySettings> directories) {
        return new VolumeServerConfig(
                new ServerSettings(ip, Listeners.on(ip, DEFAULT_PORT)), OptionalInt.empty(), ServerIdentity.NONE,
                List.of(ServerAddress.of("localhost", 9333)), directories, Optional.empty(), ReadMode.PROXY, Limits.DEFAULT, false,
                Duration.ofSeconds(8), false, false, false);
    }

    public VolumeServerConfig withListeners(Listeners value) {
        return withServer(server.withListeners(value));
    }

    public VolumeServerConfig withSecurity(SecuritySettings value) {
        return withServer(server.withSecurity(value));
    }

    public VolumeServerConfig withServer(ServerSettings value) {
        return new VolumeServerConfig(
                value, publicPort, identity, masters, directories, indexDirectory, readMode, limits, statusPage, preStop, rotatesUploads,
                syncsAlways, warmsUp);
    }

    public VolumeServerConfig withPublicPort(OptionalInt value) {
        return new VolumeServerConfig(
                server, value, identity, masters, directories, indexDirectory, readMode, limits, statusPage, preStop, rotatesUploads,
                syncsAlways, warmsUp);
    }

    public VolumeServerConfig withIdentity(ServerIdentity value) {
        return new VolumeServerConfig(
                server, publicPort, value, masters, directories, indexDirectory, readMode, limits, statusPage, preStop, rotatesUploads,
                syncsAlways, warmsUp);
    }

    /** Sets the same number for each data directory. */
    public VolumeServerConfig withMaxVolumes(int value) {
        return withDirectories(directories.stream().map(each -> each.withMaxVolumes(value)).toList());
    }

    VolumeServerConfig withDirectories(List<DataDirectorySettings> changed) {
        return new VolumeServerConfig(
                server, publicPort, identity, masters, changed, indexDirectory, readMode, limits, statusPage, preStop, rotatesUploads,
                syncsAlways, warmsUp);
    }

    public VolumeServerConfig withMasters(List<ServerAddress> value) {
        return new VolumeServerConfig(
                server, publicPort, identity, value, directories, indexDirectory, readMode, limits, statusPage, preStop, rotatesUploads,
                syncsAlways, warmsUp);
    }

    public VolumeServerConfig withIndexDirectory(Optional<Path> value) {
        return new VolumeServerConfig(
                server, publicPort, identity, masters, directories, value, readMode, limits, statusPage, preStop, rotatesUploads,
                syncsAlways, warmsUp);
    }

    public VolumeServerConfig withReadMode(ReadMode value) {
        return new VolumeServerConfig(
                server, publicPort, identity, masters, directories, indexDirectory, value, limits, statusPage, preStop, rotatesUploads,
                syncsAlways, warmsUp);
    }

    public VolumeServerConfig withLimits(Limits value) {
        return new VolumeServerConfig(
                server, publicPort, identity, masters, directories, indexDirectory, readMode, value, statusPage, preStop, rotatesUploads,
                syncsAlways, warmsUp);
    }

    public VolumeServerConfig withStatusPage(boolean value) {
        return new VolumeServerConfig(
                server, publicPort, identity, masters, directories, indexDirectory, readMode, limits, value, preStop, rotatesUploads,
                syncsAlways, warmsUp);
    }

    public VolumeServerConfig withPreStop(Duration value) {
        return new VolumeServerConfig(
                server, publicPort, identity, masters, directories, indexDirectory, readMode, limits, statusPage, value, rotatesUploads,
                syncsAlways, warmsUp);
    }

    public VolumeServerConfig withRotatesUploads(boolean value) {
        return new VolumeServerConfig(
                server, publicPort, identity, masters, directories, indexDirectory, readMode, limits, statusPage, preStop, value,
                syncsAlways, warmsUp);
    }

    public VolumeServerConfig withSyncsAlways(boolean value) {
        return new VolumeServerConfig(
                server, publicPort, identity, masters, directories, indexDirectory, readMode, limits, statusPage, preStop,
                rotatesUploads, value, warmsUp);
    }

    public VolumeServerConfig withWarmsUp(boolean value) {
        return new VolumeServerConfig(
                server, publicPort, identity, masters, directories, indexDirectory, readMode, limits, statusPage, preStop,
                rotatesUploads, syncsAlways, value);
    }
}
