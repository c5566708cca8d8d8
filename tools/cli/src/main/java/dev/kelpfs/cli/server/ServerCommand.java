package dev.kelpfs.cli.server;

import dev.kelpfs.cli.command.Invocation;
import dev.kelpfs.cli.command.StartException;
import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.FlagTable;
import dev.kelpfs.flags.FlagValues;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

/**
 * The {@code weed server} command: a master, a volume server and, optionally, a filer and gateways in one process.
 * Source: docs/protocol/command-line.md, weed server.
 */
public final class ServerCommand implements ServingCommand {
    static final String MASTER = "master.";
    static final String VOLUME = "volume.";
    static final String FILER = "filer.";
    static final String S3 = "s3.";
    static final String WEBDAV = "webdav.";
    static final String SFTP = "sftp.";
    static final String ADMIN = "admin.";

    /** Default for {@code -filer.dirListLimit}, which is lower than in {@code weed filer}. */
    private static final String LIST_LIMIT = "1000";

    private static final FlagTable FLAGS = FlagTable.of(flagList());

    @Override
    public String name() {
        return "server";
    }

    @Override
    public String example() {
        return "-dir=/data -ip=localhost -filer";
    }

    @Override
    public String summary() {
        return "start a master, a volume server and a filer in one process";
    }

    @Override
    public String description() {
        return """
                Starts a master and a volume server in one process; -master=false or -volume=false disables one. Then
                  curl http://localhost:9333/dir/assign
                returns a file id and the address to upload it to. With -filer, files can also be stored by path:
                  curl -F file=@photo.jpg http://localhost:8888/pictures/
                -s3 adds an S3 gateway and prints an access key, -webdav a WebDAV server, -sftp an SFTP server, and
                -admin the web admin console. -master.ip is the master's name in the cluster; if -ip is not given,
                the whole process advertises that name.""";
    }

    @Override
    public List<String> commonFlags() {
        return List.of(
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
                "s3.config");
    }

    @Override
    public FlagTable flags() {
        return FLAGS;
    }

    @Override
    public List<String> files() {
        return List.of("master", "volume", "filer", "notification");
    }

    @Override
    public Set<String> roles(FlagValues flags) throws StartException {
        Set<String> roles = new TreeSet<>();
        for (String role : List.of("master", "volume", "filer")) {
            if (flags.isOn(role)) roles.add(role);
        }
        if (CombinedSettings.hasFiler(flags)) roles.add("filer");
        if (flags.isOn("admin")) roles.add(AdminSettings.ROLE);
        if (!roles.isEmpty()) return FilerCommand.withGateways(flags, roles);
        throw new StartException("-master=false and -volume=false leave nothing to start; enable at least one");
    }

    @Override
    public List<Component> components(Invocation invocation, Configuration configuration) throws StartException {
        CombinedSettings settings = new CombinedSettings(invocation, configuration);
        List<Component> components = new ArrayList<>();
        settings.master().map(MasterCommand::component).ifPresent(components::add);
        settings.volume().map(VolumeCommand::component).ifPresent(components::add);
        Optional<StandbyFiler> filer = settings.filer().map(StandbyFiler::new);
        if (filer.isPresent()) components.add(FilerNotifications.of(filer.get().component(), configuration));
        // Every gateway implies a filer.
        AtomicReference<Optional<URI>> gateway = new AtomicReference<>(Optional.empty());
        settings.s3()
                .map(config -> S3Settings.component(
                                config,
                                filer.orElseThrow(),
                                invocation.context().out())
                        .onStarted(started -> gateway.set(Optional.of(URI.create(S3Settings.url(started, config))))))
                .ifPresent(components::add);
        settings.webDav()
                .map(config -> WebDavSettings.component(config, filer.orElseThrow()))
                .ifPresent(components::add);
        settings.sftp()
                .map(config -> SftpSettings.component(config, filer.orElseThrow()))
                .ifPresent(components::add);
        AtomicReference<String> link = new AtomicReference<>("");
        settings.console(gateway::get)
                .map(config -> AdminSettings.component(config, filer.orElseThrow(), link::set))
                .ifPresent(components::add);
        FlagValues flags = invocation.flags();
        boolean isS3Secure = !flags.text("s3.cert.file").isEmpty() && flags.integer("s3.port.https") == 0;
        return StartMessage.after(
                components,
                isS3Secure,
                settings.storageLocation(),
                link::get,
                invocation.context().out());
    }

    static List<Flag> flagList() {
        List<Flag> flags = new ArrayList<>(ProcessFlags.ALL);
        flags.add(Flag.toggle("master", true, "start the master"));
        flags.add(Flag.toggle("volume", true, "start the volume server"));
        flags.add(Flag.toggle("filer", false, "also start a filer, which provides a file system namespace"));
        flags.add(
                Flag.text("dir", "", "data directories, such as /a,/b; defaults to the system's temporary directory"));
        flags.add(Flag.text(
                "master.dir", "", "directory for the master's state; defaults to the first directory in -dir"));
        flags.add(Flag.text(
                "master.ip",
                "",
                "the master's host name or address as listed in -master.peers;"
                        + " without -ip, the whole process advertises it"));
        flags.add(Flag.text("dataCenter", "", "data center of the volume server"));
        flags.add(Flag.text("rack", "", "rack of the volume server"));
        flags.add(Flag.integer("idleTimeout", 30, "seconds after which an idle connection is closed"));
        flags.add(Flag.toggle(
                "disableHttp",
                false,
                "the master serves clients only over gRPC; status and health checks stay on HTTP"));
        MasterFlags.SHARED.forEach(flag -> flags.add(flag.named(MASTER + flag.name())));
        VolumeFlags.SHARED.forEach(flag -> flags.add(flag.named(VOLUME + flag.name())));
        FilerFlags.SHARED.forEach(flag -> {
            Flag adapted = flag.name().equals("dirListLimit") ? flag.withDefault(LIST_LIMIT) : flag;
            flags.add(adapted.named(FILER + flag.name()));
        });
        flags.add(FilerFlags.DURABILITY);
        flags.add(Flag.integer("filer.port.public", 0, "additional read-only HTTP port for the filer; 0 for none"));
        flags.add(VolumeFlags.UNTRUSTED_ENDPOINTS);
        flags.add(Flag.toggle("s3", false, "start an S3 gateway; implies -filer"));
        S3Flags.SHARED.forEach(flag -> flags.add(flag.named(S3 + flag.name())));
        flags.add(
                Flag.text("bucket", "", "buckets to create at startup if missing, such as a,b; defaults to S3_BUCKET"));
        flags.add(Flag.toggle("webdav", false, "start a WebDAV server; implies -filer"));
        WebDavFlags.SHARED.forEach(flag -> flags.add(flag.named(WEBDAV + flag.name())));
        flags.add(Flag.toggle("sftp", false, "start an SFTP server; implies -filer"));
        SftpFlags.SHARED.forEach(flag -> flags.add(flag.named(SFTP + flag.name())));
        flags.add(Flag.toggle("admin", false, "start the web admin console; implies -filer"));
        Stream.concat(AdminFlags.SHARED.stream(), AdminFlags.LOGINS.stream())
                .forEach(flag -> flags.add(flag.named(ADMIN + flag.name())));
        flags.addAll(UnsupportedServiceFlags.ALL);
        return flags;
    }
}
