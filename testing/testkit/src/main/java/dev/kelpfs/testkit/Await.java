package dev.kelpfs.testkit;

import dev.kelpfs.core.Ticker;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/** Polls for a condition instead of sleeping, returning as soon as it holds or a timeout expires. */
public final class Await {
    /** The longest timeout that a test may request. */
    public static final Duration MAX_TIMEOUT = Duration.ofMinutes(2);

    private static final long INITIAL_BACKOFF_MILLIS = 2;
    private static final long MAX_BACKOFF_MILLIS = 100;

    private Await() {}

    /**
     * Waits until {@code condition} is true. A condition that throws counts as false, and the last exception becomes
     * the cause of the failure.
     *
     * @param description describes the condition in the failure message, such as "the server responds on 10080"
     * @throws AssertionError if the condition does not hold within the timeout
     * @throws IllegalArgumentException if the timeout exceeds {@link #MAX_TIMEOUT}
     */
    public static void until(String description, Duration timeout, Callable<Boolean> condition)
            throws InterruptedException {
        value(description, timeout, () -> condition.call() ? Optional.of(true) : Optional.empty());
    }

    /** Like {@link #until}, but returns the probe's value as soon as it has one. */
    public static <T> T value(String description, Duration timeout, Callable<Optional<T>> probe)
            throws InterruptedException {
        if (timeout.compareTo(MAX_TIMEOUT) > 0)
            throw new IllegalArgumentException("timeout " + timeout + " exceeds the maximum of " + MAX_TIMEOUT);
        Ticker ticker = Ticker.system();
        long start = ticker.nanos();
        long backoffMillis = INITIAL_BACKOFF_MILLIS;
        @Nullable Exception last = null;
        boolean timedOut = false;
        while (true) {
            try {
                Optional<T> found = probe.call();
                if (found.isPresent()) return found.get();
                last = null;
            } catch (InterruptedException e) {
                throw e;
            } catch (Exception e) {
                last = e;
            }
            if (timedOut) break;
            Thread.sleep(backoffMillis);
            backoffMillis = Math.min(MAX_BACKOFF_MILLIS, backoffMillis * 2);
            // Probe once more after the timeout, because the machine may have been suspended during the wait.
            timedOut = ticker.since(start).compareTo(timeout) >= 0;
        }
        String detail = last == null ? "" : "; the last attempt failed with " + last;
        throw new AssertionError(
                "timed out after " + timeout.toMillis() + " ms waiting until " + description + detail, last);
    }
}
