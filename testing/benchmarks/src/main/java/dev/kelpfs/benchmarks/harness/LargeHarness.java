package dev.kelpfs.benchmarks.harness;

import dev.kelpfs.benchmarks.ceiling.PlainFileServer;
import dev.kelpfs.core.FileId;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.net.PortPair;
import dev.kelpfs.testkit.process.ManagedProcess;
import dev.kelpfs.testkit.process.ProcessPlan;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Measures transfers of a 64 MiB file. Downloads are compared with plain Netty servers that either copy the bytes or
 * use {@code sendfile}; uploads are compared with a local copy plus an MD5 of the file. All data is in the page cache.
 */
public final class LargeHarness {
    private static final int FILE_BYTES = 64 << 20;
    private static final String HOST = "127.0.0.1";
    private static final Duration STARTUP_TIMEOUT = Duration.ofSeconds(60);
    private static final int WARMUP_ROUNDS = 3;
    private static final double MIN_DOWNLOAD_RATIO = 0.9;
    private static final double MAX_UPLOAD_RATIO = 1.5;
    private static final double MIB = 1 << 20;

    private final Ticker ticker = Ticker.system();
    private final RoundsOptions options;
    private final List<Double> download = new ArrayList<>();
    private final List<Double> sendfile = new ArrayList<>();
    private final List<Double> copying = new ArrayList<>();
    private final List<Double> upload = new ArrayList<>();
    private final List<Double> copy = new ArrayList<>();

    private interface Work {
        void run() throws Exception;
    }

    private LargeHarness(RoundsOptions options) {
        this.options = options;
    }

    /**
     * Runs the benchmark.
     *
     * @param args see {@code benchmarks/README.md}
     */
    public static void main(String[] args) throws Exception {
        LargeHarness harness;
        try {
            harness = new LargeHarness(RoundsOptions.parse("large", args));
        } catch (IllegalArgumentException e) {
            System.err.println(e.getMessage());
            System.exit(2);
            return;
        }
        harness.measure();
        System.out.println("\n" + harness.render());
        System.exit(0);
    }

    private void measure() throws Exception {
        byte[] content = Seed.announced("bench large").bytes(FILE_BYTES);
        try (TestDirectory directory = TestDirectory.create("bench-large");
                HttpFiles files = new HttpFiles();
                PortPair master = PortPair.reserve();
                PortPair volume = PortPair.reserve();
                PortPair plain = PortPair.reserve();
                PortPair plainCopy = PortPair.reserve()) {
            Path file = Files.write(directory.resolve("file"), content);
            try (ManagedProcess server = ManagedProcess.start(ProcessPlan.of(
                            "server",
                            directory.path(),
                            List.of(
                                    options.weed().toString(),
                                    "server",
                                    "-ip=" + HOST,
                                    "-dir=" + directory.resolve("data"),
                                    "-master.port=" + master.http(),
                                    "-volume.port=" + volume.http())));
                    ManagedProcess sender = plain(directory, plain, file, "sendfile");
                    ManagedProcess copier = plain(directory, plainCopy, file, "copy")) {
                for (ManagedProcess peer : List.of(sender, copier))
                    peer.awaitLine(Pattern.compile("^plain server ready on"), STARTUP_TIMEOUT);
                InetSocketAddress masterAddress = new InetSocketAddress(HOST, master.http());
                server.awaitUntil("a file id can be assigned", STARTUP_TIMEOUT, () -> {
                    files.assign(masterAddress, 1);
                    return true;
                });
                ByteBuffer body =
                        ByteBuffer.allocateDirect(FILE_BYTES).put(content).flip();
                try (LargeTransfer kelp = new LargeTransfer(new InetSocketAddress(HOST, volume.http()));
                        LargeTransfer sent = new LargeTransfer(new InetSocketAddress(HOST, plain.http()));
                        LargeTransfer copied = new LargeTransfer(new InetSocketAddress(HOST, plainCopy.http()))) {
                    int rounds = 4 * options.rounds();
                    for (int round = -WARMUP_ROUNDS; round < rounds; round++) {
                        FileId id = files.assign(masterAddress, 1).first();
                        boolean isMeasured = round >= 0;
                        time(isMeasured, upload, () -> kelp.put("/" + id, body));
                        Path target = directory.resolve("copy");
                        time(isMeasured, copy, () -> copy(file, target));
                        time(isMeasured, download, () -> expect(kelp.get("/" + id)));
                        time(isMeasured, sendfile, () -> expect(sent.get("/")));
                        time(isMeasured, copying, () -> expect(copied.get("/")));
                    }
                }
            }
        }
    }

    private static ManagedProcess plain(TestDirectory directory, PortPair port, Path file, String mode) {
        return ManagedProcess.start(ProcessPlan.of(
                mode,
                directory.path(),
                List.of(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        PlainFileServer.class.getName(),
                        HOST,
                        Integer.toString(port.http()),
                        file.toString(),
                        mode)));
    }

    private static void copy(Path file, Path target) throws Exception {
        // Delete the target first, so that the copy creates a new file just as an upload does.
        Files.deleteIfExists(target);
        Files.copy(file, target, StandardCopyOption.COPY_ATTRIBUTES);
        MessageDigest.getInstance("MD5").digest(Files.readAllBytes(target));
    }

    private static void expect(long bytes) throws IOException {
        if (bytes != FILE_BYTES) throw new IOException("expected " + FILE_BYTES + " bytes, got " + bytes);
    }

    private void time(boolean isMeasured, List<Double> seconds, Work work) throws Exception {
        long startNanos = ticker.nanos();
        work.run();
        if (isMeasured) seconds.add(ticker.since(startNanos).toNanos() / 1e9);
    }

    private String render() {
        MarkdownTable table = new MarkdownTable("64 MiB", "median", "min", "max", "vs. baseline", "target", "");
        double share = median(copying) / median(download);
        double sendfileRatio = median(sendfile) / median(download);
        double uploadRatio = median(upload) / median(copy);
        rate(table, "GET, Netty with copying", copying, "", "", false);
        rate(table, "GET, Netty with sendfile", sendfile, "", "", false);
        rate(
                table,
                "GET",
                download,
                String.format(Locale.ROOT, "%.0f %%", 100 * share),
                "at least 90 %",
                share < MIN_DOWNLOAD_RATIO);
        rate(
                table,
                "GET vs. sendfile",
                download,
                String.format(Locale.ROOT, "%.0f %%", 100 * sendfileRatio),
                "",
                false);
        rate(table, "local copy plus MD5", copy, "", "", false);
        rate(
                table,
                "PUT",
                upload,
                String.format(Locale.ROOT, "%.2f times as long", uploadRatio),
                "at most 1.5",
                uploadRatio > MAX_UPLOAD_RATIO);
        return table.render();
    }

    private static void rate(
            MarkdownTable table, String name, List<Double> seconds, String share, String goal, boolean missed) {
        double slowest = seconds.stream().mapToDouble(Double::doubleValue).max().orElseThrow();
        double fastest = seconds.stream().mapToDouble(Double::doubleValue).min().orElseThrow();
        table.row(name, mib(median(seconds)), mib(slowest), mib(fastest), share, goal, missed ? "MISSED" : "");
    }

    private static double median(List<Double> seconds) {
        return Medians.of(seconds, Double::doubleValue);
    }

    private static String mib(double seconds) {
        return String.format(Locale.ROOT, "%,.0f MiB/s", FILE_BYTES / MIB / seconds);
    }
}
