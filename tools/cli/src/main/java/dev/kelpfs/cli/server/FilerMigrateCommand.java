package dev.kelpfs.cli.server;

import dev.kelpfs.cli.command.Command;
import dev.kelpfs.cli.command.ExitCode;
import dev.kelpfs.cli.command.Invocation;
import dev.kelpfs.cli.command.ProcessContext;
import dev.kelpfs.cli.command.StartException;
import dev.kelpfs.cli.tool.ClusterAccess;
import dev.kelpfs.cli.tool.FilerAccess;
import dev.kelpfs.cli.tool.InvalidArgumentsException;
import dev.kelpfs.cli.tool.ToolRun;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.config.ConfigurationException;
import dev.kelpfs.core.config.LocalPath;
import dev.kelpfs.filer.StoreMigration;
import dev.kelpfs.filer.replication.MetadataCopy;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.FlagTable;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.rpc.RpcRuntime;
import dev.kelpfs.shell.progress.Progress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** The {@code weed filer.migrate} command. Specific to Kelp. */
public final class FilerMigrateCommand implements Command {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    private static final FlagTable FLAGS = FlagTable.of(List.of(
            Flag.text("filer", "localhost:8888", "address of the running source filer"),
            Flag.text("to", "", "directory containing the filer.toml that configures the new store"),
            Flag.text(
                    "defaultStoreDir",
                    ".",
                    "directory for the new store, if filer.toml does not configure a database")));

    @Override
    public String name() {
        return "filer.migrate";
    }

    @Override
    public String example() {
        return "-filer=localhost:8888 -to=/etc/seaweedfs/new";
    }

    @Override
    public String summary() {
        return "migrate a running filer's metadata to another store";
    }

    @Override
    public String description() {
        return """
                Copies all metadata to the store configured by another filer.toml while following changes, compares the
                stores, and reports when to switch. The filer stays online. If interrupted, rerun the command to resume.

                To switch, start a filer with the new filer.toml alongside the old one. It follows the old filer, so
                nothing is lost. Move clients to it, and stop the old filer once cluster.filers in weed shell shows
                that both are in sync.

                Exits with 0 if the stores match, 2 if they differ, and 1 if the copy failed.""";
    }

    @Override
    public FlagTable flags() {
        return FLAGS;
    }

    @Override
    public boolean isQuiet() {
        return true;
    }

    @Override
    public ExitCode run(Invocation invocation) throws StartException {
        ToolRun tool = new ToolRun(invocation, name());
        StoreMigration.Target target = target(invocation);
        boolean[] isEqual = new boolean[1];
        ExitCode code = tool.run(() -> {
            isEqual[0] = migrate(invocation, tool, target);
            return true;
        });
        return code == ExitCode.OK && !isEqual[0] ? ExitCode.DIFFERENT : code;
    }

    private static StoreMigration.Target target(Invocation invocation) throws StartException {
        Path directory = LocalPath.of(invocation.flags().text("to"));
        // Look only in this directory: the usual search path would find the running filer's filer.toml.
        if (!Files.isRegularFile(directory.resolve("filer.toml"))) {
            throw new StartException("-to must be a directory that contains a filer.toml, got \"" + directory + "\"");
        }
        return TargetStore.of(
                invocation.context(),
                directory.resolve("filer.toml"),
                invocation.flags().text("defaultStoreDir"));
    }

    private static boolean migrate(Invocation invocation, ToolRun tool, StoreMigration.Target target)
            throws IOException, InvalidArgumentsException {
        ProcessContext context = invocation.context();
        // Fail fast if the filer is unreachable; the copy itself would wait indefinitely.
        FilerAccess.connect(invocation, tool, "filer").close();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
                RpcRuntime runtime = RpcRuntime.start(1, threads);
                RpcChannels channels = new RpcChannels(runtime, ClusterAccess.tls(invocation, tool::printMessage));
                StoreMigration migration = StoreMigration.open(
                        filer(invocation),
                        target,
                        new StoreMigration.Environment(
                                context.disk().get(),
                                context.clock(),
                                context.ticker(),
                                context.random().get(),
                                channels))) {
            MetadataCopy copy = migration.copy();
            try (Progress progress = invocation.progress("copying", "entries")) {
                Thread poller = Thread.ofVirtual().start(() -> count(context, copy, progress));
                try {
                    copy.copy();
                } finally {
                    poller.interrupt();
                }
            }
            context.out().println("copied " + copy.applied() + " entries; comparing");
            MetadataCopy.Comparison comparison;
            try (Progress _ = invocation.progress("comparing", "")) {
                comparison = copy.compare();
            }
            comparison.different().forEach(directory -> context.out().println("differs: " + directory));
            context.out()
                    .println(
                            comparison.different().isEmpty()
                                    ? "all " + comparison.directories()
                                            + " directories match. Start a filer with the new filer.toml alongside the old one, and"
                                            + " switch clients to it"
                                    : comparison.different().size() + " of " + comparison.directories()
                                            + " directories differ; run the command again");
            return comparison.different().isEmpty();
        } catch (ConfigurationException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private static void count(ProcessContext context, MetadataCopy copy, Progress progress) {
        try {
            while (true) {
                context.ticker().sleep(POLL_INTERVAL);
                progress.setItemsDone(copy.applied());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns the value of {@code -filer}. */
    static ServerAddress filer(Invocation invocation) throws InvalidArgumentsException {
        try {
            return ServerAddress.parse(invocation.flags().text("filer"));
        } catch (IllegalArgumentException e) {
            throw new InvalidArgumentsException("-filer: " + e.getMessage());
        }
    }
}
