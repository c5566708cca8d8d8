package dev.kelpfs.benchmarks.failover;

import dev.kelpfs.core.Ticker;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.process.ManagedProcess;
import dev.kelpfs.testkit.process.Signal;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Kills, pauses and restarts each node of a three-node S3 cluster in turn. A background load follows readiness like a
 * load balancer, and never retries. Not thread-safe.
 */
final class S3Failovers implements AutoCloseable {
    private static final String BUCKET = "/failover";
    private static final String CONTENT = "x".repeat(1024);
    private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration WRITE_INTERVAL = Duration.ofMillis(20);
    private static final Duration PROBE_INTERVAL = Duration.ofMillis(500);
    private static final Duration SETTLE_TIME = Duration.ofSeconds(5);

    private final Cluster cluster;
    private final TextClient http;
    private final Ticker ticker;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final Set<Integer> ready = ConcurrentHashMap.newKeySet();
    private final AtomicLong keys = new AtomicLong();
    private final AtomicLong sent = new AtomicLong();
    private final AtomicLong failed = new AtomicLong();

    /** The requests of the background load. */
    record Requests(long sent, long failed) {}

    /** Starts the cluster and the background load. */
    S3Failovers(Cluster cluster, TextClient http, Ticker ticker) throws InterruptedException {
        this.cluster = cluster;
        this.http = http;
        this.ticker = ticker;
        cluster.startAll();
        cluster.await("the bucket is created", ticker, () -> put(0, BUCKET, "").isEmpty());
        for (int i = 0; i < Cluster.SERVERS; i++) {
            int node = i;
            repeat(PROBE_INTERVAL, () -> isReady(node) ? ready.add(node) : ready.remove(node));
            repeat(WRITE_INTERVAL, () -> ready.contains(node) && writeInBackground(node));
        }
        settle();
    }

    /** Returns for each round the milliseconds from the signal until both other nodes have stored a new object. */
    List<Long> measure(Signal signal, int rounds) throws Exception {
        List<Long> millis = new ArrayList<>();
        for (int round = 0; round < rounds; round++) {
            int victim = round % Cluster.SERVERS;
            ManagedProcess process = cluster.masterProcess(victim);
            process.signal(signal);
            long startNanos = ticker.nanos();
            Future<?> second = threads.submit(() -> awaitWrite((victim + 2) % Cluster.SERVERS));
            awaitWrite((victim + 1) % Cluster.SERVERS);
            second.get();
            millis.add(ticker.since(startNanos).toMillis());
            System.out.printf("S3: SIG%s, round %d of %d: %d ms%n", signal, round + 1, rounds, millis.getLast());

            if (signal == Signal.STOP) process.signal(Signal.CONT);
            else process.awaitExit(Await.MAX_TIMEOUT);
            ready.remove(victim);
            settle();
        }
        return millis;
    }

    /** Restarts each node once, and starts on the next as soon as the last is ready. */
    Requests rollingRestart() throws InterruptedException {
        Requests before = new Requests(sent.get(), failed.get());
        for (int node = 0; node < Cluster.SERVERS; node++) {
            cluster.masterProcess(node).signal(Signal.TERM);
            cluster.masterProcess(node).awaitExit(Await.MAX_TIMEOUT);
            restartStopped();
        }
        Thread.sleep(SETTLE_TIME);
        return new Requests(sent.get() - before.sent, failed.get() - before.failed);
    }

    private void restartStopped() throws InterruptedException {
        cluster.startAll();
        cluster.await("all nodes are ready", ticker, () -> ready.size() == Cluster.SERVERS);
    }

    private void settle() throws InterruptedException {
        restartStopped();
        cluster.awaitHealthy();
        Thread.sleep(SETTLE_TIME);
    }

    private boolean awaitWrite(int node) throws InterruptedException {
        Await.until("an object is stored", Await.MAX_TIMEOUT, () -> write(node).isEmpty());
        return true;
    }

    private boolean writeInBackground(int node) throws InterruptedException {
        String error = write(node);
        sent.incrementAndGet();
        if (error.isEmpty()) return true;
        failed.incrementAndGet();
        if (ready.remove(node)) System.out.println("S3: a write to node " + node + " failed: " + error);
        return false;
    }

    private String write(int node) throws InterruptedException {
        return put(node, BUCKET + "/" + keys.incrementAndGet(), CONTENT);
    }

    /** Returns the error, or an empty string on success. */
    private String put(int node, String path, String body) throws InterruptedException {
        try {
            http.put(cluster.s3(node) + path, body, WRITE_TIMEOUT);
            return "";
        } catch (IOException e) {
            return e.toString();
        }
    }

    private boolean isReady(int node) throws InterruptedException {
        try {
            return http.get(cluster.s3(node) + "/readyz", Duration.ofSeconds(1)).statusCode() == 200;
        } catch (IOException e) {
            return false;
        }
    }

    private void repeat(Duration interval, Callable<?> step) {
        threads.submit(() -> {
            while (true) {
                step.call();
                Thread.sleep(interval);
            }
        });
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
