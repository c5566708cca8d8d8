package dev.kelpfs.volume;

import dev.kelpfs.core.PeriodicTask;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.storage.Store;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Background work on the data directories, in a thread of its own: deletes expired volumes and notices removed
 * files within one heartbeat interval; once a minute, checks the free space, has full disks vacuumed, and checks whether volumes are
 * missing.
 */
final class DiskMaintenance implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(DiskMaintenance.class);
    private static final Duration PERIOD = Duration.ofSeconds(5);
    private static final int PERIODS_PER_VACUUM = 12;
    /** The masters notice missing volumes some seconds after the server connected. */
    private static final int FIRST_SEARCH = 2;
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);

    private final Store store;
    private final Runnable volumesChanged;
    private final MissingVolumes missing;
    private final FullDiskVacuum fullDisks;
    private final PeriodicTask task;
    /** Of the task alone, like the next. */
    private int period;
    /** Its own thread, because a vacuum can take hours. Also used after the end of the task. */
    private Optional<Thread> vacuuming = Optional.empty();

    private DiskMaintenance(
            Store store, Runnable volumesChanged, MissingVolumes missing, FullDiskVacuum fullDisks, Ticker ticker) {
        this.store = store;
        this.volumesChanged = volumesChanged;
        this.missing = missing;
        this.fullDisks = fullDisks;
        this.task = new PeriodicTask("disk check", Thread.ofPlatform().name("kelp-housekeeping").daemon().factory(),
                ticker, PERIOD, this::check).withoutInterrupts();
    }

    /** @param volumesChanged called after volumes were deleted */
    static DiskMaintenance start(
            Store store, Runnable volumesChanged, MissingVolumes missing, FullDiskVacuum fullDisks, Ticker ticker) {
        DiskMaintenance housekeeping = new DiskMaintenance(store, volumesChanged, missing, fullDisks, ticker);
        housekeeping.task.start();
        return housekeeping;
    }

    @Override
    public void close() {
        task.close();
        try {
            if (vacuuming.isPresent()) vacuuming.get().join(STOP_TIMEOUT);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void check() {
        period = period % PERIODS_PER_VACUUM + 1;
        checkVolumes();
        if (period == FIRST_SEARCH) missing.check();
        if (period == PERIODS_PER_VACUUM && vacuuming.filter(Thread::isAlive).isEmpty() && fullDisks.isNeeded()) {
            vacuuming = Optional.of(Thread.ofPlatform().name("kelp-full-disk").daemon().start(() -> fullDisks.run(task::isClosed)));
        }
    }

    private void checkVolumes() {
        try {
            // Every time: in a minute, fast clients fill what must stay free, and a vacuum needs it to free the rest.
            store.checkSpace();
            boolean changed = store.checkPresence();
            if (!store.deleteExpired().isEmpty() || changed) volumesChanged.run();
        } catch (IOException | RuntimeException failed) {
            // The other checks must not wait for this one.
            LOG.error("periodic disk check failed", failed);
        }
    }
}
