package dev.kelpfs.cli.server;

import dev.kelpfs.cli.command.Invocation;
import dev.kelpfs.cli.command.StartException;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.filer.FilerConfig;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.FlagTable;
import dev.kelpfs.flags.FlagValues;
import dev.kelpfs.s3.S3Config;
import dev.kelpfs.serving.SecuritySettings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The {@code weed filer} command. Source: docs/protocol/command-line.md, weed filer. */
public final class FilerCommand implements ServingCommand {
    static final String ROLE = "filer";

    private static final List<Flag> S3_FLAGS = S3Flags.SHARED.stream()
            .map(flag -> flag.named(ServerCommand.S3 + flag.name()))
            .toList();

    private static final List<Flag> WEBDAV_FLAGS = WebDavFlags.SHARED.stream()
            .map(flag -> flag.named(ServerCommand.WEBDAV + flag.name()))
            .toList();

    private static final List<Flag> SFTP_FLAGS = SftpFlags.SHARED.stream()
            .map(flag -> flag.named(ServerCommand.SFTP + flag.name()))
            .toList();

    private static final FlagTable FLAGS = FlagTable.of(Stream.of(
                    FilerFlags.SHARED,
                    FilerFlags.STANDALONE,
                    S3_FLAGS,
                    WEBDAV_FLAGS,
                    SFTP_FLAGS,
                    UnsupportedServiceFlags.FILER_FLAGS,
                    ProcessFlags.ALL)
            .flatMap(List<Flag>::stream)
            .toList());

    @Override
    public String name() {
        return "filer";
    }

    @Override
    public String example() {
        return "-port=8888 -master=localhost:9333";
    }

    @Override
    public String summary() {
        return "start a filer, which provides a file system namespace";
    }

    @Override
    public String description() {
        return """
                The filer stores file and directory metadata, and keeps file data on volume servers. Once it is running,
                  curl -F file=@photo.jpg http://localhost:8888/pictures/
                stores a file, and http://localhost:8888/pictures/ lists it. Metadata is stored under -defaultStoreDir
                and must survive restarts: without it, the stored data cannot be mapped back to files.
                Further filers with the same masters and empty stores replicate it; three fail over automatically.""";
    }

    @Override
    public List<String> commonFlags() {
        return List.of(
                "master",
                "defaultStoreDir",
                "ip",
                "ip.bind",
                "port",
                "defaultReplicaPlacement",
                "collection",
                "maxMB",
                "s3");
    }

    @Override
    public FlagTable flags() {
        return FLAGS;
    }

    @Override
    public List<String> files() {
        return List.of("filer", "notification");
    }

    @Override
    public Set<String> roles(FlagValues flags) {
        return withGateways(flags, Set.of(ROLE));
    }

    /** Returns the given roles plus those of the gateways that the flags enable. */
    static Set<String> withGateways(FlagValues flags, Set<String> others) {
        Set<String> roles = new TreeSet<>(others);
        for (String gateway : List.of(S3Settings.ROLE, WebDavSettings.ROLE, SftpSettings.ROLE)) {
            if (flags.isOn(gateway)) roles.add(gateway);
        }
        return roles;
    }

    @Override
    public List<Component> components(Invocation invocation, Configuration configuration) throws StartException {
        ScopedFlags flags = new ScopedFlags(invocation.flags(), "");
        SecuritySettings security = ServerConfiguration.security(configuration, flags.text("whiteList"));
        HostAddresses hosts =
                HostAddresses.of(invocation.flags(), invocation.context().detectedHost());
        FilerSettings settings = new FilerSettings(flags, configuration, invocation.context());
        FilerConfig config = settings.config(new FilerSettings.Process(
                hosts.settings(flags, flags.optionalPort("metricsPort"), security),
                masters(flags),
                directory(invocation, configuration, flags.text("defaultStoreDir")),
                flags.optionalPort("port.readonly"),
                flags.text("dataCenter"),
                flags.text("rack"),
                flags.isOn("allowUntrustedRemoteEndpoints")));
        StandbyFiler filer = new StandbyFiler(config);
        List<Component> components = new ArrayList<>(List.of(FilerNotifications.of(filer.component(), configuration)));
        ScopedFlags s3Flags = new ScopedFlags(invocation.flags(), ServerCommand.S3);
        if (flags.isOn("s3")) {
            S3Config s3 = S3Settings.config(
                    s3Flags,
                    configuration,
                    invocation.context(),
                    hosts.of(s3Flags).settings(s3Flags, 0, security));
            components.add(S3Settings.component(s3, filer, invocation.context().out()));
        }
        if (flags.isOn("webdav")) {
            components.add(WebDavSettings.component(
                    WebDavSettings.config(
                            new ScopedFlags(invocation.flags(), ServerCommand.WEBDAV),
                            invocation.context(),
                            hosts,
                            security,
                            S3Settings.identities(s3Flags, invocation.context())),
                    filer));
        }
        if (flags.isOn("sftp")) {
            components.add(SftpSettings.component(
                    SftpSettings.config(
                            new ScopedFlags(invocation.flags(), ServerCommand.SFTP),
                            invocation.context(),
                            hosts,
                            security,
                            S3Settings.identities(s3Flags, invocation.context())),
                    filer));
        }
        return components;
    }

    private static Path directory(Invocation invocation, Configuration configuration, String defaultDirectory)
            throws StartException {
        return new MetadataDirectory(invocation.context())
                .find(
                        configuration,
                        () -> new DirectoryFlags(invocation.context()).prepare("defaultStoreDir", defaultDirectory),
                        defaultDirectory);
    }

    private static List<ServerAddress> masters(ScopedFlags flags) throws StartException {
        try {
            return ServerAddress.parseList(flags.text("master"));
        } catch (IllegalArgumentException e) {
            throw new StartException("-master: " + e.getMessage(), e);
        }
    }
}
