package dev.kelpfs.cli.server;

import dev.kelpfs.cli.command.Command;
import dev.kelpfs.cli.command.StartException;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.FlagValues;
import dev.kelpfs.s3.S3Config;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;

/**
 * The {@code weed server} command: a master, a volume server and, optionally, a filer and gateways in one process.
 * Source: docs/protocol/command-line.md, weed server.
 */
public final class ServerCommand {
    static final String MASTER = "master.";
    static final String VOLUME = "volume.";
    static final String FILER = "filer.";
    static final List<String> FILES = List.of("master", "volume", "filer", "notification");

    /** Default for {@code -filer.dirListLimit}, which is lower than in {@code weed filer}. */
    private static final String LIST_LIMIT = "1000";

    public static final Command COMMAND = Command.named(
                    "server", "start a master, a volume server and a filer in one process")
            .example("-dir=/data -ip=localhost -filer")
            .description("""
                Starts a master and a volume server in one process; -master=false or -volume=false disables one. Then
                  curl http://localhost:9333/dir/assign
                returns a file id and the address to upload it to. With -filer, files can also be stored by path:
                  curl -F file=@photo.jpg http://localhost:8888/pictures/
                -s3 adds an S3 gateway and prints an access key, -webdav a WebDAV server, -sftp an SFTP server, and
                -admin the web admin console. -master.ip is the master's name in the cluster; if -ip is not given,
                the whole process advertises that name.""")
            .flags(ServerCommand::flagList)
            .commonFlags(
                    "dir",
                    "ip",
                    "ip.bind",
                    "s3",
                    "filer",
                    "volume.max",
                    "master.defaultReplication",
                    "master.peers",
                    "master.port",
                    "volume.port",
                    "filer.port",
                    "s3.port",
                    "s3.config")
            .runs(new Servers(FILES, ServerCommand::roles, ServerCommand::components));

    private ServerCommand() {}

    static List<Flag> flagList() {
        List<Flag> flags = new ArrayList<>(ServerSetup.concat(
                ProcessFlags.ALL,
                Flag.toggle("master", true, "start the master"),
                Flag.toggle("volume", true, "start the volume server"),
                Flag.toggle("filer", false, "also start a filer, which provides a file system namespace"),
                Flag.toggle("s3", false, "start an S3 gateway; implies -filer"),
                Flag.toggle("webdav", false, "start a WebDAV server; implies -filer"),
                Flag.toggle("sftp", false, "start an SFTP server; implies -filer"),
                Flag.toggle("admin", false, "start the web admin console; implies -filer"),
                Flag.text("dir", "", "data directories, such as /a,/b; defaults to the system's temporary directory"),
                Flag.text(
                        "master.dir", "", "directory for the master's state; defaults to the first directory in -dir"),
                Flag.text(
                        "master.ip",
                        "",
                        "the master's host name or address as listed in -master.peers;"
                                + " without -ip, the whole process advertises it"),
                Flag.text("dataCenter", "", "data center of the volume server"),
                Flag.text("rack", "", "rack of the volume server"),
                Flag.integer("idleTimeout", 30, "seconds after which an idle connection is closed"),
                Flag.toggle(
                        "disableHttp",
                        false,
                        "the master serves clients only over gRPC; status and health checks stay on HTTP"),
                Flag.integer("filer.port.public", 0, "additional read-only HTTP port for the filer; 0 for none"),
                Flag.text("bucket", "", "buckets to create at startup if missing, such as a,b; defaults to S3_BUCKET"),
                Flag.text(
                        "tableBucket",
                        "",
                        "table buckets to create at startup if missing, such as a,b; defaults to S3_TABLE_BUCKET"),
                FilerCommand.DURABILITY,
                DiskServers.FLAG,
                VolumeCommand.UNTRUSTED_ENDPOINTS));
        flags.addAll(ServerSetup.prefixed(MASTER, MasterCommand.sharedFlags()));
        flags.addAll(ServerSetup.prefixed(VOLUME, VolumeCommand.sharedFlags()));
        flags.addAll(ServerSetup.prefixed(FILER, FilerCommand.sharedFlags()));
        flags.addAll(FilerCommand.gatewayFlags());
        List<Flag> console = ServerSetup.concat(
                AdminCommand.sharedFlags(), AdminCommand.DATA_DIRECTORY, AdminCommand.USER, AdminCommand.PASSWORD);
        flags.addAll(ServerSetup.prefixed(AdminCommand.PREFIX, console));
        flags.addAll(UnsupportedServiceFlags.ALL);
        flags.replaceAll(flag -> flag.name().equals("filer.dirListLimit") ? flag.withDefault(LIST_LIMIT) : flag);
        return flags;
    }

    static Set<String> roles(FlagValues flags) throws StartException {
        Set<String> roles = new TreeSet<>();
        for (String role : List.of("master", "volume", "filer")) {
            if (flags.isOn(role)) roles.add(role);
        }
        if (CombinedSettings.hasFiler(flags)) roles.add("filer");
        if (flags.isOn("admin")) roles.add(AdminCommand.ROLE);
        if (!roles.isEmpty()) return FilerCommand.withGateways(flags, roles);
        throw new StartException("-master=false and -volume=false leave nothing to start; enable at least one");
    }

    static List<Component> components(ServerSetup setup) throws StartException {
        CombinedSettings settings = new CombinedSettings(setup);
        List<Component> components = new ArrayList<>();
        boolean isMetadataOnDisks = settings.isMetadataOnDisks();
        if (!isMetadataOnDisks) settings.master().map(MasterCommand::component).ifPresent(components::add);
        if (settings.disks().isPresent())
            components.addAll(settings.disks().get().components(setup, settings));
        else settings.volume().map(VolumeCommand::component).ifPresent(components::add);
        Optional<StandbyFiler> filer =
                isMetadataOnDisks ? Optional.empty() : settings.filer().map(StandbyFiler::new);
        if (filer.isPresent()) components.add(FilerNotifications.of(filer.get().component(), setup.configuration()));
        // Every gateway implies a filer.
        Function<Gateway, Component> connect = gateway -> filer.map(gateway::beside)
                .orElseGet(() -> gateway.connectedTo(DiskServers.metadataServers(settings.filerServer())));
        Optional<S3Config> s3 = settings.s3();
        AtomicReference<String> s3Login = new AtomicReference<>("");
        AtomicReference<Optional<URI>> url = new AtomicReference<>(Optional.empty());
        s3.ifPresent(config -> components.add(connect.apply(S3Command.gateway(setup, config, s3Login::set))
                .onStarted(started -> url.set(Optional.of(URI.create(S3Command.url(started, config)))))));
        components.addAll(FilerCommand.fileGateways(setup, settings.hosts(), connect));
        AtomicReference<String> link = new AtomicReference<>("");
        settings.console(url::get)
                .ifPresent(config -> components.add(connect.apply(AdminCommand.gateway(config, link::set))));
        return StartMessage.after(
                components,
                s3,
                settings.storageLocation(),
                () -> s3Login.get()
                        + StartMessage.consoleLogin(
                                setup.flags(AdminCommand.PREFIX), Objects.requireNonNull(link.get())),
                setup.protection()::summary,
                setup.context().out());
    }
}
