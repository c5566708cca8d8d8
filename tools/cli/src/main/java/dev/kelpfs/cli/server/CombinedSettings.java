package dev.kelpfs.cli.server;

import dev.kelpfs.cli.command.StartException;
import dev.kelpfs.console.ConsoleConfig;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.config.CommaList;
import dev.kelpfs.core.config.LocalPath;
import dev.kelpfs.filer.FilerConfig;
import dev.kelpfs.filer.http.HttpSettings;
import dev.kelpfs.flags.FlagValues;
import dev.kelpfs.flags.SettingSource;
import dev.kelpfs.master.MasterConfig;
import dev.kelpfs.remote.EndpointPolicy;
import dev.kelpfs.s3.S3Config;
import dev.kelpfs.serving.SecuritySettings;
import dev.kelpfs.serving.ServerSettings;
import dev.kelpfs.volume.VolumeServerConfig;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Settings for the servers that {@code weed server} starts. Source: docs/protocol/command-line.md, weed server. */
final class CombinedSettings {
    private static final int VOLUMES_FOR_BUCKETS = 10_000;

    private final ServerSetup setup;
    private final FlagValues flags;
    private final SettingSource masterFlags;
    private final HostAddresses masterHosts;
    private final HostAddresses otherHosts;
    private final SecuritySettings security;
    private final Optional<DiskServers> disks;
    private final List<Path> dataDirectories;

    CombinedSettings(ServerSetup setup) throws StartException {
        this.setup = setup;
        this.flags = setup.invocation().flags();
        this.masterFlags = setup.flags(ServerCommand.MASTER);
        String masterIp = flags.text("master.ip");
        this.otherHosts =
                masterIp.isEmpty() || !flags.text("ip").isEmpty() ? setup.hosts() : HostAddresses.of(flags, masterIp);
        this.masterHosts = masterIp.isEmpty() ? otherHosts : HostAddresses.of(flags, masterIp);
        this.security = setup.security();
        this.disks = DiskServers.select(setup, this::metadataAddresses);
        // A lost disk must neither stop the start nor be recreated as an empty directory.
        this.dataDirectories = disks.isPresent()
                ? setup.directories().paths("dir", flags.text("dir"))
                : setup.directories().prepareAll("dir", flags.text("dir"));
    }

    /** Returns the servers of each disk, or empty if all directories belong to one server. */
    Optional<DiskServers> disks() {
        return disks;
    }

    /** Returns whether the disks have the masters and filers, in which case {@link #master} and {@link #filer()} do not apply. */
    boolean isMetadataOnDisks() {
        return disks.filter(DiskServers::holdsMetadata).isPresent();
    }

    ServerSettings masterServer() {
        return masterHosts.settings(masterFlags, setup.metricsPort(), security);
    }

    ServerSettings filerServer() {
        return server(setup.flags(ServerCommand.FILER), !flags.isOn("master") && !flags.isOn("volume"));
    }

    private Map<String, ServerAddress> metadataAddresses() {
        ServerAddress master = DiskServers.address(masterServer());
        return hasFiler(flags)
                ? Map.of("master", master, "filer", DiskServers.address(filerServer()))
                : Map.of("master", master);
    }

    /** Returns the addresses of all servers but the master. */
    HostAddresses hosts() {
        return otherHosts;
    }

    /** Describes where data and metadata are stored, for display. */
    String storageLocation() {
        String paths = dataDirectories.stream()
                .map(path -> path.toAbsolutePath().normalize().toString())
                .collect(Collectors.joining(", "));
        return flags.text("dir").isEmpty()
                ? paths + ", which many systems clear at boot; use -dir to choose another location"
                : paths;
    }

    /** Returns the master settings, or empty with {@code -master=false}. */
    Optional<MasterConfig> master() throws StartException {
        if (!flags.isOn("master")) {
            if (!flags.text("master.peers").equals("none")) return Optional.empty();
            throw new StartException("-master.peers=none with -master=false leaves the volume server without a master;"
                    + " list the masters in -master.peers");
        }
        return Optional.of(MasterCommand.config(setup, masterFlags, masterServer(), masterDirectory()));
    }

    /** Returns the volume server settings, or empty with {@code -volume=false}. */
    Optional<VolumeServerConfig> volume() throws StartException {
        if (!flags.isOn("volume")) return Optional.empty();
        SettingSource volumeFlags = setup.flags(ServerCommand.VOLUME);
        ServerSettings server = server(volumeFlags, !flags.isOn("master"));
        VolumeServerConfig config = VolumeCommand.config(setup, volumeFlags, server, masters(), dataDirectories);
        // The pre-stop delay gives clients time to learn from the master that this server is leaving. If the only
        // master runs in this process, it stops too.
        if (flags.isOn("master") && masters().size() == 1 && !volumeFlags.isGiven("preStopSeconds"))
            config = config.with(VolumeServerConfig.PRE_STOP, Duration.ZERO);
        // Each bucket, collection and TTL needs its own volumes, and clients may create many buckets concurrently.
        if (hasFiler(flags) && !volumeFlags.isGiven("max")) config = config.withMaxVolumes(VOLUMES_FOR_BUCKETS);
        return Optional.of(config);
    }

    /** Returns the filer settings, or empty unless {@code -filer} or a service that needs a filer is enabled. */
    Optional<FilerConfig> filer() throws StartException {
        if (!hasFiler(flags)) return Optional.empty();

        Path directory = new MetadataDirectory(setup.context())
                .find(
                        setup.configuration(),
                        this::masterDirectory,
                        masterDirectory().toString());
        return Optional.of(filer(filerServer(), directory));
    }

    /** Returns the settings of a filer that keeps its store in a directory. */
    FilerConfig filer(ServerSettings server, Path directory) throws StartException {
        SettingSource filerFlags = setup.flags(ServerCommand.FILER);
        EndpointPolicy endpoints = FilerCommand.endpoints(flags.isOn(VolumeCommand.UNTRUSTED_ENDPOINTS.name()));
        return FilerCommand.config(setup, filerFlags, server, masters(), directory)
                .with(HttpSettings.READ_ONLY_PORT, filerFlags.optionalPort("port.public"))
                .with(FilerConfig.REMOTE_ENDPOINTS, endpoints);
    }

    static boolean hasFiler(FlagValues flags) {
        return flags.isOn("filer")
                || flags.isOn("s3")
                || flags.isOn("webdav")
                || flags.isOn("sftp")
                || flags.isOn("admin");
    }

    /** Returns the S3 gateway settings, or empty unless {@code -s3} is set. */
    Optional<S3Config> s3() throws StartException {
        if (!flags.isOn("s3")) return Optional.empty();
        List<String> buckets = CommaList.split(setup.flags().textOrVariable("bucket", "S3_BUCKET"));
        return Optional.of(S3Command.config(setup, otherHosts)
                .with(S3Config.BUCKETS, buckets)
                .with(
                        S3Config.TABLE_BUCKETS,
                        CommaList.split(setup.flags().textOrVariable("tableBucket", "S3_TABLE_BUCKET"))));
    }

    /**
     * Returns the console settings, or empty unless {@code -admin} is set.
     *
     * @param gateway the in-process S3 gateway, once it has started
     */
    Optional<ConsoleConfig> console(Supplier<Optional<URI>> gateway) throws StartException {
        if (!flags.isOn("admin")) return Optional.empty();
        SettingSource adminFlags = setup.flags(AdminCommand.PREFIX);
        String given = adminFlags.text("dataDir");
        Path directory = given.isEmpty()
                ? disks.map(DiskServers::usableDirectory)
                        .orElse(dataDirectories.getFirst())
                        .resolve("admin")
                : LocalPath.of(given);
        ServerSettings server = AdminCommand.server(setup, adminFlags, otherHosts, OptionalInt.empty());
        ConsoleConfig config = new ConsoleConfig(server, S3Command.sharedIdentities(setup), masters())
                .with(ConsoleConfig.GATEWAY, gateway)
                .with(ConsoleConfig.DIRECTORY, Optional.of(directory))
                .with(ConsoleConfig.LOGIN, AdminCommand.login(adminFlags.text("user"), adminFlags.text("password")));
        return Optional.of(ServerSetup.read(config, adminFlags));
    }

    /**
     * Returns the addresses and security of a server other than the master.
     *
     * @param isFirst whether it is the first server of the process, which listens on the shared metrics port
     */
    private ServerSettings server(SettingSource serverFlags, boolean isFirst) {
        return otherHosts.settings(serverFlags, isFirst ? setup.metricsPort() : OptionalInt.empty(), security);
    }

    private Path masterDirectory() throws StartException {
        String configured = MasterCommand.directory(setup, "master.dir");
        return SpaceReserve.adjust(
                setup.context().disk().get(),
                configured.isEmpty() ? firstDirectory() : setup.directories().prepare("master.dir", configured));
    }

    /** Returns the default directory for metadata. Unlike a disk's volume server, its users cannot wait for it to return. */
    private Path firstDirectory() throws StartException {
        Path first = dataDirectories.getFirst();
        Optional<String> problem = disks.flatMap(servers -> servers.layout().problem(first));
        if (problem.isEmpty()) return first;
        throw new StartException("the first directory in -dir holds the metadata, but " + problem.get()
                + "; mount its disk or an empty replacement there");
    }

    private List<ServerAddress> masters() {
        if (isMetadataOnDisks()) return DiskServers.metadataServers(masterServer());
        List<ServerAddress> peers = masterFlags.parse("peers", MasterConfig::parsePeers);
        if (!peers.isEmpty()) return peers;
        return List.of(new ServerAddress(
                masterHosts.advertised(), masterFlags.port("port"), HostAddresses.grpcPort(masterFlags)));
    }
}
