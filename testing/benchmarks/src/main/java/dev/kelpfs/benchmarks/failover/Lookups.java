package dev.kelpfs.benchmarks.failover;

import dev.kelpfs.benchmarks.runner.HttpFiles;
import dev.kelpfs.benchmarks.runner.Run;
import dev.kelpfs.benchmarks.runner.Unit;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;

/** Looks up one volume on a master in a loop, and counts the results. */
final class Lookups {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Duration INTERVAL = Duration.ofMillis(5);

    private final Future<Long> loop;
    private volatile boolean stopped;
    private long failed;

    /** Starts the loop. A correct response contains the {@code expected} text. */
    Lookups(Cluster cluster, int master, String volume, String expected) {
        loop = cluster.threads.submit(() -> {
            long sent = 0;
            try (HttpFiles http = new HttpFiles(TIMEOUT)) {
                for (; !stopped; sent++) {
                    try {
                        String body = new String(
                                http.get(cluster.master(master), "/dir/lookup?volumeId=" + volume),
                                StandardCharsets.UTF_8);
                        if (!body.contains(expected)) throw new IOException("expected " + expected + ", got " + body);
                    } catch (IOException e) {
                        System.out.println("lookup of volume " + volume + " failed: " + e);
                        failed++;
                    }
                    Thread.sleep(INTERVAL);
                }
            }
            return sent;
        });
    }

    /** Stops the loop, waits for the last response, and records the number of lookups and failures. */
    void stop(Run run, String name) throws InterruptedException, ExecutionException {
        stopped = true;
        run.record(name, Unit.COUNT, loop.get()).addFailures(failed);
    }
}
