package dev.kelpfs.client;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The concurrent attempts of one hedged request. The owner starts attempts and takes their results in order of
 * completion. No attempt is ever cancelled, so starting another one cannot make a slow request fail. Only the owner's
 * thread may call the methods.
 *
 * @param <R> the result of an attempt, successful or not
 */
final class Race<R> implements AutoCloseable {
    private final String description;
    private final Executor threads;
    private final Consumer<R> cleanup;

    /** Holds at most one element per attempt. */
    private final BlockingQueue<Supplier<R>> finished = new LinkedBlockingQueue<>();

    /** The number of attempts whose result has been neither taken nor cleaned up. */
    @GuardedBy("this")
    private int outstanding;

    @GuardedBy("this")
    private boolean closed;

    @GuardedBy("this")
    private Runnable whenSettled = () -> {};

    /**
     * Creates a race without attempts.
     *
     * @param description the request, for error messages
     * @param cleanup receives each result that the owner did not take before closing the race; may block
     */
    Race(String description, Executor threads, Consumer<R> cleanup) {
        this.description = description;
        this.threads = threads;
        this.cleanup = cleanup;
    }

    /**
     * Starts an attempt.
     *
     * @param attempt must end within a bounded time; an unchecked exception is rethrown to the owner
     */
    void start(Supplier<R> attempt) throws KelpException {
        synchronized (this) {
            outstanding++;
        }
        try {
            threads.execute(() -> finish(run(attempt)));
        } catch (RejectedExecutionException e) {
            settle();
            throw new KelpException(description + " failed because the client is closed", e);
        }
    }

    private static <R> Supplier<R> run(Supplier<R> attempt) {
        try {
            R result = attempt.get();
            return () -> result;
        } catch (RuntimeException | Error e) {
            return () -> {
                throw e;
            };
        }
    }

    private void finish(Supplier<R> result) {
        synchronized (this) {
            if (!closed) {
                finished.add(result);
                return;
            }
        }
        cleanUp(result);
    }

    private void cleanUp(Supplier<R> result) {
        try {
            cleanup.accept(result.get());
        } finally {
            settle();
        }
    }

    private synchronized void settle() {
        if (--outstanding == 0 && closed) whenSettled.run();
    }

    /** Returns the result of the next attempt to finish, or empty if none finishes within the given time. */
    Optional<R> next(Duration wait) throws KelpException {
        Supplier<R> result;
        try {
            result = finished.poll(wait.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new KelpException(description + " was interrupted", e);
        }
        if (result == null) return Optional.empty();
        settle();
        return Optional.of(result.get());
    }

    /** Returns the result of the next attempt to finish. At least one must be outstanding. */
    R next() throws KelpException {
        while (true) {
            Optional<R> result = next(TimeLimit.IDLE_TIMEOUT);
            if (result.isPresent()) return result.get();
        }
    }

    /** Sets a non-blocking action to run once the race is closed and all attempts have been cleaned up. */
    synchronized void whenSettled(Runnable action) {
        whenSettled = action;
    }

    /** Abandons the outstanding attempts without waiting for them. */
    @Override
    public void close() {
        List<Supplier<R>> untaken = new ArrayList<>(0);
        synchronized (this) {
            closed = true;
            if (outstanding == 0) whenSettled.run();
            else finished.drainTo(untaken);
        }
        for (Supplier<R> result : untaken) {
            try {
                threads.execute(() -> cleanUp(result));
            } catch (RejectedExecutionException e) {
                settle();
            }
        }
    }
}
