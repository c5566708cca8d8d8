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
 * Starts clusters from empty directories and times the first assign request on two masters. Each request is sent as
 * soon as the port is open and is never retried.
 */
final class FreshClusters {
    private final Path weed;
    private final TextClient asking;
    private final Ticker ticker;
    private final List<Long> plainMillis = new ArrayList<>();
    private final List<Long> copiedMillis = new ArrayList<>();
    private int refused;

    FreshClusters(Path weed, TextClient asking, Ticker ticker) {
        this.weed = weed;
        this.asking = asking;
        this.ticker = ticker;
    }

    void measure(Deployment form) throws Exception {
        try (TestDirectory directory = TestDirectory.create("bench-fresh");
                Cluster cluster = new Cluster(form, weed, directory, asking, 0);
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Curl curl = new Curl(weed);
            long startNanos = ticker.nanos();
            cluster.startAll();
            Future<Long> copied = threads.submit(() -> firstId(cluster, curl, 2, "?replication=001", startNanos));
            count(firstId(cluster, curl, 1, "", startNanos), plainMillis);
            count(copied.get(), copiedMillis);
        }
    }

    /** Returns the times from startup to the first assigned id. */
    List<Long> plainMillis() {
        return plainMillis;
    }

    /** Like {@link #plainMillis}, but with two replicas. */
    List<Long> copiedMillis() {
        return copiedMillis;
    }

    /** Returns the number of first requests that failed. */
    int refused() {
        return refused;
    }

    private void count(long millis, List<Long> times) {
        if (millis < 0) {
            refused++;
        } else {
            times.add(millis);
        }
    }

    /** Returns the elapsed milliseconds, or -1 if the single request did not get an id. */
    private long firstId(Cluster cluster, Curl curl, int master, String query, long startNanos) throws InterruptedException {
        cluster.awaitOpen(master);
        return curl.assign(cluster.master(master), query).isPresent() ? ticker.since(startNanos).toMillis() : -1;
    }
}
