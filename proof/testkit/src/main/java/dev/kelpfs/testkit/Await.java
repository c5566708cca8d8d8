package dev.kelpfs.testkit;

import dev.kelpfs.core.Ticker;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/** Waits for conditions instead of sleeping: no longer than necessary, and never longer than a given limit. */
public final class Await {
    /** The longest limit that a test may ask for. */
    public static final Duration LONGEST = Duration.ofMinutes(2);

    private static final long FIRST_PAUSE_MILLIS = 2;
    private static final long MAX_PAUSE_MILLIS = 100;

    private Await() {}

    /**
     * Returns as soon as {@code condition} is true. A condition that throws counts as false; the last exception
     * becomes the cause of the failure.
     *
     * @param what describes the condition in the message: "the server answers on 10080"
     * @throws AssertionError if the condition does not hold within the limit
     * @throws IllegalArgumentException if the limit is longer than {@link #LONGEST}
     */
    public static void until(String what, Duration limit, Callable<Boolean> condition) throws InterruptedException {
        value(what, limit, () -> condition.call() ? Optional.of(true) : Optional.empty());
    }

    /** As {@link #until}, but returns the value as soon as the probe has one. */
    public static <T> T value(String what, Duration limit, Callable<Optional<T>> probe) throws InterruptedException {
        if (limit.compareTo(LONGEST) > 0) throw new IllegalArgumentException("timeout " + limit + " exceeds the maximum of " + LONGEST);
        Ticker ticker = Ticker.system();
        long start = ticker.nanos();
        long pauseMillis = FIRST_PAUSE_MILLIS;
        @Nullable Exception last = null;
        boolean over = false;
        while (true) {
            try {
                Optional<T> found = probe.call();
                if (found.isPresent()) return found.get();
                last = null;
            } catch (InterruptedException interrupted) {
                throw interrupted;
            } catch (Exception notYet) {
                last = notYet;
            }
            if (over) break;
            Thread.sleep(pauseMillis);
            pauseMillis = Math.min(MAX_PAUSE_MILLIS, pauseMillis * 2);
            // Probes once more after the limit, because the machine may have been suspended during the wait.
            over = ticker.since(start).compareTo(limit) >= 0;
        }
        String detail = last == null ? "" : "; the last attempt failed with " + last;
        throw new AssertionError("timed out after " + limit.toMillis() + " ms waiting until " + what + detail, last);
    }
}
