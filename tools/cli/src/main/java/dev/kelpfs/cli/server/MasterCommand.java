package dev.kelpfs.cli.server;

import dev.kelpfs.cli.command.Command;
import dev.kelpfs.cli.command.StartException;
import dev.kelpfs.filer.cluster.ServerFactory;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.SettingSource;
import dev.kelpfs.master.MasterConfig;
import dev.kelpfs.serving.ServerSettings;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The {@code weed master} command. Source: docs/protocol/command-line.md, weed master. */
public final class MasterCommand {
    private static final String ROLE = "master";

    public static final Command COMMAND = Command.named(
                    "master", "start a master, which assigns file ids and tracks volume locations")
            .example("-port=9333")
            .description("""
                The master tracks volume servers and volume locations, assigns file ids and allocates new volumes.
                Clients query it over HTTP and gRPC; volume servers report to it. Its state is under -mdir and must
                survive restarts.""")
            .flags(MasterCommand::sharedFlags)
            .flags(
                    Flag.text(
                            "mdir",
                            "",
                            "directory for the master's state; defaults to the system's temporary directory"),
                    Flag.toggle(
                            "disableHttp",
                            false,
                            "serve clients only over gRPC; status and health checks stay on HTTP"),
                    Flag.integer("pulseSeconds", 5, "accepted for compatibility")
                            .ignored("configurable pulse interval; it is fixed at 5 seconds"))
            .flags(ProcessFlags.ALL)
            .commonFlags(
                    "mdir",
                    "ip",
                    "ip.bind",
                    "port",
                    "peers",
                    "defaultReplication",
                    "volumeSizeLimitMB",
                    "whiteList",
                    "metricsPort")
            .runs(new Servers(List.of("master"), _ -> Set.of(ROLE), setup -> List.of(component(config(setup)))));

    private MasterCommand() {}

    /** Returns the flags that {@code weed server} also accepts, with a prefix. */
    static List<Flag> sharedFlags() {
        return ServerSetup.concat(
                MasterConfig.flags(),
                Flag.integer("port", 9333, "HTTP port"),
                Flag.integer("port.grpc", 0, "gRPC port; 0 uses the HTTP port plus 10000"),
                Flag.toggle("resumeState", true, "resume from the existing state at startup")
                        .ignored("way to discard existing state; it is always used, so that ids are never reused"),
                Flag.toggle("raftHashicorp", false, "use SeaweedFS's alternative Raft library")
                        .ignored("alternative Raft library"),
                Flag.toggle("telemetry", true, "accepted for compatibility; Kelp never sends telemetry"),
                Flag.text("telemetry.url", "", "accepted for compatibility; Kelp never sends telemetry"));
    }

    static Component component(MasterConfig config) {
        return new Component(
                "master",
                ROLE,
                ServerFactory.master(config),
                Stream.<Component.Companion>concat(
                                Stream.of(ClusterHealthExport::start), MaintenanceScripts.of(config).stream())
                        .toList());
    }

    static MasterConfig config(ServerSetup setup) throws StartException {
        ServerSettings server = setup.server();
        Path directory = setup.directories().prepare("mdir", directory(setup, "mdir"));
        return config(
                setup,
                setup.flags(),
                server,
                SpaceReserve.adjust(setup.context().disk().get(), directory));
    }

    /** Returns the settings in the master's flags, which have a prefix in {@code weed server}. */
    static MasterConfig config(ServerSetup setup, SettingSource flags, ServerSettings server, Path directory)
            throws StartException {
        return ServerSetup.read(MasterConfig.defaults(server.ip(), directory), flags)
                .withServer(server)
                .with(MasterConfig.SERVES_HTTP, !setup.flags().isOn("disableHttp"));
    }

    /** Returns the state directory as written in {@code master.toml}, or else in the flag. */
    static String directory(ServerSetup setup, String flag) {
        String configured = setup.configuration().text("master.mdir", "");
        return configured.isEmpty() ? setup.flags().text(flag) : configured;
    }
}
