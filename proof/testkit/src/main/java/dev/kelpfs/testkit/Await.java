package dev.kelpfs.testkit;

import dev.kelpfs.core.Ticker;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/** Polls for a condition instead of sleeping, returning as soon as it holds or a timeout expires. */
public final class Await {
    /** The longest timeout that a test may request. */
    public static final Duration LONGEST = Duration.ofMinutes(2);

    private static final long FIRST_PAUSE_MILLIS = 2;
    private static final long MAX_PAUSE_MILLIS = 100;

    private Await() {}

    /**
     * Waits until {@code condition} is true. A condition that throws counts as false, and the last exception becomes
     * the cause of the failure.
     *
     * @param description describes the condition in the failure message, such as "the server responds on 10080"
     * @throws AssertionError if the condition does not hold within the timeout
     * @throws IllegalArgumentException if the timeout exceeds {@link #MAX_TIMEOUT}
     */
    public static void until(String what, Duration limit, Callable<Boolean> condition) throws InterruptedException {
        value(what, limit, () -> condition.call() ? Optional.of(true) : Optional.empty());
    }

    /** Like {@link #until}, but returns the probe's value as soon as it has one. */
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
            // Probe once more after the timeout, because the machine may have been suspended during the wait.
            over = ticker.since(start).compareTo(limit) >= 0;
        }
        String detail = last == null ? "" : "; the last attempt failed with " + last;
        throw new AssertionError("timed out after " + limit.toMillis() + " ms waiting until " + what + detail, last);
    }
}
