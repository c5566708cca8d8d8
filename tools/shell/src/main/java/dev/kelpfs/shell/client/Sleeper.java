package dev.kelpfs.shell.client;

import java.time.Duration;

/** Sleeps for a duration. Injected so that tests do not have to wait. */
@FunctionalInterface
public interface Sleeper {
    /** Blocks for the given duration. */
    void sleep(Duration time) throws InterruptedException;

    /** Returns a sleeper backed by {@code Thread.sleep}. */
    static Sleeper sleeping() {
        return time -> Thread.sleep(time.toMillis());
    }
}
