package dev.kelpfs.client;

import java.time.Duration;

/** Sleeps between attempts. An interrupt fails the operation and preserves the thread's interrupt status. */
final class Sleeper {
    private Sleeper() {}

    static void of(Duration time, String what) throws KelpException {
        try {
            Thread.sleep(time.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new KelpException(what + " was interrupted", e);
        }
    }
}
