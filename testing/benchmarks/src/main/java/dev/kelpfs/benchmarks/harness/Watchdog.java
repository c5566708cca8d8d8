package dev.kelpfs.benchmarks.harness;

import dev.kelpfs.core.PeriodicTask;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.testkit.process.ManagedProcess;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Watchdog that aborts a benchmark if a server dies or no step completes for ten minutes. Without it, the benchmark
 * would hang, because I/O on a mounted directory blocks uninterruptibly while the mount process or the filer is
 * unresponsive. Thread-safe.
 */
final class Watchdog implements AutoCloseable {
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);
    private static final Duration STEP_TIMEOUT = Duration.ofMinutes(10);
    private static final Duration CLEANUP_TIMEOUT = Duration.ofMinutes(1);

    private final Ticker ticker = Ticker.system();
    private final Thread benchmarkThread = Thread.currentThread();
    /** Watched servers, each with an action that stops it and unblocks its callers. */
    private final Map<ManagedProcess, Runnable> servers = new ConcurrentHashMap<>();

    private final PeriodicTask task = new PeriodicTask(
            "checking for dead servers", Thread.ofPlatform().daemon().factory(), ticker, CHECK_INTERVAL, this::check);
    private volatile long lastNanos = ticker.nanos();
    private volatile boolean hasFailed;

    /** Starts a watchdog for the calling thread. */
    Watchdog() {
        task.start();
    }

    /**
     * Starts watching a server; from now on, its exit aborts the benchmark.
     *
     * @param stopper stops the server and unblocks its callers
     */
    void watch(ManagedProcess server, Runnable stopper) {
        servers.put(server, stopper);
    }

    /** Stops watching a server, so that it may exit. */
    void unwatch(ManagedProcess server) {
        servers.remove(server);
    }

    /** Records that a step has completed. */
    void recordProgress() {
        lastNanos = ticker.nanos();
    }

    private void check() throws InterruptedException {
        for (ManagedProcess server : servers.keySet()) {
            if (!server.isAlive())
                abort(server.plan().name() + " exited during the benchmark\n"
                        + server.log().tail());
        }
        if (ticker.since(lastNanos).compareTo(STEP_TIMEOUT) > 0)
            abort("no progress for " + STEP_TIMEOUT.toMinutes() + " minutes");
    }

    private void abort(String reason) throws InterruptedException {
        hasFailed = true;
        System.err.println("benchmark failed: " + reason);
        List.copyOf(servers.values()).forEach(Runnable::run);
        // Stopping the servers fails any blocked call, so give the benchmark thread time to clean up and exit.
        benchmarkThread.join(CLEANUP_TIMEOUT);
        System.exit(1);
    }

    /**
     * Stops the watchdog.
     *
     * @throws IllegalStateException if the benchmark failed
     */
    @Override
    public void close() {
        task.stop();
        if (hasFailed) throw new IllegalStateException("benchmark failed");
    }
}
