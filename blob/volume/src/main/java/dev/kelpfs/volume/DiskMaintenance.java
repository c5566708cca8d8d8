package dev.kelpfs.volume;

import dev.kelpfs.core.Interrupts;
import dev.kelpfs.core.PeriodicTask;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.storage.Store;
import dev.kelpfs.storage.volume.Volume;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Background maintenance of the data directories, on a dedicated thread. Deletes expired volumes and detects removed
 * files within one heartbeat interval. Also periodically checks the free space, vacuums full disks (once a minute) and
 * checks for missing volumes.
 */
final class DiskMaintenance implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(DiskMaintenance.class);
    private static final Duration PERIOD = Duration.ofSeconds(5);
    private static final int PERIODS_PER_VACUUM = 12;
    /**
     * The period in which to check for missing volumes; the masters need a few seconds after the server connects to
     * detect them.
     */
    private static final int MISSING_CHECK_PERIOD = 2;

    /** Bounds the writes that recovery from a crash may take for lost in a power failure, rather than for corrupt. */
    private static final Duration SYNC_INTERVAL = Duration.ofSeconds(30);

    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);

    private final Store store;
    private final Runnable volumesChanged;
    private final MissingVolumes missing;
    private final FullDiskVacuum fullDisks;
    private final PeriodicTask task;
    private final PeriodicTask syncs;
    /** The current period within the cycle. Confined to the task's thread, as is {@code vacuumThread}. */
    private int period;
    /**
     * Runs full-disk vacuums, which can take hours, so that they do not block the periodic task. Also accessed after
     * the task has ended.
     */
    private Optional<Thread> vacuumThread = Optional.empty();

    private DiskMaintenance(
            Store store, Runnable volumesChanged, MissingVolumes missing, FullDiskVacuum fullDisks, Ticker ticker) {
        this.store = store;
        this.volumesChanged = volumesChanged;
        this.missing = missing;
        this.fullDisks = fullDisks;
        this.task = new PeriodicTask(
                        "disk check",
                        Thread.ofPlatform().name("kelp-housekeeping").daemon().factory(),
                        ticker,
                        PERIOD,
                        this::check)
                .withoutInterrupts();
        this.syncs = new PeriodicTask(
                        "volume sync",
                        Thread.ofVirtual().name("kelp-volume-sync").factory(),
                        ticker,
                        SYNC_INTERVAL,
                        this::syncVolumes)
                .withoutInterrupts();
    }

    /**
     * Starts the maintenance task.
     *
     * @param volumesChanged called after volumes have been deleted
     */
    static DiskMaintenance start(
            Store store, Runnable volumesChanged, MissingVolumes missing, FullDiskVacuum fullDisks, Ticker ticker) {
        DiskMaintenance housekeeping = new DiskMaintenance(store, volumesChanged, missing, fullDisks, ticker);
        housekeeping.task.start();
        housekeeping.syncs.start();
        return housekeeping;
    }

    @Override
    public void close() {
        task.close();
        syncs.close();
        if (vacuumThread.isPresent()) Interrupts.join(vacuumThread.get(), STOP_TIMEOUT);
    }

    private void check() {
        period = period % PERIODS_PER_VACUUM + 1;
        checkVolumes();
        if (period == MISSING_CHECK_PERIOD) missing.check();
        if (period == PERIODS_PER_VACUUM && vacuumThread.filter(Thread::isAlive).isEmpty() && fullDisks.isNeeded()) {
            vacuumThread = Optional.of(
                    Thread.ofPlatform().name("kelp-full-disk").daemon().start(() -> fullDisks.run(task::isClosed)));
        }
    }

    private void syncVolumes() {
        for (Volume volume : store.volumes()) {
            try {
                if (!syncs.isClosed() && volume.hasUnsyncedWrites()) volume.sync();
            } catch (IOException e) {
                // The volume has reported the failure, or was unmounted.
                LOG.debug("failed to sync {}: {}", volume, e.getMessage());
            }
        }
    }

    private void checkVolumes() {
        try {

            store.checkSpace();
            boolean changed = store.checkPresence();
            if (!store.deleteExpired().isEmpty() || changed) volumesChanged.run();
        } catch (IOException | RuntimeException e) {
            // A failure here must not hold up the other checks.
            LOG.error("periodic disk check failed", e);
        }
    }
}
