package dev.kelpfs.core;

import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Waits in code that cannot throw {@link InterruptedException}. Every method preserves the interrupt status. */
public final class Interrupts {
    private Interrupts() {}

    /** A blocking call that can be repeated after an interrupt. */
    @FunctionalInterface
    public interface Wait<T, E extends Exception> {
        /** Blocks until the result is available. */
        T get() throws InterruptedException, E;
    }

    /** Repeats a wait until it ends without an interrupt, for callers that must not leave while others use their data. */
    public static <T, E extends Exception> T deferDuring(Wait<T, E> wait) throws E {
        boolean interrupted = false;
        try {
            while (true) {
                try {
                    return wait.get();
                } catch (InterruptedException e) {
                    interrupted = true;
                }
            }
        } finally {
            if (interrupted) Thread.currentThread().interrupt();
        }
    }

    /** Interrupts a thread and waits until it has ended, or until the caller is interrupted. */
    public static void stop(Thread thread) {
        thread.interrupt();
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Waits until a thread has ended, the timeout has passed or the caller is interrupted. */
    public static void join(Thread thread, Duration timeout) {
        try {
            TimeUnit.MILLISECONDS.timedJoin(thread, timeout.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Sleeps between two attempts of an I/O operation.
     *
     * @param message the exception's message if the caller is interrupted
     */
    public static void sleep(Ticker ticker, Duration time, String message) throws InterruptedIOException {
        try {
            ticker.sleep(time);
        } catch (InterruptedException e) {
            throw asIoException(message);
        }
    }

    /** Restores the interrupt status after a caught {@link InterruptedException}, and returns the exception to throw instead. */
    public static InterruptedIOException asIoException(String message) {
        Thread.currentThread().interrupt();
        return new InterruptedIOException(message);
    }
}
