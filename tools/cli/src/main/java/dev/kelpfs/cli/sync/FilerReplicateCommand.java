package dev.kelpfs.cli.sync;

import dev.kelpfs.cli.command.Command;
import dev.kelpfs.cli.command.ConfigurationFiles;
import dev.kelpfs.cli.command.FilerAccess;
import dev.kelpfs.cli.command.InvalidArgumentsException;
import dev.kelpfs.cli.command.Invocation;
import dev.kelpfs.cli.command.ToolRun;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.core.config.ConfigurationException;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.sync.backup.Backup;
import dev.kelpfs.sync.backup.Sink;
import dev.kelpfs.sync.backup.SinkSettings;
import dev.kelpfs.sync.backup.SinkSettings.EnabledSink;
import dev.kelpfs.sync.follow.ChangeQueue;
import dev.kelpfs.sync.follow.Follower;
import dev.kelpfs.sync.notify.NotificationSettings;
import java.io.IOException;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;

/** The {@code weed filer.replicate} command. Source: docs/protocol/command-line.md, Commands. */
public final class FilerReplicateCommand {
    private static final int GRPC_PORT_OFFSET = 10_000;
    private static final String SOURCE = "source.filer";

    public static final Command COMMAND = Command.named("filer.replicate", "replicate file changes from a Kafka topic")
            .description("""
                Consumes the changes that a filer publishes to the topic in notification.toml and copies the files to the
                sink enabled in replication.toml. If the filer is reachable, filer.backup does the same without Kafka and
                also copies existing files.""")
            .flags(FollowerRun.FLAGS)
            .runs(ToolRun.of(FilerReplicateCommand::replicate));

    private FilerReplicateCommand() {}

    private static boolean replicate(Invocation invocation, ToolRun tool)
            throws IOException, InvalidArgumentsException, ConfigurationException, InterruptedException {
        Configuration configuration = ConfigurationFiles.of(invocation).load(List.of("replication", "notification"));
        configuration.warnings().forEach(tool::printMessage);
        ServerAddress source = source(configuration);
        EnabledSink chosen = SinkSettings.choose(
                configuration,
                invocation.context().disk().get(),
                invocation.context().files());
        String directory = configuration.text(SOURCE + ".directory", "/");
        if (!directory.startsWith("/"))
            throw new ConfigurationException(SOURCE + ".directory must start with /, got " + directory);
        Backup.Options options = new Backup.Options(
                directory,
                configuration.stringList(SOURCE + ".excludeDirectories"),
                path -> false,
                true,
                chosen.isDated() ? Optional.of(ZoneId.systemDefault()) : Optional.empty(),
                FollowerRun.bytesPerSecond(invocation.flags()),
                Optional.empty(),
                false);
        try (Sink sink = chosen.sink();
                ChangeQueue queue =
                        NotificationSettings.openSource(configuration, "filer.replicate " + sink.address());
                FilerClient filer = FilerAccess.await(tool, List.of(source));
                Follower follower = Backup.startFromQueue(
                        filer, queue, sink, options, invocation.context().ticker())) {
            return FollowerRun.untilStopped(invocation, tool, List.of(follower));
        }
    }

    /** Parses the filer's gRPC address. The HTTP port is derived from it unless both ports are given. */
    private static ServerAddress source(Configuration configuration) throws ConfigurationException {
        String text = configuration.text(SOURCE + ".grpcAddress", "");
        int colon = text.lastIndexOf(':');
        String ports = text.substring(colon + 1);
        try {
            if (colon < 1) throw new IllegalArgumentException("missing port");
            if (ports.contains(".")) return ServerAddress.parse(text);
            int port = Integer.parseInt(ports);
            return ServerAddress.parse(text.substring(0, colon) + ":"
                    + (port > GRPC_PORT_OFFSET ? port - GRPC_PORT_OFFSET : port) + "." + port);
        } catch (IllegalArgumentException e) {
            throw new ConfigurationException(
                    SOURCE + ".grpcAddress must be the filer's gRPC address, e.g. localhost:18888, got \"" + text
                            + "\"",
                    e);
        }
    }
}
