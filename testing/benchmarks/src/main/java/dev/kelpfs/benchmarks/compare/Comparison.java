package dev.kelpfs.benchmarks.compare;

import dev.kelpfs.benchmarks.compare.Results.Kind;
import dev.kelpfs.benchmarks.compare.Row.Operation;
import dev.kelpfs.benchmarks.compare.Row.Setup;
import dev.kelpfs.benchmarks.runner.Figure;
import dev.kelpfs.benchmarks.runner.MarkdownTable;
import dev.kelpfs.benchmarks.runner.Options;
import dev.kelpfs.benchmarks.runner.Run;
import dev.kelpfs.benchmarks.runner.Scenario;
import dev.kelpfs.benchmarks.runner.Unit;
import dev.kelpfs.benchmarks.runner.Workspace;
import dev.kelpfs.core.KelpVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Runs the same S3 workloads on each store in turn, and optionally writes the results into the documentation. */
public final class Comparison implements Scenario {
    private static final String PACKAGES = "minio-server=2025.01.20.14.49.07 seaweedfs=4.18";
    private static final Pattern VERSION = Pattern.compile("RELEASE\\.[0-9-]{10}|\\b[0-9]+\\.[0-9]+\\b");

    private static final Pattern SECTION =
            Pattern.compile("(?s)(<!-- bench compare: begin -->\n).*?(<!-- bench compare: end -->)");
    private static final Pattern CHART_DESCRIPTION = Pattern.compile(
            "(<img src=\"docs/benchmarks.svg\"[^>]* alt=\"|!\\[(?=[^]]*]\\(docs/benchmarks.svg))[^]\"]*([]\"])");

    private final List<Row> rows;
    private final List<Store> stores;
    private final int seconds;
    private final int warmSeconds;
    private final Optional<Path> givenPeers;
    private final Optional<Path> docs;

    public Comparison(Options options) {
        List<String> names = options.only(Row.ALL.stream().map(Row::name).toArray(String[]::new));
        rows = Row.ALL.stream().filter(row -> names.contains(row.name())).toList();
        stores = options.subset("stores", "kelp", "minio", "seaweedfs").stream()
                .map(name -> Store.valueOf(name.toUpperCase(Locale.ROOT)))
                .toList();
        seconds = options.number("seconds", 5, 1, 600);
        warmSeconds = options.number("warm", 5, 0, 600);
        givenPeers = options.path("peers");
        docs = options.path("docs");
    }

    @Override
    public void prepare(Run run) throws Exception {
        Path peers = givenPeers.isPresent() ? givenPeers.get() : install(run.workspace());
        Results results = new Results();
        for (Setup setup : rows.stream().map(Row::setup).distinct().toList()) {
            for (Store store : stores) run.eachRound(() -> measure(run, results, store, setup, peers));
        }
        run.afterRounds(() -> {
            MarkdownTable floor = floor(run);
            if (docs.isEmpty()) return;
            String versions = versions(run.workspace(), peers);
            String caption =
                    versions + "; " + Runtime.getRuntime().availableProcessors() + " cores shared with the client";
            Files.writeString(docs.get().resolve("benchmarks.svg"), results.chart(caption));
            replace(docs.get().resolve("benchmarks.md"), SECTION, section(versions, results, floor));
            replace(docs.get().resolveSibling("README.md"), CHART_DESCRIPTION, Results.DESCRIPTION);
        });
    }

    /** Installs the other stores from conda-forge into the build directory, once, and returns their directory. */
    private Path install(Workspace workspace) throws IOException, InterruptedException {
        Path prefix = Options.weed().resolveSibling("testing/benchmarks/target/peers");
        Path programs = prefix.resolve("bin");
        boolean isInstalled = Stream.of("minio", "weed").map(programs::resolve).allMatch(Files::isExecutable);
        if (!isInstalled && !stores.equals(List.of(Store.KELP))) {
            System.out.println("installing " + PACKAGES + " with micromamba; -peers names existing programs instead");
            workspace.shell("micromamba create -y -q -p '" + prefix + "' -c conda-forge " + PACKAGES);
        }
        return programs;
    }

    private void measure(Run run, Results results, Store store, Setup setup, Path peers) throws Exception {
        try (Workspace workspace = run.workspace().nested()) {
            Deployment deployment = new Deployment(workspace, store, setup, peers);
            Set<Integer> filledSizes = new HashSet<>();
            for (Row row : rows) {
                if (row.setup() != setup) continue;
                S3Load load = new S3Load(deployment, row);
                boolean reads = row.operation() == Operation.GET || row.operation() == Operation.LIST;
                if (reads && filledSizes.add(row.bytes())) load.fill();
                long failedEarly = load.run(warmSeconds).failed();
                // No row inherits unwritten pages from the one before it.
                workspace.shell("sync -f .");
                double cpuBefore = deployment.cpuSeconds();
                S3Load.Outcome outcome = load.run(seconds);
                double cpuEach = (deployment.cpuSeconds() - cpuBefore) / outcome.done();
                double rate = outcome.done() / outcome.seconds();
                double bytes = row.transferredBytes();
                String name = row.title() + ", " + store.title;
                Figure rates = bytes > 0
                        ? run.record(name, Unit.MIB_PER_SECOND, rate * bytes / (1 << 20))
                        : run.record(name, Unit.PER_SECOND, rate);
                Figure cpu = bytes > 0
                        ? run.record(name + ", CPU", Unit.SECONDS_PER_GIB, cpuEach / bytes * (1 << 30))
                        : run.record(name + ", CPU", Unit.MICROSECONDS, cpuEach * 1e6);
                results.add(Kind.RATE, row.title(), store, rates.addFailures(failedEarly + outcome.failed()));
                results.add(Kind.CPU, row.title(), store, cpu);
            }
            if (setup != Setup.ONE_NODE && setup != Setup.THREE_NODES) return;
            String title = setup == Setup.ONE_NODE ? "one node" : "three nodes";
            Figure memory = run.megabytes("peak memory, " + title + ", " + store.title, deployment.peakResidentBytes());
            results.add(Kind.MEMORY, title, store, memory);
        } catch (IOException e) {
            // The remaining rows of this store stay empty, and the other stores still run.
            System.out.println("  " + e.getMessage());
            run.record(store.title + " aborted, " + setup, Unit.COUNT, 1).addFailures(1);
        }
    }

    private static MarkdownTable floor(Run run) throws Exception {
        Map<String, Double> steps = Floor.measure(run.workspace().directory());
        steps.put(
                "total",
                steps.values().stream().mapToDouble(Double::doubleValue).sum());
        MarkdownTable table = new MarkdownTable("", "CPU time");
        steps.forEach((step, cost) -> table.row(
                step, run.record("floor: " + step, Unit.SECONDS_PER_GIB, cost).format(cost)));
        return table;
    }

    /** Replaces what is between the two groups of a pattern. */
    private static void replace(Path file, Pattern place, String text) throws IOException {
        Matcher found = place.matcher(Files.readString(file));
        if (!found.find()) System.out.println(file + " was not updated, because nothing in it matches " + place);
        else Files.writeString(file, found.replaceFirst("$1" + Matcher.quoteReplacement(text) + "$2"));
    }

    private String versions(Workspace workspace, Path peers) throws Exception {
        StringBuilder versions = new StringBuilder("Kelp " + KelpVersion.RELEASE);
        if (stores.contains(Store.MINIO))
            versions.append(", MinIO ").append(version(workspace, peers, "minio --version"));
        if (stores.contains(Store.SEAWEEDFS))
            versions.append(", SeaweedFS ").append(version(workspace, peers, "weed version"));
        return versions.toString();
    }

    private String section(String versions, Results results, MarkdownTable floor) {
        return String.format(
                Locale.ROOT,
                """

                %s.
                The servers and the client share %d cores. Each row is measured for %d s, after %d s of the same load.
                Requests are signed, and single uploads carry a SHA-256 and a CRC-32 that the server must verify.

                Kelp and MinIO sync each upload before they acknowledge it, and SeaweedFS does not. In the *relaxed* row,
                Kelp syncs once a second. On three nodes, Kelp and SeaweedFS store two replicas, and MinIO stores two data
                shards and one parity shard.

                ![S3 throughput and memory; the tables below have the values](benchmarks.svg)

                %s### The floor of a large PUT

                These steps, each measured alone, are the least that a durable upload to one node costs.

                %s""",
                versions,
                Runtime.getRuntime().availableProcessors(),
                seconds,
                warmSeconds,
                results.tables(),
                floor.render());
    }

    private static String version(Workspace workspace, Path peers, String command) throws Exception {
        workspace.shell("'" + peers + "'/" + command + " >version");
        Matcher version =
                VERSION.matcher(Files.readAllLines(workspace.resolve("version")).getFirst());
        return version.find() ? version.group() : "of unknown version";
    }
}
