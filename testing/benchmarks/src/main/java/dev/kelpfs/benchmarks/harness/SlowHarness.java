package dev.kelpfs.benchmarks.harness;

import dev.kelpfs.core.FileId;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.net.PortPair;
import dev.kelpfs.testkit.net.SlowClientBehavior;
import dev.kelpfs.testkit.net.SlowClients;
import dev.kelpfs.testkit.process.ManagedProcess;
import dev.kelpfs.testkit.process.ProcessPlan;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Measures the impact of five thousand slow clients: peak heap, buffer and resident memory, and the latency of a 100 KB
 * read by another client. Each slow-client behavior is tested on a fresh server.
 */
public final class SlowHarness {
    private static final int CLIENTS = 5000;
    private static final Duration DURATION_PER_BEHAVIOR = Duration.ofSeconds(15);
    private static final Duration STARTUP_TIMEOUT = Duration.ofSeconds(60);
    private static final String HOST = "127.0.0.1";
    private static final double MIB = 1 << 20;

    private final Ticker ticker = Ticker.system();
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Path weed;
    private final MarkdownTable table = new MarkdownTable(
            CLIENTS + " clients", "heap MiB", "buffers MiB", "resident MiB", "max read ms", "disconnected");

    private SlowHarness(Path weed) {
        this.weed = weed;
    }

    /**
     * Runs the benchmark.
     *
     * @param args the launcher, as {@code -weed=<path>}
     */
    public static void main(String[] args) throws Exception {
        if (args.length != 1 || !args[0].startsWith("-weed=")) {
            System.err.println("usage: bench slow");
            System.exit(2);
        }
        SlowHarness harness =
                new SlowHarness(Path.of(args[0].substring("-weed=".length())).toAbsolutePath());
        for (SlowClientBehavior behavior : SlowClientBehavior.values()) harness.measure(behavior);
        System.out.println("\n" + harness.table.render());
        System.exit(0);
    }

    private void measure(SlowClientBehavior behavior) throws Exception {
        System.out.println(behavior);
        try (TestDirectory directory = TestDirectory.create("bench-slow");
                HttpFiles files = new HttpFiles();
                PortPair master = PortPair.reserve();
                PortPair volume = PortPair.reserve();
                PortPair metrics = PortPair.reserve();
                ManagedProcess server = ManagedProcess.start(ProcessPlan.of(
                        "server",
                        directory.path(),
                        List.of(
                                weed.toString(),
                                "server",
                                "-ip=" + HOST,
                                "-dir=" + directory.resolve("data"),
                                "-master.port=" + master.http(),
                                "-volume.port=" + volume.http(),
                                "-metricsPort=" + metrics.http())))) {
            InetSocketAddress masterAddress = new InetSocketAddress(HOST, master.http());
            server.awaitUntil("a file id can be assigned", STARTUP_TIMEOUT, () -> {
                files.assign(masterAddress, 1);
                return true;
            });
            Seed seed = Seed.announced("bench slow");
            FileId stored = store(files, masterAddress, seed.bytes(100_000));
            FileId large = store(files, masterAddress, seed.bytes(5_000_000));
            FileId compressed = files.assign(masterAddress, 1).first();
            String words = "the same words again and again ".repeat(100_000);
            http.send(
                    HttpRequest.newBuilder(uri(volume, compressed.toString()))
                            .header("Content-Type", "text/plain")
                            .PUT(HttpRequest.BodyPublishers.ofString(words, StandardCharsets.US_ASCII))
                            .build(),
                    HttpResponse.BodyHandlers.discarding());
            FileId free = files.assign(masterAddress, CLIENTS + 1).first();
            try (SlowClients slow = SlowClients.open(
                    new InetSocketAddress(HOST, volume.http()),
                    CLIENTS,
                    behavior.opening(stored.toString(), large.toString(), compressed.toString(), free.toString()),
                    'x')) {
                watch(behavior, server, uri(volume, stored.toString()), uri(metrics, "metrics"), slow);
            }
        }
    }

    private void watch(SlowClientBehavior behavior, ManagedProcess server, URI file, URI metrics, SlowClients slow)
            throws Exception {
        double heap = 0;
        double buffers = 0;
        long resident = 0;
        double maxReadMillis = 0;
        for (long startNanos = ticker.nanos(); ticker.since(startNanos).compareTo(DURATION_PER_BEHAVIOR) < 0; ) {
            long requestNanos = ticker.nanos();
            http.send(HttpRequest.newBuilder(file).build(), HttpResponse.BodyHandlers.discarding());
            maxReadMillis = Math.max(maxReadMillis, ticker.since(requestNanos).toNanos() / 1e6);
            String exposition = http.send(HttpRequest.newBuilder(metrics).build(), HttpResponse.BodyHandlers.ofString())
                    .body();
            heap = Math.max(heap, value(exposition, "jvm_memory_used_bytes{area=\"heap\"} "));
            buffers = Math.max(buffers, value(exposition, "kelp_http_buffer_bytes "));
            resident = Math.max(resident, server.status().residentBytes());
        }
        table.row(
                behavior.toString(),
                text(heap / MIB),
                text(buffers / MIB),
                text(resident / MIB),
                text(maxReadMillis),
                Integer.toString(slow.ended()));
    }

    private static FileId store(HttpFiles files, InetSocketAddress master, byte[] content)
            throws IOException, InterruptedException {
        HttpFiles.Range range = files.assign(master, 1);
        files.store(range.url(), range.first(), content);
        return range.first();
    }

    private static URI uri(PortPair port, String path) {
        return URI.create("http://" + HOST + ":" + port.http() + "/" + path);
    }

    private static double value(String exposition, String name) {
        Matcher found = Pattern.compile("^" + Pattern.quote(name) + "(\\S+)$", Pattern.MULTILINE)
                .matcher(exposition);
        if (!found.find()) throw new IllegalStateException("the server does not export the metric " + name);
        return Double.parseDouble(found.group(1));
    }

    private static String text(double value) {
        return String.format(Locale.ROOT, "%.0f", value);
    }
}
