package dev.kelpfs.cli.server;

import dev.kelpfs.cli.command.Command;
import dev.kelpfs.cli.command.StartException;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.filer.cluster.ServerFactory;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.SettingSource;
import dev.kelpfs.serving.ServerSettings;
import dev.kelpfs.volume.ServerIdentity;
import dev.kelpfs.volume.VolumeServerConfig;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.slf4j.LoggerFactory;

/** The {@code weed volume} command. Source: docs/protocol/command-line.md, weed volume. */
public final class VolumeCommand {
    private static final String ROLE = "volume";
    private static final int MAX_IDLE_SECONDS = 1 << 24;

    /** Index types that SeaweedFS accepts. Kelp uses the same in-memory index for all of them. */
    private static final List<String> INDEX_KINDS = List.of("memory", "leveldb", "leveldbMedium", "leveldbLarge");

    /**
     * Unlike the shared flags, this flag has the {@code volume.} prefix in both {@code weed volume} and
     * {@code weed server}.
     */
    static final Flag UNTRUSTED_ENDPOINTS =
            Flag.toggle("volume.allowUntrustedRemoteEndpoints", false, "allow remote storage endpoints on any network");

    public static final Command COMMAND = Command.named("volume", "start a volume server")
            .example("-port=8080 -dir=/data -max=8 -master=localhost:9333")
            .description("""
                The volume server stores files in local volumes and serves them over HTTP. It sends heartbeats to the
                masters, and keeps serving its data even if no master is reachable.""")
            .flags(VolumeCommand::sharedFlags)
            .flags(UNTRUSTED_ENDPOINTS.ignored(
                    "remote storage access from volume servers; filers read remote storage directly"))
            .flags(
                    Flag.text("master", "localhost:9333", "master addresses, e.g. a:9333,b:9333"),
                    Flag.text("mserver", "", "legacy alias for -master"),
                    Flag.text("dir", "", "data directories, e.g. /a,/b; defaults to the system temp directory"),
                    Flag.text("dataCenter", "", "data center of this server"),
                    Flag.text("rack", "", "rack of this server"),
                    Flag.integer("idleTimeout", 30, "idle connection timeout, in seconds"),
                    Flag.integer("pulseSeconds", 5, "accepted for compatibility")
                            .ignored("heartbeat interval other than 5 seconds"))
            .flags(ProcessFlags.ALL)
            .commonFlags(
                    "dir",
                    "master",
                    "ip",
                    "ip.bind",
                    "port",
                    "max",
                    "dataCenter",
                    "rack",
                    "minFreeSpace",
                    "publicUrl",
                    "metricsPort")
            .runs(new Servers(List.of("volume"), _ -> Set.of(ROLE), setup -> List.of(component(config(setup)))));

    private VolumeCommand() {}

    /** Returns the flags that {@code weed server} also accepts, with a prefix. */
    static List<Flag> sharedFlags() {
        return ServerSetup.concat(
                VolumeServerConfig.flags(),
                Flag.integer("port", 8080, "HTTP port"),
                Flag.integer("port.grpc", 0, "gRPC port; 0 means the HTTP port plus 10000"),
                Flag.integer("port.public", 0, "additional read-only HTTP port; 0 disables it"),
                Flag.text("id", "", "stable server id; defaults to ip:port"),
                Flag.text("publicUrl", "", "address advertised to clients; defaults to ip:port.public"),
                Flag.text("max", "0", "maximum volumes per directory, e.g. 8,100; 0 derives the limit from free space"),
                Flag.text("disk", "", "disk type per directory, e.g. hdd,ssd"),
                Flag.text("tags", "", "tags per directory; separate directories with commas and tags with colons"),
                Flag.text("minFreeSpacePercent", "1", "legacy form of -minFreeSpace, in percent"),
                Flag.text(
                        "minFreeSpace",
                        "",
                        "minimum free space, below which a directory becomes read-only: a percentage up to 100, or a"
                                + " size such as 10GiB"),
                Flag.text("dir.idx", "", "separate directory for index files"),
                Flag.text("index", "memory", "index type: memory, leveldb, leveldbMedium, leveldbLarge"),
                Flag.integer("index.leveldbTimeout", 0, "idle hours before an index is unloaded; 0 means never")
                        .ignored("index unloading; indexes stay in memory"),
                Flag.toggle(
                        "hasSlowRead", true, "accepted for compatibility; slow readers never block writers in Kelp"),
                Flag.integer("readBufferSizeMB", 4, "accepted for compatibility; Kelp does not need a read buffer"),
                Flag.toggle("pprof", false, "enable HTTP profiling")
                        .ignored("HTTP profiling; use jcmd and Flight Recorder"));
    }

    static Component component(VolumeServerConfig config) {
        return new Component("volume server", ROLE, ServerFactory.volumeServer(config));
    }

    static VolumeServerConfig config(ServerSetup setup) throws StartException {
        return config(
                setup,
                setup.flags(),
                setup.server(),
                setup.addresses(setup.masterFlag("mserver")),
                setup.directories().prepareAll("dir", setup.flags().text("dir")));
    }

    /** Returns the settings in the volume server's flags, which have a prefix in {@code weed server}. */
    static VolumeServerConfig config(
            ServerSetup setup,
            SettingSource flags,
            ServerSettings server,
            List<ServerAddress> masters,
            List<Path> directories)
            throws StartException {
        SettingSource process = setup.flags();
        checkIndexKind(flags);
        OptionalInt publicPort = flags.optionalPort("port.public");
        if (publicPort.orElse(0) == server.listeners().httpPort()) publicPort = OptionalInt.empty();
        ServerIdentity identity = new ServerIdentity(
                flags.text("id"), flags.text("publicUrl"), process.text("dataCenter"), process.text("rack"));
        return ServerSetup.read(
                        VolumeServerConfig.defaults(server.ip(), PerDirectoryFlag.settings(flags, directories)), flags)
                .withServer(server)
                .with(VolumeServerConfig.MASTERS, masters)
                .with(VolumeServerConfig.IDENTITY, identity)
                .with(VolumeServerConfig.PUBLIC_PORT, publicPort)
                .with(VolumeServerConfig.INDEX_DIRECTORY, indexDirectory(setup, flags))
                .with(
                        VolumeServerConfig.IDLE_TIMEOUT,
                        Duration.ofSeconds(process.integer("idleTimeout", 1, MAX_IDLE_SECONDS)));
    }

    private static Optional<Path> indexDirectory(ServerSetup setup, SettingSource flags) throws StartException {
        String text = flags.text("dir.idx");
        return text.isEmpty()
                ? Optional.empty()
                : Optional.of(setup.directories().prepareSetting(flags.name("dir.idx"), text));
    }

    /** Rejects an unknown index type, and warns about one that is replaced by the in-memory index. */
    private static void checkIndexKind(SettingSource flags) {
        String kind = flags.text("index");
        if (!INDEX_KINDS.contains(kind))
            throw flags.invalid("index", "must be one of " + String.join(", ", INDEX_KINDS) + ", got \"" + kind + "\"");
        if (!kind.equals(INDEX_KINDS.getFirst())) {
            LoggerFactory.getLogger(VolumeCommand.class)
                    .warn(flags.name("index") + "=" + kind + ": indexes are kept in memory in this release");
        }
    }
}
