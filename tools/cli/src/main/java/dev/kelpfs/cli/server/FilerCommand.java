package dev.kelpfs.cli.server;

import dev.kelpfs.cli.command.Command;
import dev.kelpfs.cli.command.StartException;
import dev.kelpfs.core.Durability;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.config.ConfigurationException;
import dev.kelpfs.filer.FilerConfig;
import dev.kelpfs.filer.FilerKeys;
import dev.kelpfs.filer.http.HttpSettings;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.FlagValues;
import dev.kelpfs.flags.SettingSource;
import dev.kelpfs.namespace.rules.DefaultPlacement;
import dev.kelpfs.namespace.store.external.DatabaseConfig;
import dev.kelpfs.remote.EndpointPolicy;
import dev.kelpfs.serving.ServerSettings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/** The {@code weed filer} command. Source: docs/protocol/command-line.md, weed filer. */
public final class FilerCommand {
    static final String ROLE = "filer";

    /** Has no prefix in {@code weed server}, because it also governs the gateways. */
    static final Flag DURABILITY = Flag.text(
            "durability",
            Durability.DURABLE.toString(),
            "durable syncs data and metadata before the filer or a gateway acknowledges a change;"
                    + " relaxed is faster, but a power loss can undo the last seconds");

    public static final Command COMMAND = Command.named(
                    "filer", "start a filer, which provides a file system namespace")
            .example("-port=8888 -master=localhost:9333")
            .description("""
                The filer stores file and directory metadata, and keeps file data on volume servers. Once it is running,
                  curl -F file=@photo.jpg http://localhost:8888/pictures/
                stores a file, and http://localhost:8888/pictures/ lists it. Metadata is stored under -defaultStoreDir
                and must survive restarts: without it, the stored data cannot be mapped back to files.
                Further filers with the same masters and empty stores replicate it; three fail over automatically.""")
            .flags(FilerCommand::sharedFlags)
            .flags(FilerCommand::gatewayFlags)
            .flags(DURABILITY)
            .flags(
                    Flag.text("master", "localhost:9333", "master addresses, such as a:9333,b:9333"),
                    Flag.text("defaultStoreDir", ".", "directory for the filer's metadata store"),
                    Flag.integer("port.readonly", 0, "additional read-only HTTP port; 0 for none"),
                    Flag.text("dataCenter", "", "preferred data center for new data"),
                    Flag.text("rack", "", "preferred rack for new data"),
                    Flag.toggle(
                            "allowUntrustedRemoteEndpoints", false, "allow remote storage endpoints on any network"),
                    Flag.toggle("disableHttp", false, "serve only gRPC").rejected("gRPC-only filer mode"),
                    Flag.toggle("s3", false, "also start an S3 gateway"),
                    Flag.toggle("webdav", false, "also start a WebDAV server"),
                    Flag.toggle("sftp", false, "also start an SFTP server"))
            .flags(ProcessFlags.ALL)
            .flags(UnsupportedServiceFlags.FILER_FLAGS)
            .commonFlags(
                    "master",
                    "defaultStoreDir",
                    "ip",
                    "ip.bind",
                    "port",
                    "defaultReplicaPlacement",
                    "collection",
                    "maxMB",
                    "s3")
            .runs(new Servers(
                    List.of("filer", "notification"),
                    flags -> withGateways(flags, Set.of(ROLE)),
                    FilerCommand::components));

    private FilerCommand() {}

    /** Returns the flags that {@code weed server} also accepts, with a prefix. */
    static List<Flag> sharedFlags() {
        return ServerSetup.concat(
                FilerConfig.flags(),
                Flag.integer("port", 8888, "HTTP port"),
                Flag.integer("port.grpc", 0, "gRPC port; 0 uses the HTTP port plus 10000"),
                Flag.text("collection", "", "default collection for files without a bucket or path rule"),
                Flag.text(
                        "defaultReplicaPlacement",
                        "",
                        "default replication, such as 001; empty uses the master's default"),
                Flag.text("disk", "", "default disk type, such as ssd"),
                Flag.text(
                        "localSocket",
                        "",
                        "Unix socket for local HTTP access; defaults to /tmp/seaweedfs-filer-<port>.sock"));
    }

    /** Returns the flags of the gateways that can run beside a filer. */
    static List<Flag> gatewayFlags() {
        List<Flag> flags = new ArrayList<>(ServerSetup.prefixed(S3Command.PREFIX, S3Command.sharedFlags()));
        flags.addAll(ServerSetup.prefixed(WebDavCommand.PREFIX, WebDavCommand.sharedFlags()));
        flags.addAll(ServerSetup.prefixed(SftpCommand.PREFIX, SftpCommand.sharedFlags()));
        return flags;
    }

    /** Returns the given roles plus those of the gateways that the flags enable. */
    static Set<String> withGateways(FlagValues flags, Set<String> others) {
        Set<String> roles = new TreeSet<>(others);
        for (String gateway : List.of(S3Command.ROLE, WebDavCommand.ROLE, SftpCommand.ROLE)) {
            if (flags.isOn(gateway)) roles.add(gateway);
        }
        return roles;
    }

    private static List<Component> components(ServerSetup setup) throws StartException {
        SettingSource flags = setup.flags();
        ServerSettings server = setup.server();
        List<ServerAddress> masters = setup.addresses("master");
        String storeDirectory = flags.text("defaultStoreDir");
        Path directory = new MetadataDirectory(setup.context())
                .find(
                        setup.configuration(),
                        () -> setup.directories().prepare("defaultStoreDir", storeDirectory),
                        storeDirectory);
        StandbyFiler filer = new StandbyFiler(config(setup, flags, server, masters, directory)
                .with(HttpSettings.READ_ONLY_PORT, flags.optionalPort("port.readonly"))
                .with(FilerConfig.REMOTE_ENDPOINTS, endpoints(flags.isOn("allowUntrustedRemoteEndpoints"))));
        List<Component> components =
                new ArrayList<>(List.of(FilerNotifications.of(filer.component(), setup.configuration())));
        if (flags.isOn(S3Command.ROLE))
            components.add(S3Command.gateway(setup, S3Command.config(setup, setup.hosts()))
                    .beside(filer));
        components.addAll(fileGateways(setup, setup.hosts(), gateway -> gateway.beside(filer)));
        return components;
    }

    /**
     * Returns the settings in the filer's flags, which have a prefix in {@code weed server}.
     *
     * @param directory the directory that holds the metadata store
     */
    static FilerConfig config(
            ServerSetup setup, SettingSource flags, ServerSettings server, List<ServerAddress> masters, Path directory)
            throws StartException {
        SettingSource process = setup.flags();
        DefaultPlacement placement = new DefaultPlacement(
                flags.text("collection"),
                flags.text("defaultReplicaPlacement"),
                flags.text("disk"),
                process.text("dataCenter"),
                process.text("rack"));
        FilerConfig config = FilerConfig.of(
                        LocalSocketFlag.apply(flags, server, ROLE), masters, directory.resolve(MetadataDirectory.STORE))
                .with(FilerConfig.PLACEMENT, placement)
                .with(FilerConfig.ENCRYPTION, S3Command.sharedKeys(setup))
                .with(FilerConfig.DURABILITY, Durability.parse(process.text(DURABILITY.name())));
        return ServerSetup.read(config, flags).with(FilerConfig.DATABASE, database(setup, directory));
    }

    private static Optional<DatabaseConfig> database(ServerSetup setup, Path directory) throws StartException {
        try {
            Optional<String> section = FilerKeys.database(setup.configuration());
            if (section.isPresent())
                return Optional.of(StoreLibraries.choice(
                        section.get(), setup.configuration(), setup.context().files()));
        } catch (ConfigurationException e) {
            throw new StartException(String.valueOf(e.getMessage()), e);
        }
        new MetadataDirectory(setup.context()).requireNoSeaweedStore(directory);
        return Optional.empty();
    }

    /** Returns whether {@code filer.toml} selects a database or the directory of the embedded store. */
    static boolean hasConfiguredStore(ServerSetup setup) throws StartException {
        try {
            return FilerKeys.database(setup.configuration()).isPresent()
                    || FilerKeys.directoryKey(setup.configuration()).isPresent();
        } catch (ConfigurationException e) {
            throw new StartException(String.valueOf(e.getMessage()), e);
        }
    }

    static EndpointPolicy endpoints(boolean allowsUntrusted) {
        return allowsUntrusted ? EndpointPolicy.ANY : EndpointPolicy.CONFIGURED;
    }

    /** Returns the WebDAV and SFTP servers that the flags enable beside a filer. They share the S3 gateway's identities. */
    static List<Component> fileGateways(ServerSetup setup, HostAddresses hosts, Function<Gateway, Component> connect)
            throws StartException {
        List<Component> gateways = new ArrayList<>();
        if (setup.flags().isOn(WebDavCommand.ROLE)) {
            SettingSource flags = setup.flags(WebDavCommand.PREFIX);
            ServerSettings server = hosts.withoutGrpc(flags, OptionalInt.empty(), setup.security());
            gateways.add(connect.apply(WebDavCommand.gateway(flags, server, S3Command.sharedIdentities(setup))));
        }
        if (setup.flags().isOn(SftpCommand.ROLE)) {
            SettingSource flags = setup.flags(SftpCommand.PREFIX);
            ServerSettings server = hosts.withoutGrpc(flags, OptionalInt.empty(), setup.security());
            gateways.add(connect.apply(SftpCommand.gateway(setup, flags, server, S3Command.sharedIdentities(setup))));
        }
        return gateways;
    }
}
