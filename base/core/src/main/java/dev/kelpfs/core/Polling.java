package dev.kelpfs.core;

import java.time.Duration;
import java.util.function.Predicate;

/**
 * Repeats a check or an attempt at a fixed interval until a timeout. The first try is immediate, and each call has its
 * own timeout. Thread-safe.
 */
public record Polling(Ticker ticker, Duration timeout, Duration interval) {
    /** One check or attempt. */
    @FunctionalInterface
    public interface Attempt<T, E extends Exception> {
        T run() throws E, InterruptedException;
    }

    /** Returns true as soon as the condition holds, or false if it still does not hold after the timeout. */
    public <E extends Exception> boolean until(Attempt<Boolean, E> condition) throws E, InterruptedException {
        long start = ticker.nanos();
        while (!condition.run()) {
            if (ticker.since(start).compareTo(timeout) >= 0) return false;
            ticker.sleep(interval);
        }
        return true;
    }

    /**
     * Returns the result of the first attempt that succeeds.
     *
     * @param isRetryable selects the failures to retry; any other is thrown at once, as is the first after the timeout
     */
    public <T, E extends Exception> T retry(Predicate<Exception> isRetryable, Attempt<T, E> attempt)
            throws E, InterruptedException {
        long start = ticker.nanos();
        while (true) {
            try {
                return attempt.run();
            } catch (InterruptedException e) {
                throw e;
            } catch (Exception e) {
                if (!isRetryable.test(e) || ticker.since(start).compareTo(timeout) >= 0) throw e;
            }
            ticker.sleep(interval);
        }
    }
}
