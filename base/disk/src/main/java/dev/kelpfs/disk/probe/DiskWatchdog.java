package dev.kelpfs.disk.probe;

import dev.kelpfs.core.PeriodicTask;
import dev.kelpfs.core.Ticker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadFactory;

/**
 * Runs disk probes once a second. Each probe has a dedicated platform thread, and one more thread watches those, so that no stuck disk can delay the verdict.
 *
 * <p>Source: docs/disk-faults.md, Detection.
 */
public final class DiskWatchdog implements AutoCloseable {
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    private final List<PeriodicTask> tasks = new ArrayList<>();

    private DiskWatchdog() {}

    /** Starts probing. Closing the watchdog closes the probes. */
    public static DiskWatchdog start(List<DiskProbe> probes, Ticker ticker) {
        DiskWatchdog watchdog = new DiskWatchdog();
        ThreadFactory threads =
                Thread.ofPlatform().name("kelp-disk-probe-", 0).daemon().factory();
        for (DiskProbe probe : probes) {
            probe.open();
            ThreadFactory closing = work -> threads.newThread(() -> {
                try {
                    work.run();
                } finally {
                    probe.close();
                }
            });
            watchdog.tasks.add(new PeriodicTask("disk probe", closing, ticker, INTERVAL, probe::write)
                    .withoutInterrupts()
                    .start());
        }
        watchdog.tasks.add(new PeriodicTask(
                        "disk watchdog", threads, ticker, INTERVAL, () -> probes.forEach(DiskProbe::countSecond))
                .start());
        return watchdog;
    }

    @Override
    public void close() {
        tasks.forEach(PeriodicTask::stop);
        tasks.forEach(PeriodicTask::close);
    }
}
