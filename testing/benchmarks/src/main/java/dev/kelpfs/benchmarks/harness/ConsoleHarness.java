package dev.kelpfs.benchmarks.harness;

import dev.kelpfs.benchmarks.failover.SimulatedVolumeServers;
import dev.kelpfs.core.KelpVersion;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.process.ManagedProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Benchmarks the console on a large cluster: page load times, and idle overhead when no one is using it. The volume
 * servers are simulated; the master, filer, S3 gateway and console are real processes.
 */
public final class ConsoleHarness {
    private static final int SERVERS = 50;
    private static final int VOLUMES = 10_000;
    private static final int OBJECTS = 1_000_000;
    private static final double MAX_PAGE_MILLIS = 1000;
    private static final double MAX_IDLE_CPU = 0.01;
    private static final Duration STARTUP_TIMEOUT = Duration.ofMinutes(2);
    /** Time for JIT compilation to settle after startup. */
    private static final Duration SETTLE_TIME = Duration.ofSeconds(30);

    private static final Duration IDLE = Duration.ofSeconds(60);

    private final Ticker ticker = Ticker.system();
    private final MarkdownTable table = new MarkdownTable("", "first", "median", "max", "target", "");

    private ConsoleHarness() {}

    /**
     * Runs the benchmark.
     *
     * @param args see {@code benchmarks/README.md}
     */
    public static void main(String[] args) throws IOException, InterruptedException {
        RoundsOptions options;
        try {
            options = RoundsOptions.parse("console", args);
        } catch (IllegalArgumentException e) {
            System.err.println(e.getMessage());
            System.exit(2);
            return;
        }
        new ConsoleHarness().measure(options);
    }

    private void measure(RoundsOptions options) throws IOException, InterruptedException {
        try (HttpFiles http = new HttpFiles();
                TestDirectory directory = TestDirectory.create("bench-console")) {
            System.out.printf(Locale.ROOT, "writing %,d entries%n", OBJECTS);
            LargePrefix.write(directory.resolve("data/filer"), OBJECTS);
            try (S3Servers servers = new S3Servers(http, options.weed(), directory);
                    SimulatedVolumeServers simulated =
                            new SimulatedVolumeServers(List.of(address(servers)), SERVERS, VOLUMES / SERVERS, ticker)) {
                servers.kelp()
                        .awaitUntil(
                                "the master knows all volume servers",
                                STARTUP_TIMEOUT,
                                () -> simulated.connectedTo(address(servers)) == SERVERS);
                System.out.println("measuring idle CPU without and with the console");
                Thread.sleep(SETTLE_TIME);
                double before = idleCpu(servers.kelp());
                double during;
                double consoleCpu;
                try (ConsolePages console = ConsolePages.start(servers, options.weed(), directory)) {
                    Thread.sleep(SETTLE_TIME);
                    long startMillis = cpuMillis(console.process());
                    during = idleCpu(servers.kelp());
                    consoleCpu = (double) (cpuMillis(console.process()) - startMillis) / IDLE.toMillis();
                    console.logIn();
                    for (String page : pages(console)) time(console, page, options.rounds());
                    System.out.printf(
                            Locale.ROOT,
                            "%nKelp %s, JDK %s, %d rounds; %d volume servers, %,d volumes, %,d objects under"
                                    + " %s%n%n%s%n",
                            KelpVersion.RELEASE,
                            Runtime.version(),
                            options.rounds(),
                            SERVERS,
                            VOLUMES,
                            OBJECTS,
                            LargePrefix.PREFIX,
                            table.render());
                }
                System.out.printf(
                        Locale.ROOT,
                        "idle CPU, as a share of one core: console %.2f %% (target: at most %.0f %%);"
                                + " master, filer and gateway %.2f %% before, %.2f %% with and %.2f %% after the console%n",
                        100 * consoleCpu,
                        100 * MAX_IDLE_CPU,
                        100 * before,
                        100 * during,
                        100 * idleCpu(servers.kelp()));
            }
        }
    }

    private static ServerAddress address(S3Servers servers) {
        return ServerAddress.parse(HttpFiles.hostPort(servers.master()));
    }

    /** Returns all pages in menu order, including the data-heavy views. */
    private static List<String> pages(ConsolePages console) throws IOException, InterruptedException {
        String inPrefix = "objects?bucket=" + LargePrefix.BUCKET + "&prefix=" + LargePrefix.PREFIX;
        return List.of(
                "",
                "?span=day",
                "servers",
                "volumes",
                "volumes?state=FEW",
                "volumes?after=" + VOLUMES / 2,
                "repairs",
                "buckets",
                "objects?bucket=" + LargePrefix.BUCKET,
                inPrefix,
                console.next(inPrefix),
                "object?bucket=" + LargePrefix.BUCKET + "&key=" + LargePrefix.key(0),
                "bucket?name=" + LargePrefix.BUCKET,
                "bucket?name=" + LargePrefix.BUCKET + "&days=1",
                "users",
                "groups",
                "policies",
                "copies",
                "events",
                "why?where=" + LargePrefix.BUCKET);
    }

    private void time(ConsolePages console, String page, int rounds) throws IOException, InterruptedException {
        double first = console.millis(page);
        List<Double> others = new ArrayList<>();
        for (int round = 0; round < rounds; round++) others.add(console.millis(page));
        double max = others.stream().mapToDouble(millis -> millis).max().orElseThrow();
        String name = page.isEmpty() ? "overview" : page.length() > 60 ? page.substring(0, 60) + "…" : page;
        table.row(
                name,
                text(first),
                text(Medians.of(others, millis -> millis)),
                text(max),
                "<= " + text(MAX_PAGE_MILLIS),
                Math.max(first, max) > MAX_PAGE_MILLIS ? "MISSED" : "");
    }

    private static String text(double millis) {
        return String.format(Locale.ROOT, "%.0f ms", millis);
    }

    /** Returns the fraction of a core that a process uses when idle. */
    private double idleCpu(ManagedProcess process) throws IOException, InterruptedException {
        long before = cpuMillis(process);
        long startNanos = ticker.nanos();
        Thread.sleep(IDLE);
        return (double) (cpuMillis(process) - before) / ticker.since(startNanos).toMillis();
    }

    private static long cpuMillis(ManagedProcess process) throws IOException {
        return process.status().cpuTime().toMillis();
    }
}
