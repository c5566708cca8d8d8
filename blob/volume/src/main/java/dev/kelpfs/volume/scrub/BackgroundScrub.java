package dev.kelpfs.volume.scrub;

import dev.kelpfs.core.PeriodicTask;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.storage.Store;
import dev.kelpfs.storage.scrub.Scrub;
import dev.kelpfs.storage.scrub.ScrubDepth;
import dev.kelpfs.storage.scrub.ScrubResult;
import dev.kelpfs.storage.throttle.Sleeper;
import dev.kelpfs.storage.volume.Volume;
import dev.kelpfs.volume.metrics.ScrubMetrics;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads every record of every regular, local volume about once a week at a throttled rate, and triggers repair of corrupt
 * records. All fields are confined to the scrub thread.
 */
public final class BackgroundScrub implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(BackgroundScrub.class);
    private static final String MODE = "BACKGROUND";
    /** Interval between checks for volumes that are due, and the initial delay after startup. */
    private static final Duration CHECK_INTERVAL = Duration.ofMinutes(10);

    private static final Duration SCRUB_INTERVAL = Duration.ofDays(7);

    private final Store store;
    private final RecordHealing healing;
    private final ScrubMetrics metrics;
    private final long bytesPerSecond;
    private final Ticker ticker;
    private final RandomGenerator random;
    private final Scrub scrub;
    private final Map<VolumeId, Long> scrubbedNanos = new HashMap<>();
    private final PeriodicTask task;

    /**
     * Creates a background scrub.
     *
     * @param bytesPerSecond the read rate; 0 disables background scrubbing
     */
    public BackgroundScrub(
            Store store,
            RecordHealing healing,
            ScrubMetrics metrics,
            long bytesPerSecond,
            Ticker ticker,
            RandomGenerator random) {
        this.store = store;
        this.healing = healing;
        this.metrics = metrics;
        this.bytesPerSecond = bytesPerSecond;
        this.ticker = ticker;
        this.random = random;
        this.scrub = new Scrub(ticker, Sleeper.sleeping());
        this.task = new PeriodicTask(
                        "background scrub",
                        Thread.ofPlatform()
                                .name("kelp-background-scrub")
                                .daemon()
                                .factory(),
                        ticker,
                        CHECK_INTERVAL,
                        this::scrubDue)
                .withoutInterrupts();
    }

    public BackgroundScrub start() {
        if (bytesPerSecond > 0) task.start();
        return this;
    }

    private void scrubDue() {
        for (Optional<Volume> next = next(); next.isPresent() && !task.isClosed(); next = next()) scrub(next.get());
    }

    /** Returns the least recently scrubbed volume, if it is due. */
    private Optional<Volume> next() {
        List<Volume> volumes = new ArrayList<>(store.volumes());
        scrubbedNanos.keySet().retainAll(volumes.stream().map(Volume::id).toList());
        volumes.removeIf(volume -> {
            if (volume.tierObject().isPresent()) return true;
            Long last = scrubbedNanos.get(volume.id());
            return last != null && ticker.since(last).compareTo(SCRUB_INTERVAL) < 0;
        });
        // Shuffle so that frequent restarts cannot starve some volumes.
        Collections.shuffle(volumes, random);
        return volumes.stream()
                .min(Comparator.comparing((Volume volume) -> scrubbedNanos.containsKey(volume.id()))
                        .thenComparingLong(
                                volume -> -ticker.since(scrubbedNanos.getOrDefault(volume.id(), ticker.nanos()))
                                        .toNanos()));
    }

    private void scrub(Volume volume) {
        scrubbedNanos.put(volume.id(), ticker.nanos());
        try {
            ScrubResult result = scrub.run(volume, ScrubDepth.RECORDS, bytesPerSecond, task::isClosed);
            if (!(result instanceof ScrubResult.Scrubbed scrubbed)) return;
            metrics.ended(MODE);
            if (scrubbed.problems() == 0) return;
            metrics.foundCorrupt(MODE);
            LOG.error(
                    "{} has {} problems; first: {}",
                    volume,
                    scrubbed.problems(),
                    scrubbed.details().getFirst());
            healing.heal(volume, scrubbed.corruptKeys());
        } catch (IOException e) {
            LOG.error("failed to scrub {}: {}", volume, e.getMessage());
        }
    }

    @Override
    public void close() {
        task.close();
    }
}
