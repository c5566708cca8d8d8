package dev.kelpfs.benchmarks.harness;

import dev.kelpfs.core.PeriodicTask;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.testkit.process.ManagedProcess;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Watchdog that aborts a benchmark if a server dies or no step completes for ten minutes. Needed because access to a
 * mounted directory blocks uninterruptibly on the mount process and the filer behind it. Thread-safe.
 */
final class StandstillGuard implements AutoCloseable {
    private static final Duration PERIOD = Duration.ofSeconds(1);
    private static final Duration LONGEST_STEP = Duration.ofMinutes(10);
    private static final Duration CLEANING = Duration.ofMinutes(1);

    private final Ticker ticker = Ticker.system();
    private final Thread measuring = Thread.currentThread();
    /** Watched servers, each with an action that stops it and unblocks its callers. */
    private final Map<ManagedProcess, Runnable> servers = new ConcurrentHashMap<>();
    private final PeriodicTask task =
            new PeriodicTask("checking for dead servers", Thread.ofPlatform().daemon().factory(), ticker, PERIOD, this::check);
    private volatile long lastNanos = ticker.nanos();
    private volatile boolean hasFailed;

    /** Starts a watchdog for the calling thread. */
    StandstillGuard() {
        task.start();
    }

    /**
     * Starts watching a server, which must now stay alive.
     *
     * @param stopper stops the server and unblocks its callers
     */
    void require(ManagedProcess server, Runnable ending) {
        servers.put(server, ending);
    }

    /** Stops watching a server, so that it may exit. */
    void release(ManagedProcess server) {
        servers.remove(server);
    }

    /** Records that a step has completed. */
    void goesOn() {
        lastNanos = ticker.nanos();
    }

    private void check() throws InterruptedException {
        for (ManagedProcess server : servers.keySet()) {
            if (!server.isAlive()) end(server.plan().name() + " exited during the benchmark\n" + server.log().tail());
        }
        if (ticker.since(lastNanos).compareTo(LONGEST_STEP) > 0) end("no progress for " + LONGEST_STEP.toMinutes() + " minutes");
    }

    private void end(String reason) throws InterruptedException {
        hasFailed = true;
        System.err.println("benchmark failed: " + reason);
        List.copyOf(servers.values()).forEach(Runnable::run);
        // The blocked call now fails, so the benchmark thread cleans up and exits.
        measuring.join(CLEANING);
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
