package dev.kelpfs.cli.server;

import dev.kelpfs.cli.command.Command;
import dev.kelpfs.cli.command.ExitCode;
import dev.kelpfs.cli.command.FilerAccess;
import dev.kelpfs.cli.command.InvalidArgumentsException;
import dev.kelpfs.cli.command.Invocation;
import dev.kelpfs.cli.command.StartException;
import dev.kelpfs.cli.command.ToolRun;
import dev.kelpfs.core.PeriodicTask;
import dev.kelpfs.core.config.LocalPath;
import dev.kelpfs.filer.StoreMigration;
import dev.kelpfs.filer.copy.MetadataCopy;
import dev.kelpfs.filer.copy.MetadataCopy.Verdict;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.shell.command.Progress;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** The {@code weed filer.migrate} command. Specific to Kelp. */
public final class FilerMigrateCommand {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
    /** Minimum time without changes before the filer is considered to have no writers. */
    private static final Duration QUIET_PERIOD = Duration.ofSeconds(5);

    public static final Command COMMAND = Command.named(
                    "filer.migrate", "migrate a running filer's metadata to another store")
            .example("-filer=localhost:8888 -to=/etc/seaweedfs/new")
            .description("""
                Copies all metadata to the store configured by another filer.toml, then follows changes until stopped.
                The filer stays online. If interrupted, rerun the command to resume.

                To switch, stop all clients that write to the filer, stop this command, and run it again with -final.
                When that succeeds, stop the old filer and start one with the new filer.toml. The new filer does not
                receive changes that the old one accepts after the verification.

                Exits with 0 only if -final verified the new store and the filer had no changes for at least 5 seconds,
                with 2 if changes may be missing, and with 1 if the copy failed.""")
            .flags(
                    Flag.text("filer", "localhost:8888", "address of the running source filer"),
                    Flag.text("to", "", "directory containing the filer.toml that configures the new store"),
                    Flag.toggle(
                            "final",
                            false,
                            "all writers are stopped: copy the last changes, verify the new store and exit"),
                    Flag.text(
                            "defaultStoreDir",
                            ".",
                            "directory for the new store, if filer.toml does not configure a database"))
            .quiet()
            .runs(FilerMigrateCommand::run);

    private FilerMigrateCommand() {}

    private static ExitCode run(Invocation invocation) throws StartException {
        ToolRun tool = new ToolRun(invocation);
        StoreMigration.Target target = target(invocation);
        return tool.compare(() -> migrate(invocation, tool, target));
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
        try (FilerClient source = FilerAccess.connect(tool, List.of(CopyCommands.filer(invocation)))) {
            return CopyCommands.run(invocation, tool, source, target, copy -> {
                catchUp(invocation, copy);
                if (invocation.flags().isOn("final")) return verify(invocation, copy);
                CopyCommands.follow(invocation.context(), tool, copy);
                invocation
                        .context()
                        .out()
                        .println("the migration is not finished; stop all writers, then run the command with -final");
                return false;
            });
        }
    }

    private static void catchUp(Invocation invocation, MetadataCopy copy) throws IOException {
        try (Progress progress = invocation.progress("copying", "entries")) {
            PeriodicTask counting = new PeriodicTask(
                    "counting entries",
                    Thread.ofVirtual().factory(),
                    invocation.context().ticker(),
                    POLL_INTERVAL,
                    () -> progress.setItemsDone(copy.applied()));
            try (PeriodicTask _ = counting.start()) {
                copy.catchUp();
            }
        }
        invocation.context().out().println("copied " + copy.applied() + " entries");
    }

    private static boolean verify(Invocation invocation, MetadataCopy copy) throws IOException {
        Verdict verdict;
        try (Progress _ = invocation.progress("comparing", "")) {
            verdict = copy.verify(QUIET_PERIOD);
        }
        PrintStream out = invocation.context().out();
        switch (verdict) {
            case Verdict.Equal equal ->
                out.println(
                        "all " + equal.directories()
                                + " directories match. Stop the old filer before any client writes to it, then start one with the new filer.toml");
            case Verdict.Changing _ ->
                out.println("the filer is still being written to; stop all writers, then run the command again");
            case Verdict.Different different -> {
                different.directories().forEach(directory -> out.println("differs: " + directory));
                out.println(
                        "the stores differ; check that both machines have the same time, then run the command again");
            }
        }
        return verdict instanceof Verdict.Equal;
    }
}
