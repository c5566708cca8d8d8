package dev.kelpfs.master.vacuum;

import dev.kelpfs.core.PeriodicTask;
import dev.kelpfs.core.Ticker;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** Periodically vacuums all volumes while this master is the leader and automatic vacuum is enabled. Thread-safe. */
public final class AutoVacuum implements AutoCloseable {
    private static final int INTERVAL_SECONDS = 14 * 60;
    /** Jitter added to the interval, so that masters started together do not sweep at the same time. */
    private static final int JITTER_SECONDS = 120;

    private final Vacuumer vacuumer;
    private final VacuumSwitch vacuumSwitch;
    private final BooleanSupplier isLeader;
    private final double garbageThreshold;
    private final PeriodicTask task;

    /**
     * Creates the task.
     *
     * @param interval supplies the delay before the first sweep and between sweeps
     */
    public AutoVacuum(
            Vacuumer vacuumer,
            VacuumSwitch vacuumSwitch,
            BooleanSupplier isLeader,
            double garbageThreshold,
            Ticker ticker,
            Supplier<Duration> interval) {
        this.vacuumer = vacuumer;
        this.vacuumSwitch = vacuumSwitch;
        this.isLeader = isLeader;
        this.garbageThreshold = garbageThreshold;
        this.task = new PeriodicTask(
                "automatic vacuum",
                Thread.ofVirtual().name("kelp-master-vacuum").factory(),
                ticker,
                interval,
                this::sweep);
    }

    /**
     * Returns a jittered interval of about 15 minutes.
     *
     * @param random must be thread-safe
     */
    public static Supplier<Duration> defaultInterval(RandomGenerator random) {
        return () -> Duration.ofSeconds(INTERVAL_SECONDS + random.nextInt(JITTER_SECONDS));
    }

    public void start() {
        task.start();
    }

    private void sweep() throws InterruptedException {
        if (isLeader.getAsBoolean() && vacuumSwitch.isEnabled()) vacuumer.sweep(garbageThreshold);
    }

    @Override
    public void close() {
        task.stop();
    }
}
