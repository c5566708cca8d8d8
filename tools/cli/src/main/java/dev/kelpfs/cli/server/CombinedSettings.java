package dev.kelpfs.cli.server;

import dev.kelpfs.cli.command.Invocation;
import dev.kelpfs.cli.command.ProcessContext;
import dev.kelpfs.cli.command.StartException;
import dev.kelpfs.console.ConsoleConfig;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.core.config.LocalPath;
import dev.kelpfs.filer.FilerConfig;
import dev.kelpfs.flags.FlagValues;
import dev.kelpfs.identity.Identities;
import dev.kelpfs.master.MasterConfig;
import dev.kelpfs.master.MasterKeys;
import dev.kelpfs.s3.S3Config;
import dev.kelpfs.serving.SecuritySettings;
import dev.kelpfs.sftp.SftpConfig;
import dev.kelpfs.volume.VolumeServerConfig;
import dev.kelpfs.webdav.WebDavConfig;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Settings for the servers that {@code weed server} starts. Source: docs/protocol/command-line.md, weed server. */
final class CombinedSettings {
    private static final int VOLUMES_FOR_BUCKETS = 10_000;

    private final ProcessContext context;
    private final FlagValues flags;
    private final Configuration configuration;
    private final ScopedFlags common;
    private final ScopedFlags masterFlags;
    private final ScopedFlags volumeFlags;
    private final ScopedFlags filerFlags;
    private final DirectoryFlags directories;
    private final HostAddresses masterHosts;
    private final HostAddresses otherHosts;
    private final SecuritySettings security;
    private final List<Path> dataDirectories;

    CombinedSettings(Invocation invocation, Configuration configuration) throws StartException {
        this.context = invocation.context();
        this.flags = invocation.flags();
        this.configuration = configuration;
        this.common = new ScopedFlags(flags, "");
        this.masterFlags = new ScopedFlags(flags, ServerCommand.MASTER);
        this.volumeFlags = new ScopedFlags(flags, ServerCommand.VOLUME);
        this.filerFlags = new ScopedFlags(flags, ServerCommand.FILER);
        this.directories = new DirectoryFlags(invocation.context());
        String masterIp = flags.text("master.ip");
        HostAddresses defaultHosts = masterIp.isEmpty() || !flags.text("ip").isEmpty()
                ? HostAddresses.of(flags, invocation.context().detectedHost())
                : HostAddresses.of(flags, masterIp);
        this.otherHosts = defaultHosts;
        this.masterHosts = masterIp.isEmpty() ? defaultHosts : HostAddresses.of(flags, masterIp);
        this.security = ServerConfiguration.security(configuration, flags.text("whiteList"));
        this.dataDirectories = directories.prepareAll("dir", flags.text("dir"));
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
        boolean singleMaster = flags.text("master.peers").equals("none");
        if (!flags.isOn("master")) {
            if (!singleMaster) return Optional.empty();
            throw new StartException("-master.peers=none with -master=false leaves the volume server without a master;"
                    + " list the masters in -master.peers");
        }
        return Optional.of(new MasterSettings(masterFlags, configuration)
                .config(
                        masterHosts.settings(masterFlags, metricsPort(), security),
                        masterDirectory(),
                        !flags.isOn("disableHttp")));
    }

    /** Returns the volume server settings, or empty with {@code -volume=false}. */
    Optional<VolumeServerConfig> volume() throws StartException {
        if (!flags.isOn("volume")) return Optional.empty();
        VolumeSettings settings = new VolumeSettings(volumeFlags, configuration);
        VolumeServerConfig config = settings.config(new VolumeSettings.Process(
                otherHosts.settings(volumeFlags, flags.isOn("master") ? 0 : metricsPort(), security),
                masters(),
                dataDirectories,
                VolumeCommand.indexDirectory(settings, volumeFlags, directories),
                flags.text("dataCenter"),
                flags.text("rack"),
                VolumeCommand.idle(common),
                preStop(settings)));
        // Each bucket, collection and TTL needs its own volumes, and clients may create many buckets concurrently.
        boolean needsManyVolumes = hasFiler(flags);
        return Optional.of(
                needsManyVolumes && !volumeFlags.isGiven("max") ? config.withMaxVolumes(VOLUMES_FOR_BUCKETS) : config);
    }

    /** Returns the filer settings, or empty unless {@code -filer} or a service that needs a filer is enabled. */
    Optional<FilerConfig> filer() throws StartException {
        if (!hasFiler(flags)) return Optional.empty();
        boolean isStandalone = !flags.isOn("master") && !flags.isOn("volume");
        return Optional.of(new FilerSettings(filerFlags, configuration, context)
                .config(new FilerSettings.Process(
                        otherHosts.settings(filerFlags, isStandalone ? metricsPort() : 0, security),
                        masters(),
                        new MetadataDirectory(context)
                                .find(
                                        configuration,
                                        this::masterDirectory,
                                        masterDirectory().toString()),
                        filerFlags.optionalPort("port.public"),
                        flags.text("dataCenter"),
                        flags.text("rack"),
                        flags.isOn(VolumeFlags.UNTRUSTED_ENDPOINTS.name()))));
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
        ScopedFlags s3Flags = new ScopedFlags(flags, ServerCommand.S3);
        String buckets = flags.text("bucket").isEmpty()
                ? context.environment().getOrDefault("S3_BUCKET", "")
                : flags.text("bucket");
        return Optional.of(S3Settings.config(
                        s3Flags, configuration, context, otherHosts.of(s3Flags).settings(s3Flags, 0, security))
                .withBuckets(S3Settings.items(buckets)));
    }

    /** Returns the WebDAV settings, or empty unless {@code -webdav} is set. */
    Optional<WebDavConfig> webDav() throws StartException {
        if (!flags.isOn("webdav")) return Optional.empty();
        return Optional.of(WebDavSettings.config(
                new ScopedFlags(flags, ServerCommand.WEBDAV), context, otherHosts, security, identities()));
    }

    /** Returns the SFTP settings, or empty unless {@code -sftp} is set. */
    Optional<SftpConfig> sftp() throws StartException {
        if (!flags.isOn("sftp")) return Optional.empty();
        return Optional.of(SftpSettings.config(
                new ScopedFlags(flags, ServerCommand.SFTP), context, otherHosts, security, identities()));
    }

    /**
     * Returns the console settings, or empty unless {@code -admin} is set.
     *
     * @param gateway the in-process S3 gateway, once it has started
     */
    Optional<ConsoleConfig> console(Supplier<Optional<URI>> gateway) throws StartException {
        if (!flags.isOn("admin")) return Optional.empty();
        ScopedFlags adminFlags = new ScopedFlags(flags, ServerCommand.ADMIN);
        String directory = adminFlags.text("dataDir");
        return Optional.of(new ConsoleConfig(
                AdminSettings.server(
                        adminFlags, flags.text("ip.bind"), otherHosts.advertised(), OptionalInt.empty(), security),
                identities(),
                masters(),
                gateway,
                AdminSettings.gateway(adminFlags, "s3.url"),
                Optional.of(
                        directory.isEmpty() ? dataDirectories.getFirst().resolve("admin") : LocalPath.of(directory)),
                AdminSettings.options(
                        adminFlags,
                        AdminSettings.login(adminFlags.text("user"), adminFlags.text("password")),
                        configuration,
                        context.files())));
    }

    /** Returns the S3 gateway's identities, which all gateways share. */
    private Identities identities() throws StartException {
        return S3Settings.identities(new ScopedFlags(flags, ServerCommand.S3), context);
    }

    private Path masterDirectory() throws StartException {
        String configured = MasterKeys.directory(configuration).orElse(flags.text("master.dir"));
        return SpaceReserve.adjust(
                context.disk().get(),
                configured.isEmpty() ? dataDirectories.getFirst() : directories.prepare("master.dir", configured));
    }

    private List<ServerAddress> masters() throws StartException {
        List<ServerAddress> peers = new MasterSettings(masterFlags, configuration).peers();
        if (!peers.isEmpty()) return peers;
        int port = masterFlags.port("port");
        return List.of(new ServerAddress(masterHosts.advertised(), port, masterFlags.grpcPort(port)));
    }

    /**
     * Returns the pre-stop delay, which gives clients time to learn from the master that this server is leaving. If the
     * only master runs in this process, it stops too, so the delay is skipped unless the flag is set explicitly.
     */
    private Duration preStop(VolumeSettings settings) throws StartException {
        boolean skipDelay = flags.isOn("master") && masters().size() == 1 && !volumeFlags.isGiven("preStopSeconds");
        return skipDelay ? Duration.ZERO : settings.preStop();
    }

    /**
     * Returns the metrics port, which is shared by the whole process. If the process runs a master, the master listens
     * on this port.
     */
    private int metricsPort() throws StartException {
        return common.optionalPort("metricsPort");
    }
}
