package dev.kelpfs.core;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;

/**
 * A monotonic time source for deadlines, ages, durations and waits. It never jumps, and its values are meaningless
 * outside this process; use a {@link java.time.InstantSource} for times that are displayed or persisted.
 */
@FunctionalInterface
public interface Ticker {
    /** Returns nanoseconds since an arbitrary fixed origin. Compare values only by subtraction. Thread-safe. */
    long nanos();

    /** Returns the system ticker. */
    static Ticker system() {
        return System::nanoTime;
    }

    /** Blocks the calling thread for the given duration, as measured by this ticker. */
    default void sleep(Duration time) throws InterruptedException {
        TimeUnit.NANOSECONDS.sleep(time.toNanos());
    }

    /** Creates a condition on {@code lock} whose timed waits are measured by this ticker. */
    default Condition newCondition(Lock lock) {
        return lock.newCondition();
    }

    /** Returns the time elapsed since {@code startNanos}, which must come from this ticker. */
    default Duration since(long startNanos) {
        return Duration.ofNanos(nanos() - startNanos);
    }
}
