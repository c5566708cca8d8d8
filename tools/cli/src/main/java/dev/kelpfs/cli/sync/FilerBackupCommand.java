package dev.kelpfs.cli.sync;

import dev.kelpfs.cli.command.Command;
import dev.kelpfs.cli.command.ConfigurationFiles;
import dev.kelpfs.cli.command.FilerAccess;
import dev.kelpfs.cli.command.InvalidArgumentsException;
import dev.kelpfs.cli.command.Invocation;
import dev.kelpfs.cli.command.ProcessContext;
import dev.kelpfs.cli.command.ToolRun;
import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.core.config.ConfigurationException;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.FlagValues;
import dev.kelpfs.sync.backup.Backup;
import dev.kelpfs.sync.backup.NamePatterns;
import dev.kelpfs.sync.backup.Sink;
import dev.kelpfs.sync.backup.SinkSettings;
import dev.kelpfs.sync.backup.SinkSettings.EnabledSink;
import dev.kelpfs.sync.backup.SinkSettings.FilerSink;
import dev.kelpfs.sync.follow.Follower;
import java.io.IOException;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/** The {@code weed filer.backup} command. Source: docs/protocol/command-line.md, Commands. */
public final class FilerBackupCommand {
    private static final List<Flag> OWN_FLAGS = List.of(
            Flag.text("filer", "localhost:8888", "filer address"),
            Flag.text("filerPath", "/", "directory to back up"),
            Flag.text("filerExcludePaths", "", "comma-separated directories whose contents are excluded"),
            Flag.text("filerExcludeFileNames", "", "comma-separated file name patterns to exclude; supports * and ?"),
            Flag.text(
                    "filerExcludePathPatterns",
                    "",
                    "comma-separated file and directory name patterns to exclude; supports * and ?"),
            Flag.text("filerExcludeFileName", "", "legacy: regular expression for file names to exclude"),
            Flag.toggle("filerProxy", false, "read data through the filer"),
            Flag.toggle("doDeleteFiles", false, "also apply deletions to the backup"),
            FollowerRun.TIME_AGO,
            Flag.toggle(
                    "initialSnapshot",
                    false,
                    "run a full backup into an empty directory, ignoring any saved checkpoint"),
            Flag.integer("retentionDays", 0, "remove dated directories older than this many days")
                    .rejected("cleanup of old dated directories"),
            Flag.toggle(
                    "disableErrorRetry",
                    false,
                    "no effect; failures are always logged and retried without blocking other files"),
            Flag.toggle("ignore404Error", true, "no effect; see -disableErrorRetry"),
            Flag.toggle("debug", false, "print changes").ignored("change printing; see filer.meta.tail"));

    public static final Command COMMAND = Command.named("filer.backup", "continuously back up a filer's files")
            .example("-filer=localhost:8888 -filerPath=/photos")
            .description("""
                Copies a filer's files to the sink enabled in replication.toml: first all existing files, then every change,
                until stopped. After a restart it resumes from the saved offset. A local backup contains plain files under
                their original names; restore them with weed filer.copy.

                    [sink.local]
                    enabled = true
                    directory = "/backup"

                A file that cannot be copied does not block the others: the error is logged and it is retried later.
                Progress is logged every minute.""")
            .flags(OWN_FLAGS)
            .flags(FollowerRun.FLAGS)
            .runs(ToolRun.of(FilerBackupCommand::backUp));

    private FilerBackupCommand() {}

    private static boolean backUp(Invocation invocation, ToolRun tool)
            throws IOException, InvalidArgumentsException, ConfigurationException, InterruptedException {
        ProcessContext context = invocation.context();
        Configuration configuration = ConfigurationFiles.of(invocation).load(List.of("replication"));
        configuration.warnings().forEach(tool::printMessage);
        Optional<FilerSink> cluster = SinkSettings.filer(configuration);
        if (cluster.isPresent()) return backUp(invocation, tool, cluster.get());
        EnabledSink chosen = SinkSettings.choose(configuration, context.disk().get(), context.files());
        Backup.Options options = options(invocation, chosen.isDated());
        try (Sink sink = chosen.sink();
                FilerClient filer = FilerAccess.await(invocation, tool, "filer");
                Follower backup = Backup.start(
                        filer,
                        sink,
                        options,
                        context.clock(),
                        context.ticker(),
                        context.random().get())) {
            return FollowerRun.untilStopped(invocation, tool, List.of(backup));
        }
    }

    private static boolean backUp(Invocation invocation, ToolRun tool, FilerSink sink)
            throws IOException, InvalidArgumentsException, InterruptedException {
        for (String flag : List.of("filerExcludeFileNames", "filerExcludePathPatterns", "filerExcludeFileName")) {
            if (!invocation.flags().text(flag).isEmpty())
                throw new InvalidArgumentsException(
                        "-" + flag + " is not supported with [sink.filer], which can exclude only whole directories");
        }
        ProcessContext context = invocation.context();
        Backup.Options options = options(invocation, false);
        try (FilerClient source = FilerAccess.await(invocation, tool, "filer");
                FilerClient target = FilerAccess.await(tool, List.of(sink.address()));
                Follower backup = FilerSinks.of(invocation.flags().text("filer"), source, target, sink, options)
                        .start(
                                context.clock(),
                                context.ticker(),
                                context.random().get())) {
            return FollowerRun.untilStopped(invocation, tool, List.of(backup));
        }
    }

    private static Backup.Options options(Invocation invocation, boolean isDated) throws InvalidArgumentsException {
        FlagValues flags = invocation.flags();
        Predicate<String> isExcluded = new NamePatterns(flags.list("filerExcludeFileNames"))
                .onName()
                .or(new NamePatterns(flags.list("filerExcludePathPatterns")).onAnyPart())
                .or(nameExpression(flags.text("filerExcludeFileName")));
        return new Backup.Options(
                FilerAccess.path(flags, "filerPath"),
                FilerAccess.paths(flags, "filerExcludePaths"),
                isExcluded,
                flags.isOn("doDeleteFiles"),
                isDated ? Optional.of(ZoneId.systemDefault()) : Optional.empty(),
                FollowerRun.bytesPerSecond(flags),
                FollowerRun.from(invocation),
                flags.isOn("initialSnapshot"));
    }

    private static Predicate<String> nameExpression(String text) throws InvalidArgumentsException {
        if (text.isEmpty()) return path -> false;
        try {
            Pattern pattern = Pattern.compile(text);
            return path ->
                    pattern.matcher(path.substring(path.lastIndexOf('/') + 1)).find();
        } catch (PatternSyntaxException e) {
            throw new InvalidArgumentsException("-filerExcludeFileName: " + e.getMessage());
        }
    }
}
