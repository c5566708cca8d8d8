package dev.kelpfs.benchmarks.storage;

import dev.kelpfs.core.Ticker;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;

/** Adds a configured delay to syncs, and counts them. Thread-safe. */
final class SyncTimer {
    private final Ticker ticker;
    private final long delayNanos;
    private final LongAdder syncs = new LongAdder();
    private final LongAdder nanos = new LongAdder();

    SyncTimer(Ticker ticker, Duration delay) {
        this.ticker = ticker;
        this.delayNanos = delay.toNanos();
    }

    /** The underlying sync. */
    @FunctionalInterface
    interface Sync {
        void run() throws IOException;
    }

    /** Runs the sync, then waits for the delay. */
    void sync(Sync real) throws IOException {
        long start = ticker.nanos();
        real.run();
        long end = ticker.nanos() + delayNanos;
        for (long left = delayNanos; left > 0; left = end - ticker.nanos()) LockSupport.parkNanos(left);
        syncs.increment();
        nanos.add(ticker.nanos() - start);
    }

    void reset() {
        syncs.reset();
        nanos.reset();
    }

    long syncs() {
        return syncs.sum();
    }

    double meanMillis() {
        return nanos.sum() / 1e6 / Math.max(1, syncs.sum());
    }
}
