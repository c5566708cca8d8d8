package dev.kelpfs.cli.sync;

import dev.kelpfs.cli.command.Command;
import dev.kelpfs.cli.command.FilerAccess;
import dev.kelpfs.cli.command.InvalidArgumentsException;
import dev.kelpfs.cli.command.Invocation;
import dev.kelpfs.cli.command.ProcessContext;
import dev.kelpfs.cli.command.ToolRun;
import dev.kelpfs.filerclient.FilerClient;
import dev.kelpfs.flags.Flag;
import dev.kelpfs.flags.FlagValues;
import dev.kelpfs.sync.cluster.ClusterSync;
import dev.kelpfs.sync.cluster.ClusterSync.Limits;
import dev.kelpfs.sync.cluster.ClusterSync.Side;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The {@code weed filer.sync} command. Source: docs/protocol/command-line.md, Commands. */
public final class FilerSyncCommand {
    private static final int MAX_CONCURRENCY = 1024;
    private static final int DEFAULT_CONCURRENCY = 32;
    private static final String PLACEMENT =
            "placement options for this command; use filer storage rules (fs.configure)";

    public static final Command COMMAND = Command.named(
                    "filer.sync", "continuously sync two clusters in both directions")
            .example("-a=filer1:8888 -b=filer2:8888")
            .description("""
                Replicates each cluster's changes to the other, usually within a second, until stopped. It can run on any
                host and be stopped at any time; it resumes from the saved offset. If a file was changed in both
                clusters, the last write wins.

                A file that cannot be copied does not block the others: the error is logged and it is retried later.
                Progress is logged per direction every minute; -o=json prints it every 10 seconds; -metricsPort serves metrics.""")
            .flags(allFlags())
            .runs(ToolRun.of(FilerSyncCommand::sync));

    private FilerSyncCommand() {}

    private static List<Flag> allFlags() {
        List<Flag> flags = new ArrayList<>(List.of(
                Flag.text("a", "", "filer address of cluster A"),
                Flag.text("b", "", "filer address of cluster B"),
                Flag.toggle("isActivePassive", false, "replicate one way only, from A to B"),
                Flag.integer(
                        "concurrency", DEFAULT_CONCURRENCY, "number of changes to apply in parallel, per direction"),
                Flag.integer(
                        "chunkConcurrency", DEFAULT_CONCURRENCY, "number of chunks to copy in parallel, per direction"),
                Flag.toggle("debug", false, "profiling").ignored("HTTP profiling"),
                Flag.integer("debug.port", 6060, "profiling port").ignored("HTTP profiling"),
                Flag.text("cpuprofile", "", "CPU profile output file").ignored("Go profiles"),
                Flag.text("memprofile", "", "memory profile output file").ignored("Go profiles")));
        flags.addAll(FollowerRun.FLAGS);
        for (String side : List.of("a", "b")) {
            String name = side.toUpperCase(Locale.ROOT);
            flags.addAll(List.of(
                    Flag.text(side + ".path", "/", "directory to sync on " + name),
                    Flag.text(
                            side + ".excludePaths",
                            "",
                            "comma-separated directories on " + name + " whose contents are excluded"),
                    Flag.integer(
                            side + ".fromTsMs",
                            0,
                            "replay changes on " + name + " starting at this time, in ms since the epoch"),
                    Flag.toggle(side + ".doDeleteFiles", true, "apply deletions from the other cluster to " + name),
                    Flag.text(side + ".security", "", "security.toml for " + name)
                            .rejected("per-cluster certificates"),
                    Flag.toggle(side + ".filerProxy", false, "read and write data on " + name + " through its filer"),
                    Flag.toggle(side + ".debug", false, "print changes on " + name)
                            .ignored("change printing; see filer.meta.tail"),
                    Flag.text(side + ".replication", "", "replication for data written to " + name)
                            .rejected(PLACEMENT),
                    Flag.text(side + ".collection", "", "collection for data written to " + name)
                            .rejected(PLACEMENT),
                    Flag.integer(side + ".ttlSec", 0, "TTL for data written to " + name)
                            .rejected(PLACEMENT),
                    Flag.text(side + ".disk", "", "disk type for data written to " + name)
                            .rejected(PLACEMENT)));
        }
        return flags;
    }

    private static boolean sync(Invocation invocation, ToolRun tool)
            throws IOException, InvalidArgumentsException, InterruptedException {
        ProcessContext context = invocation.context();
        FlagValues flags = invocation.flags();
        try (FilerClient a = FilerAccess.await(invocation, tool, "a");
                FilerClient b = FilerAccess.await(invocation, tool, "b");
                ClusterSync sync = ClusterSync.start(
                        side(flags, "a", a),
                        side(flags, "b", b),
                        !flags.isOn("isActivePassive"),
                        new Limits(
                                parallel(flags, "concurrency"),
                                parallel(flags, "chunkConcurrency"),
                                FollowerRun.bytesPerSecond(flags)),
                        context.clock(),
                        context.ticker(),
                        context.random().get())) {
            return FollowerRun.untilStopped(invocation, tool, sync.followers());
        }
    }

    private static Side side(FlagValues flags, String side, FilerClient filer) throws InvalidArgumentsException {
        long fromMillis = flags.integer(side + ".fromTsMs");
        return new Side(
                flags.text(side),
                filer,
                FilerAccess.path(flags, side + ".path"),
                FilerAccess.paths(flags, side + ".excludePaths"),
                flags.isOn(side + ".doDeleteFiles"),
                fromMillis == 0 ? Optional.empty() : Optional.of(Instant.ofEpochMilli(fromMillis)));
    }

    private static int parallel(FlagValues flags, String flag) {
        long given = flags.integer(flag);
        return given < 1 || given > MAX_CONCURRENCY ? DEFAULT_CONCURRENCY : (int) given;
    }
}
