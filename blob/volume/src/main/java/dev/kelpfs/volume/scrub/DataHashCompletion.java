package dev.kelpfs.volume.scrub;

import dev.kelpfs.core.PeriodicTask;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.storage.Store;
import dev.kelpfs.storage.throttle.ByteRateLimiter;
import dev.kelpfs.storage.throttle.Sleeper;
import dev.kelpfs.storage.throttle.WorkCancelledException;
import dev.kelpfs.storage.volume.DataHashScan;
import dev.kelpfs.storage.volume.Volume;
import java.io.IOException;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Computes the data hashes of replicated volumes after startup, reading file checksums at a throttled rate, so that the
 * master can compare replicas by content. Later writes update the hashes incrementally.
 */
public final class DataHashCompletion implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(DataHashCompletion.class);
    private static final Duration PERIOD = Duration.ofMinutes(1);

    private final Store store;
    private final ByteRateLimiter rate;
    private final boolean enabled;
    private final PeriodicTask task;

    /**
     * Creates the task.
     *
     * @param bytesPerSecond the read rate; 0 disables the scan
     */
    public DataHashCompletion(Store store, long bytesPerSecond, Ticker ticker) {
        this.store = store;
        this.enabled = bytesPerSecond > 0;
        this.rate = new ByteRateLimiter(bytesPerSecond, ticker, Sleeper.sleeping(), this::checkRunning);
        this.task = new PeriodicTask(
                        "checksum scan",
                        Thread.ofPlatform().name("kelp-data-hashes").daemon().factory(),
                        ticker,
                        PERIOD,
                        this::completeAll)
                .withoutInterrupts();
    }

    public DataHashCompletion start() {
        if (enabled) task.start();
        return this;
    }

    private void checkRunning() throws WorkCancelledException {
        if (task.isClosed()) throw new WorkCancelledException();
    }

    private void completeAll() {
        for (Volume volume : store.volumes()) {
            if (volume.placement().replicaCount() > 1 && !task.isClosed()) complete(volume);
        }
    }

    private void complete(Volume volume) {
        try {
            DataHashScan.complete(volume, rate);
        } catch (IOException | RuntimeException e) {
            // Log at debug level only: the scrub reports corruption, and the next round retries.
            LOG.debug("checksum scan of {} is incomplete: {}", volume, e.getMessage());
        }
    }

    @Override
    public void close() {
        task.close();
    }
}
