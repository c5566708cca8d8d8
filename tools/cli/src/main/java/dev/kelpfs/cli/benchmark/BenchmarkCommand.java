package dev.kelpfs.cli.benchmark;

import dev.kelpfs.cli.command.ClusterFlags;
import dev.kelpfs.cli.command.Command;
import dev.kelpfs.cli.command.ExitCode;
import dev.kelpfs.cli.command.InvalidArgumentsException;
import dev.kelpfs.cli.command.Invocation;
import dev.kelpfs.cli.command.OutputFormat;
import dev.kelpfs.cli.command.StartException;
import dev.kelpfs.cli.command.ToolRun;
import dev.kelpfs.cli.command.VersionCommand;
import dev.kelpfs.client.ClientOptions;
import dev.kelpfs.client.KelpClient;
import dev.kelpfs.flags.Flag;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;

/** The {@code weed benchmark} command. Source: docs/protocol/command-line.md, weed benchmark. */
public final class BenchmarkCommand {
    public static final Command COMMAND = Command.named("benchmark", "run a write and read load test")
            .example("-master=localhost:9333 -c=16 -n=100000")
            .description("""
                Writes -n files with -c workers, each file under a new id, then reads as many at random. Reports
                throughput, bytes and latency for both phases. Write latency includes the assign request.

                The load generator uses CPU; for accurate results, run it on a different machine from the servers.

                Exits with 0 if all requests succeeded, and 1 otherwise.""")
            .flags(
                    ClusterFlags.MASTER,
                    ClusterFlags.COLLECTION.withDefault("benchmark"),
                    ClusterFlags.REPLICATION.withDefault("000"),
                    ClusterFlags.DISK,
                    Flag.integer("c", 16, "number of parallel workers"),
                    Flag.integer("n", 1024 * 1024, "total number of files to write, and to read"),
                    Flag.integer("size", 1024, "file size in bytes; up to 63 random bytes are added"),
                    Flag.text(
                            "list",
                            "",
                            "file that lists the written ids; defaults to benchmark_list.txt in the temporary directory"),
                    Flag.integer("deletePercent", 0, "percentage of files to delete one second after upload"),
                    Flag.toggle("readOnly", false, "only read the files in -list"),
                    Flag.toggle("writeOnly", false, "only write files"),
                    Flag.toggle("readSequentially", false, "read files in -list order instead of randomly"),
                    Flag.toggle("fsync", false, "fsync each file before acknowledging its upload"),
                    OutputFormat.FLAG,
                    Flag.integer("maxCpu", 0, "number of CPUs to use; 0 for all")
                            .ignored("built-in CPU limit; run it under taskset instead"),
                    Flag.text("cpuprofile", "", "CPU profile output file").ignored("profiles"),
                    Flag.toggle("debug", false, "print the id of every file"))
            .quiet()
            .runs(BenchmarkCommand::run);

    private BenchmarkCommand() {}

    private static ExitCode run(Invocation invocation) throws StartException {
        ToolRun tool = new ToolRun(invocation);
        List<PhaseReport> reports = new ArrayList<>();
        boolean withoutList = invocation.flags().isOn("readOnly") && !Files.exists(BenchmarkPlan.list(invocation));
        if (withoutList && !invocation.flags().isOn("writeOnly")) {
            throw new StartException("id list " + BenchmarkPlan.list(invocation)
                    + " does not exist; write files first by omitting -readOnly, or pass the -list of an earlier run");
        }
        return tool.run(() -> {
            BenchmarkPlan plan = BenchmarkPlan.of(invocation);
            OutputFormat format = OutputFormat.of(invocation);
            run(invocation, tool, plan, format, reports);
            if (format == OutputFormat.JSON) {
                List<String> phases = reports.stream().map(PhaseReport::json).toList();
                invocation.context().out().println("[" + String.join(",", phases) + "]");
            }
            return reports.stream().allMatch(report -> report.failed() == 0);
        });
    }

    private static void run(
            Invocation invocation, ToolRun tool, BenchmarkPlan plan, OutputFormat format, List<PhaseReport> reports)
            throws IOException, InvalidArgumentsException {
        if (format == OutputFormat.TEXT) {
            invocation
                    .context()
                    .out()
                    .println("This is Kelp, "
                            + VersionCommand.line(System.getProperty("os.name"), System.getProperty("os.arch")));
        }
        ClientOptions options =
                ClusterFlags.options(tool, invocation.flags().text("master")).withChunksOf(0);
        try (KelpClient kelp = KelpClient.connect(options)) {
            // Wait until a master responds.
            kelp.settings();
            if (plan.write())
                reports.add(new WritePhase(plan, kelp, new PhaseRun(invocation, tool, plan, format)).run());
            if (plan.read()) reports.add(new ReadPhase(plan, kelp, new PhaseRun(invocation, tool, plan, format)).run());
        }
    }
}
