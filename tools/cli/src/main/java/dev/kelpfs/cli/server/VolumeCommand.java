package dev.kelpfs.cli.server;

import dev.kelpfs.cli.command.Invocation;
import dev.kelpfs.cli.command.StartException;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.filer.cluster.ServerFactory;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.FlagTable;
import dev.kelpfs.flags.FlagValues;
import dev.kelpfs.serving.SecuritySettings;
import dev.kelpfs.volume.VolumeServerConfig;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/** The {@code weed volume} command. Source: docs/protocol/command-line.md, weed volume. */
public final class VolumeCommand implements ServingCommand {
    private static final String ROLE = "volume";
    private static final int MAX_IDLE_SECONDS = 1 << 24;

    private static final FlagTable FLAGS = FlagTable.of(Stream.of(
                    VolumeFlags.SHARED,
                    VolumeFlags.STANDALONE,
                    List.of(VolumeFlags.UNTRUSTED_ENDPOINTS.ignored(
                            "remote storage access from volume servers; filers read remote storage directly")),
                    ProcessFlags.ALL)
            .flatMap(List<Flag>::stream)
            .toList());

    @Override
    public String name() {
        return "volume";
    }

    @Override
    public String example() {
        return "-port=8080 -dir=/data -max=8 -master=localhost:9333";
    }

    @Override
    public String summary() {
        return "start a volume server";
    }

    @Override
    public String description() {
        return """
                The volume server stores files in local volumes and serves them over HTTP. It sends heartbeats to the
                masters, and keeps serving its data even if no master is reachable.""";
    }

    @Override
    public List<String> commonFlags() {
        return List.of(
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
                "metricsPort");
    }

    @Override
    public FlagTable flags() {
        return FLAGS;
    }

    @Override
    public List<String> files() {
        return List.of("volume");
    }

    @Override
    public Set<String> roles(FlagValues flags) {
        return Set.of(ROLE);
    }

    @Override
    public List<Component> components(Invocation invocation, Configuration configuration) throws StartException {
        return List.of(component(config(invocation, configuration)));
    }

    static Component component(VolumeServerConfig config) {
        return new Component("volume server", ROLE, ServerFactory.volumeServer(config));
    }

    static VolumeServerConfig config(Invocation invocation, Configuration configuration) throws StartException {
        ScopedFlags flags = new ScopedFlags(invocation.flags(), "");
        VolumeSettings settings = new VolumeSettings(flags, configuration);
        DirectoryFlags directories = new DirectoryFlags(invocation.context());
        HostAddresses hosts =
                HostAddresses.of(invocation.flags(), invocation.context().detectedHost());
        SecuritySettings security = ServerConfiguration.security(configuration, flags.text("whiteList"));
        return settings.config(new VolumeSettings.Process(
                hosts.settings(flags, flags.optionalPort("metricsPort"), security),
                masters(flags),
                directories.prepareAll("dir", flags.text("dir")),
                indexDirectory(settings, flags, directories),
                flags.text("dataCenter"),
                flags.text("rack"),
                idle(flags),
                settings.preStop()));
    }

    private static List<ServerAddress> masters(ScopedFlags flags) throws StartException {
        String legacy = flags.text("mserver");
        String flag = legacy.isEmpty() || flags.isGiven("master") ? "master" : "mserver";
        try {
            return ServerAddress.parseList(flags.text(flag));
        } catch (IllegalArgumentException e) {
            throw new StartException("-" + flag + ": " + e.getMessage(), e);
        }
    }

    /**
     * Returns the {@code -dir.idx} directory. Logs a warning if the flags request an index type other than the
     * in-memory one.
     */
    static Optional<Path> indexDirectory(VolumeSettings settings, ScopedFlags flags, DirectoryFlags directories)
            throws StartException {
        Optional<String> notice = settings.indexNotice();
        // Not a method reference: the log line would be attributed to a JDK class instead of this one.
        if (notice.isPresent()) LoggerFactory.getLogger(VolumeCommand.class).warn(notice.get());
        String text = flags.text("dir.idx");
        return text.isEmpty() ? Optional.empty() : Optional.of(directories.prepare(flags.name("dir.idx"), text));
    }

    /** Returns the value of {@code -idleTimeout}. */
    static Duration idle(ScopedFlags flags) throws StartException {
        return Duration.ofSeconds(flags.integer("idleTimeout", 1, MAX_IDLE_SECONDS));
    }
}
