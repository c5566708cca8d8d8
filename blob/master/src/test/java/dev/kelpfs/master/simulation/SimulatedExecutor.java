package dev.kelpfs.master.simulation;

import java.util.List;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Starts one thread per task in the caller's simulated process. The JDK's executors cannot be used because they share
 * locks with JDK threads outside the simulation.
 */
final class SimulatedExecutor extends AbstractExecutorService {
    @Override
    public void execute(Runnable task) {
        Thread.ofVirtual().start(task);
    }

    /** Does nothing: simulated processes are always killed rather than shut down. */
    @Override
    public void shutdown() {}

    @Override
    public List<Runnable> shutdownNow() {
        return List.of();
    }

    @Override
    public boolean isShutdown() {
        return false;
    }

    @Override
    public boolean isTerminated() {
        return false;
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) {
        return false;
    }
}
