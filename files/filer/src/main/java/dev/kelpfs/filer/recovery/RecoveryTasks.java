package dev.kelpfs.filer.recovery;

import dev.kelpfs.client.KelpClient;
import dev.kelpfs.core.PeriodicTask;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.namespace.NamespaceException;
import dev.kelpfs.namespace.changelog.ChangeLog;
import dev.kelpfs.namespace.recovery.Recovery;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/** The background work of recovery. Only the metadata leader does it, and only once recovery has been configured. */
public final class RecoveryTasks implements AutoCloseable {
    private static final Duration SWEEP_INTERVAL = Duration.ofSeconds(2);

    /** Looking for a new restore reads nothing from a standalone filer's store, and one cached key from a replica's. */
    private static final Duration RESTORE_INTERVAL = Duration.ofMillis(250);

    private final ChangeLog log;
    private final Ticker ticker;
    private final List<PeriodicTask> tasks;

    private interface Work {
        void run() throws NamespaceException, IOException;
    }

    /**
     * Starts the tasks.
     *
     * @param masters a client that fails fast
     */
    public RecoveryTasks(Recovery recovery, ChangeLog log, KelpClient masters, Ticker ticker) {
        this.log = log;
        this.ticker = ticker;
        Eviction eviction = new Eviction(recovery, masters);
        this.tasks = List.of(
                start("expiry of held data", "held", () -> SWEEP_INTERVAL, recovery::maintain),
                start("eviction of held data", "eviction", eviction::interval, eviction::check),
                start("restore", "restores", () -> RESTORE_INTERVAL, recovery.restores()::runAll));
    }

    private PeriodicTask start(String description, String thread, Supplier<Duration> delay, Work work) {
        return new PeriodicTask(
                        description,
                        Thread.ofVirtual().name("kelp-filer-" + thread).factory(),
                        ticker,
                        delay,
                        () -> {
                            try {
                                if (log.isLeader() && log.retention().state().getVersion() > 0) work.run();
                            } catch (NamespaceException e) {
                                throw new IOException(e.getMessage(), e);
                            }
                        })
                .start();
    }

    @Override
    public void close() {
        tasks.forEach(PeriodicTask::stop);
        tasks.forEach(PeriodicTask::close);
    }
}
