package dev.kelpfs.benchmarks.failover;

import dev.kelpfs.core.Ticker;
import dev.kelpfs.testkit.TestDirectory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * Starts clusters from empty directories and times the first assign request to each of two masters. Each request is
 * sent as soon as the master's port is open and is never retried.
 */
final class FreshClusters {
    private final Path weed;
    private final TextClient client;
    private final Ticker ticker;
    private final List<Long> plainMillis = new ArrayList<>();
    private final List<Long> replicatedMillis = new ArrayList<>();
    private int failures;

    FreshClusters(Path weed, TextClient client, Ticker ticker) {
        this.weed = weed;
        this.client = client;
        this.ticker = ticker;
    }

    void measure(Deployment deployment) throws Exception {
        try (TestDirectory directory = TestDirectory.create("bench-fresh");
                Cluster cluster = new Cluster(deployment, weed, directory, client, 0);
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Curl curl = new Curl(weed);
            long startNanos = ticker.nanos();
            cluster.startAll();
            Future<Long> replicated = threads.submit(() -> firstId(cluster, curl, 2, "?replication=001", startNanos));
            count(firstId(cluster, curl, 1, "", startNanos), plainMillis);
            count(replicated.get(), replicatedMillis);
        }
    }

    /** Returns the times from startup to the first assigned id. */
    List<Long> plainMillis() {
        return plainMillis;
    }

    /** Like {@link #plainMillis}, but with two replicas. */
    List<Long> replicatedMillis() {
        return replicatedMillis;
    }

    /** Returns the number of initial assign requests that failed. */
    int failures() {
        return failures;
    }

    private void count(long millis, List<Long> times) {
        if (millis < 0) {
            failures++;
        } else {
            times.add(millis);
        }
    }

    /** Sends one assign request and returns the milliseconds since startup, or -1 if the request failed. */
    private long firstId(Cluster cluster, Curl curl, int master, String query, long startNanos)
            throws InterruptedException {
        cluster.awaitOpen(master);
        return curl.assign(cluster.master(master), query).isPresent()
                ? ticker.since(startNanos).toMillis()
                : -1;
    }
}
