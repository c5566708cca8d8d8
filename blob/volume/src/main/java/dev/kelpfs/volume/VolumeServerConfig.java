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
 * Volume server settings. Immutable; the constructor rejects invalid settings. Source: docs/protocol/command-line.md,
 * weed volume.
 *
 * @param publicPort a second, plaintext HTTP port that serves only reads; 0 for an ephemeral port, empty for none
 * @param masters the masters to register with, in the order they are tried; empty for a standalone server
 * @param directories the data directories, at least one; their order determines the disk ids
 * @param indexDirectory a separate directory for the index files of all data directories
 * @param readMode how to handle reads of volumes on other servers
 * @param statusPage whether to show the status page even though writes require a token
 * @param preStop the time between deregistering from the master and stopping, so that clients can notice; skipped if no
 *     master was connected
 * @param rotatesUploads whether JPEG uploads are rotated according to their EXIF orientation
 * @param syncsAlways whether every write and deletion is synced before it is acknowledged
 * @param warmsUp whether the server sends itself requests at startup to warm up the JIT compiler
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
            throw new IllegalArgumentException(
                    "a volume server needs at least one data directory; specify one with -dir");
        }
        if (preStop.isNegative()) throw new IllegalArgumentException("preStop must not be negative, got " + preStop);
    }

    /**
     * Returns the {@code weed volume} defaults without warm-up: ports 8080 and 18080, a 256 MiB file size limit, no
     * other limits and no keys.
     */
    public static VolumeServerConfig defaults(String ip, List<DataDirectorySettings> directories) {
        return new VolumeServerConfig(
                new ServerSettings(ip, Listeners.on(ip, DEFAULT_PORT)),
                OptionalInt.empty(),
                ServerIdentity.NONE,
                List.of(ServerAddress.of("localhost", 9333)),
                directories,
                Optional.empty(),
                ReadMode.PROXY,
                Limits.DEFAULT,
                false,
                Duration.ofSeconds(8),
                false,
                false,
                false);
    }

    public VolumeServerConfig withListeners(Listeners value) {
        return withServer(server.withListeners(value));
    }

    public VolumeServerConfig withSecurity(SecuritySettings value) {
        return withServer(server.withSecurity(value));
    }

    public VolumeServerConfig withServer(ServerSettings value) {
        return new VolumeServerConfig(
                value,
                publicPort,
                identity,
                masters,
                directories,
                indexDirectory,
                readMode,
                limits,
                statusPage,
                preStop,
                rotatesUploads,
                syncsAlways,
                warmsUp);
    }

    public VolumeServerConfig withPublicPort(OptionalInt value) {
        return new VolumeServerConfig(
                server,
                value,
                identity,
                masters,
                directories,
                indexDirectory,
                readMode,
                limits,
                statusPage,
                preStop,
                rotatesUploads,
                syncsAlways,
                warmsUp);
    }

    public VolumeServerConfig withIdentity(ServerIdentity value) {
        return new VolumeServerConfig(
                server,
                publicPort,
                value,
                masters,
                directories,
                indexDirectory,
                readMode,
                limits,
                statusPage,
                preStop,
                rotatesUploads,
                syncsAlways,
                warmsUp);
    }

    /** Returns a copy with the same volume limit for every data directory. */
    public VolumeServerConfig withMaxVolumes(int value) {
        return withDirectories(
                directories.stream().map(each -> each.withMaxVolumes(value)).toList());
    }

    VolumeServerConfig withDirectories(List<DataDirectorySettings> changed) {
        return new VolumeServerConfig(
                server,
                publicPort,
                identity,
                masters,
                changed,
                indexDirectory,
                readMode,
                limits,
                statusPage,
                preStop,
                rotatesUploads,
                syncsAlways,
                warmsUp);
    }

    public VolumeServerConfig withMasters(List<ServerAddress> value) {
        return new VolumeServerConfig(
                server,
                publicPort,
                identity,
                value,
                directories,
                indexDirectory,
                readMode,
                limits,
                statusPage,
                preStop,
                rotatesUploads,
                syncsAlways,
                warmsUp);
    }

    public VolumeServerConfig withIndexDirectory(Optional<Path> value) {
        return new VolumeServerConfig(
                server,
                publicPort,
                identity,
                masters,
                directories,
                value,
                readMode,
                limits,
                statusPage,
                preStop,
                rotatesUploads,
                syncsAlways,
                warmsUp);
    }

    public VolumeServerConfig withReadMode(ReadMode value) {
        return new VolumeServerConfig(
                server,
                publicPort,
                identity,
                masters,
                directories,
                indexDirectory,
                value,
                limits,
                statusPage,
                preStop,
                rotatesUploads,
                syncsAlways,
                warmsUp);
    }

    public VolumeServerConfig withLimits(Limits value) {
        return new VolumeServerConfig(
                server,
                publicPort,
                identity,
                masters,
                directories,
                indexDirectory,
                readMode,
                value,
                statusPage,
                preStop,
                rotatesUploads,
                syncsAlways,
                warmsUp);
    }

    public VolumeServerConfig withStatusPage(boolean value) {
        return new VolumeServerConfig(
                server,
                publicPort,
                identity,
                masters,
                directories,
                indexDirectory,
                readMode,
                limits,
                value,
                preStop,
                rotatesUploads,
                syncsAlways,
                warmsUp);
    }

    public VolumeServerConfig withPreStop(Duration value) {
        return new VolumeServerConfig(
                server,
                publicPort,
                identity,
                masters,
                directories,
                indexDirectory,
                readMode,
                limits,
                statusPage,
                value,
                rotatesUploads,
                syncsAlways,
                warmsUp);
    }

    public VolumeServerConfig withRotatesUploads(boolean value) {
        return new VolumeServerConfig(
                server,
                publicPort,
                identity,
                masters,
                directories,
                indexDirectory,
                readMode,
                limits,
                statusPage,
                preStop,
                value,
                syncsAlways,
                warmsUp);
    }

    public VolumeServerConfig withSyncsAlways(boolean value) {
        return new VolumeServerConfig(
                server,
                publicPort,
                identity,
                masters,
                directories,
                indexDirectory,
                readMode,
                limits,
                statusPage,
                preStop,
                rotatesUploads,
                value,
                warmsUp);
    }

    public VolumeServerConfig withWarmsUp(boolean value) {
        return new VolumeServerConfig(
                server,
                publicPort,
                identity,
                masters,
                directories,
                indexDirectory,
                readMode,
                limits,
                statusPage,
                preStop,
                rotatesUploads,
                syncsAlways,
                value);
    }
}
