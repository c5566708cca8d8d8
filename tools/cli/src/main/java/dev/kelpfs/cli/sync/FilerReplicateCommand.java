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
import dev.kelpfs.sync.backup.SinkSettings.FilerSink;
import dev.kelpfs.sync.follow.ChangeQueue;
import dev.kelpfs.sync.follow.Follower;
import dev.kelpfs.sync.notify.NotificationSettings;
import java.io.IOException;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;

/** The {@code weed filer.replicate} command. Source: docs/protocol/command-line.md, Commands. */
public final class FilerReplicateCommand {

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
        ServerAddress source = SinkSettings.grpcAddress(configuration, SOURCE);
        Optional<FilerSink> cluster = SinkSettings.filer(configuration);
        if (cluster.isPresent()) return replicate(invocation, tool, configuration, source, cluster.get());
        EnabledSink chosen = SinkSettings.choose(
                configuration,
                invocation.context().disk().get(),
                invocation.context().files());
        Backup.Options options = options(invocation, configuration, chosen.isDated());
        try (Sink sink = chosen.sink();
                ChangeQueue queue =
                        NotificationSettings.openSource(configuration, "filer.replicate " + sink.address());
                FilerClient filer = FilerAccess.await(tool, List.of(source));
                Follower follower = Backup.startFromQueue(
                        filer, queue, sink, options, invocation.context().ticker())) {
            return FollowerRun.untilStopped(invocation, tool, List.of(follower));
        }
    }

    private static boolean replicate(
            Invocation invocation, ToolRun tool, Configuration configuration, ServerAddress address, FilerSink sink)
            throws IOException, InvalidArgumentsException, ConfigurationException, InterruptedException {
        Backup.Options options = options(invocation, configuration, false);
        String group = "filer.replicate filer:" + sink.address() + sink.directory();
        try (ChangeQueue queue = NotificationSettings.openSource(configuration, group);
                FilerClient source = FilerAccess.await(tool, List.of(address));
                FilerClient target = FilerAccess.await(tool, List.of(sink.address()));
                Follower follower = FilerSinks.of(address.toString(), source, target, sink, options)
                        .startFromQueue(queue, invocation.context().ticker())) {
            return FollowerRun.untilStopped(invocation, tool, List.of(follower));
        }
    }

    private static Backup.Options options(Invocation invocation, Configuration configuration, boolean isDated)
            throws InvalidArgumentsException, ConfigurationException {
        return new Backup.Options(
                SinkSettings.directory(configuration, SOURCE),
                configuration.stringList(SOURCE + ".excludeDirectories"),
                path -> false,
                true,
                isDated ? Optional.of(ZoneId.systemDefault()) : Optional.empty(),
                FollowerRun.bytesPerSecond(invocation.flags()),
                Optional.empty(),
                false);
    }
}
