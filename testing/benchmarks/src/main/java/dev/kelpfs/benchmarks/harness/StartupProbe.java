package dev.kelpfs.benchmarks.harness;

import dev.kelpfs.core.Ticker;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.net.PortPair;
import dev.kelpfs.testkit.process.ManagedProcess;
import dev.kelpfs.testkit.process.ProcessPlan;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Measures server startup time and the memory use of a short-lived command. */
final class StartupProbe {
    private static final String HOST = "127.0.0.1";
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final long POLL_INTERVAL_MILLIS = 2;

    private final HttpFiles http;
    private final Ticker ticker;
    private final Path weed;

    StartupProbe(HttpFiles http, Ticker ticker, Path weed) {
        this.http = http;
        this.ticker = ticker;
        this.weed = weed;
    }

    /** Returns the time from launching {@code ./weed server} on an empty directory to the first stored file. */
    Duration startToFirstFile(byte[] content) throws IOException, InterruptedException {
        try (TestDirectory directory = TestDirectory.create("start");
                PortPair master = PortPair.reserve();
                PortPair volume = PortPair.reserve()) {
            ProcessPlan plan = ProcessPlan.of(
                    "server",
                    directory.path(),
                    List.of(
                            weed.toString(),
                            "server",
                            "-ip=" + HOST,
                            "-dir=" + directory.resolve("data"),
                            "-master.port=" + master.http(),
                            "-volume.port=" + volume.http()));
            InetSocketAddress address = new InetSocketAddress(HOST, master.http());
            long start = ticker.nanos();
            try (ManagedProcess server = ManagedProcess.start(plan)) {
                while (true) {
                    try {
                        HttpFiles.Range range = http.assign(address, 1);
                        http.store(range.url(), range.first(), content);
                        return ticker.since(start);
                    } catch (IOException e) {
                        if (ticker.since(start).compareTo(TIMEOUT) > 0 || !server.isAlive()) {
                            throw new IOException(
                                    "failed to store the first file: " + e.getMessage() + "\n"
                                            + server.log().tail(),
                                    e);
                        }
                    }
                    Thread.sleep(POLL_INTERVAL_MILLIS);
                }
            }
        }
    }

    /** Returns the peak observed memory of {@code weed version}. */
    long versionPeakBytes() throws InterruptedException {
        try (TestDirectory directory = TestDirectory.create("version")) {
            ProcessPlan plan = ProcessPlan.of("version", directory.path(), List.of(weed.toString(), "version"));
            try (ManagedProcess process = ManagedProcess.start(plan)) {
                long peak = 0;
                while (process.isAlive()) {
                    try {
                        peak = Math.max(peak, process.status().peakResidentBytes());
                    } catch (IOException e) {
                        break;
                    }
                }
                if (process.awaitExit(TIMEOUT) != 0)
                    throw new IllegalStateException(
                            "weed version: " + process.log().tail());
                return peak;
            }
        }
    }
}
