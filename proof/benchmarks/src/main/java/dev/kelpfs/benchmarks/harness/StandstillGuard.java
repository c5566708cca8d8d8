package dev.kelpfs.benchmarks.harness;

import dev.kelpfs.core.PeriodicTask;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.testkit.process.ManagedProcess;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Ends a measurement with an error when a server has died, or when nothing was finished for ten minutes. Whoever uses a mounted directory
 * waits for its process, and for the filer behind it, and cannot be interrupted. Safe for all threads.
 */
final class StandstillGuard implements AutoCloseable {
    private static final Duration PERIOD = Duration.ofSeconds(1);
    private static final Duration LONGEST_STEP = Duration.ofMinutes(10);
    private static final Duration CLEANING = Duration.ofMinutes(1);

    private final Ticker ticker = Ticker.system();
    private final Thread measuring = Thread.currentThread();
    /** What ends them, and frees who waits for them. */
    private final Map<ManagedProcess, Runnable> servers = new ConcurrentHashMap<>();
    private final PeriodicTask task =
            new PeriodicTask("checking for dead servers", Thread.ofPlatform().daemon().factory(), ticker, PERIOD, this::check);
    private volatile long lastNanos = ticker.nanos();
    private volatile boolean hasFailed;

    /** For the thread that calls this. */
    StandstillGuard() {
        task.start();
    }

    /** From now on, it must not end. @param ending ends it, and frees who waits for it */
    void require(ManagedProcess server, Runnable ending) {
        servers.put(server, ending);
    }

    /** It may end now. */
    void release(ManagedProcess server) {
        servers.remove(server);
    }

    /** Something was finished. */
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
        // What it was waiting for fails now, so it cleans up and ends by itself.
        measuring.join(CLEANING);
        System.exit(1);
    }

    /** @throws IllegalStateException if the measurement has failed */
    @Override
    public void close() {
        task.stop();
        if (hasFailed) throw new IllegalStateException("benchmark failed");
    }
}
