package dev.kelpfs.storage.throttle;

import java.util.concurrent.TimeUnit;

/** Pauses the calling thread. */
@FunctionalInterface
public interface Sleeper {
    /** Sleeps for the given time. */
    void nanos(long nanos) throws InterruptedException;

    /** Returns a sleeper backed by real time. */
    static Sleeper sleeping() {
        return TimeUnit.NANOSECONDS::sleep;
    }
}
