package dev.kelpfs.volume;

import dev.kelpfs.core.Ticker;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** A real-time ticker that a test can advance, which wakes sleeping threads. Thread-safe. */
final class AdvanceableTicker implements Ticker {
    /** Guarded by {@code this}. */
    private long offsetNanos;

    @Override
    public synchronized long nanos() {
        return System.nanoTime() + offsetNanos;
    }

    @Override
    public synchronized void sleep(Duration time) throws InterruptedException {
        long end = nanos() + time.toNanos();
        for (long left = time.toNanos(); left > 0; left = end - nanos()) TimeUnit.NANOSECONDS.timedWait(this, left);
    }

    synchronized void advance(Duration time) {
        offsetNanos += time.toNanos();
        notifyAll();
    }
}
