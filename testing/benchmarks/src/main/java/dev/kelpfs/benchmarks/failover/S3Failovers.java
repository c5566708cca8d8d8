package dev.kelpfs.benchmarks.failover;

import dev.kelpfs.benchmarks.failover.Cluster.Deployment;
import dev.kelpfs.benchmarks.runner.Figure;
import dev.kelpfs.benchmarks.runner.HttpFiles;
import dev.kelpfs.benchmarks.runner.Run;
import dev.kelpfs.benchmarks.runner.Unit;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.process.ManagedProcess;
import dev.kelpfs.testkit.process.Signal;
import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Kills, pauses and restarts each node of a three-node S3 cluster in turn. A background load follows readiness like a
 * load balancer, and never retries. Not thread-safe.
 */
final class S3Failovers {
    private static final String BUCKET = "/failover";
    private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration WRITE_INTERVAL = Duration.ofMillis(20);
    private static final Duration PROBE_INTERVAL = Duration.ofMillis(500);

    private final Cluster cluster;
    private final Run run;
    private final HttpFiles writes;
    private final HttpFiles probes;
    private final Set<Integer> ready = ConcurrentHashMap.newKeySet();
    private final AtomicLong keys = new AtomicLong();
    private final AtomicLong sent = new AtomicLong();
    private final AtomicLong failed = new AtomicLong();

    /** Starts the cluster and the background load. */
    S3Failovers(Run run, Cluster cluster) throws InterruptedException {
        this.run = run;
        this.cluster = cluster;
        this.writes = cluster.workspace.own(new HttpFiles(WRITE_TIMEOUT));
        this.probes = cluster.workspace.own(new HttpFiles(Duration.ofSeconds(1)));
        cluster.startAll();
        cluster.await("the bucket is created", () -> put(0, BUCKET, new byte[0]));
        for (int i = 0; i < Cluster.SERVERS; i++) {
            int node = i;
            repeat(PROBE_INTERVAL, () -> isReady(node) ? ready.add(node) : ready.remove(node));
            repeat(WRITE_INTERVAL, () -> ready.contains(node) && writeInBackground(node));
        }
        settle();
    }

    /** Measures a rolling restart, and then the given numbers of kills and of pauses. */
    void measure(int rounds) throws Exception {
        rollingRestart();
        for (int i = 0; i < rounds; i++)
            failOver(i % Cluster.SERVERS, Signal.KILL, "killed").atMost(0.5);
        for (int i = 0; i < rounds; i++) failOver(i % Cluster.SERVERS, Signal.STOP, "paused");
    }

    /** Records the time from the signal until both other nodes have stored a new object. */
    private Figure failOver(int victim, Signal signal, String how) throws Exception {
        ManagedProcess process = cluster.masterProcess(victim);
        process.signal(signal);
        Figure outage = run.time(
                Deployment.S3.label + ", any node " + how + ", time to next write",
                () -> Run.inParallel(
                        2,
                        i -> Await.until(
                                "an object is stored",
                                Await.MAX_TIMEOUT,
                                () -> write((victim + 1 + i) % Cluster.SERVERS))));
        if (signal == Signal.STOP) process.signal(Signal.CONT);
        else process.awaitExit(Await.MAX_TIMEOUT);
        ready.remove(victim);
        settle();
        return outage.eachAtMost(2);
    }

    /** Restarts each node once, and starts on the next as soon as the last is ready. */
    private void rollingRestart() throws InterruptedException {
        sent.set(0);
        failed.set(0);
        for (int node = 0; node < Cluster.SERVERS; node++) {
            cluster.masterProcess(node).signal(Signal.TERM);
            cluster.masterProcess(node).awaitExit(Await.MAX_TIMEOUT);
            restartStopped();
        }
        Thread.sleep(Cluster.SETTLE_TIME);
        run.record(Deployment.S3.label + ", writes during a rolling restart", Unit.COUNT, (double) sent.get())
                .addFailures(failed.get());
    }

    private void restartStopped() throws InterruptedException {
        cluster.startAll();
        cluster.await("all nodes are ready", () -> ready.size() == Cluster.SERVERS);
    }

    private void settle() throws InterruptedException {
        restartStopped();
        cluster.awaitHealthy();
        Thread.sleep(Cluster.SETTLE_TIME);
    }

    private boolean writeInBackground(int node) throws InterruptedException {
        sent.incrementAndGet();
        try {
            return write(node);
        } catch (IOException e) {
            failed.incrementAndGet();
            if (ready.remove(node)) System.out.println("S3: a write to node " + node + " failed: " + e);
            return false;
        }
    }

    private boolean write(int node) throws IOException, InterruptedException {
        return put(node, BUCKET + "/" + keys.incrementAndGet(), Cluster.CONTENT);
    }

    private boolean put(int node, String path, byte[] body) throws IOException, InterruptedException {
        writes.put(cluster.s3(node), path, body);
        return true;
    }

    private boolean isReady(int node) throws InterruptedException {
        try {
            probes.get(cluster.s3(node), "/readyz");
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private void repeat(Duration interval, Callable<?> step) {
        cluster.threads.submit(() -> {
            while (true) {
                step.call();
                Thread.sleep(interval);
            }
        });
    }
}
