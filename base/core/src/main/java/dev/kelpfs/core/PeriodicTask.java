package dev.kelpfs.core;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.ThreadFactory;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs an action repeatedly on a dedicated thread, with a delay between runs, until closed. Closing interrupts the
 * action. Only the first of consecutive failures is logged, and failures do not affect the schedule. Thread-safe.
 */
public final class PeriodicTask implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PeriodicTask.class);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);

    /** The action to run periodically. */
    @FunctionalInterface
    public interface Action {
        void run() throws IOException, InterruptedException;
    }

    private final String description;
    private final Ticker ticker;
    private final Supplier<Duration> delay;
    private final Action action;
    private final Thread thread;
    private volatile boolean isClosed;
    /** True while the thread is sleeping between runs. */
    @GuardedBy("this")
    private boolean isSleeping;

    @GuardedBy("this")
    private boolean interruptsAction = true;
    /** True if the previous run failed. Confined to the task's thread. */
    private boolean isFailing;

    private boolean runsImmediately;

    /**
     * Creates a task without starting it.
     *
     * @param description what the action does, for log messages, such as "removing old events"
     * @param threads creates the thread, which exits when the task is closed
     * @param delay supplies the delay before each run
     */
    public PeriodicTask(
            String description, ThreadFactory threads, Ticker ticker, Supplier<Duration> delay, Action action) {
        this.description = description;
        this.ticker = ticker;
        this.delay = delay;
        this.action = action;
        this.thread = threads.newThread(this::repeat);
    }

    /** Creates a task with a fixed delay between runs. */
    public PeriodicTask(String description, ThreadFactory threads, Ticker ticker, Duration delay, Action action) {
        this(description, threads, ticker, () -> delay, action);
    }

    /**
     * Makes shutdown wait for a run in progress instead of interrupting it; a long-running action must poll
     * {@link #isClosed}. Use this for disk I/O, where an interrupt may close a file that other threads are using. Must
     * be called before the task is started.
     */
    public synchronized PeriodicTask withoutInterrupts() {
        interruptsAction = false;
        return this;
    }

    /** Starts the task. The action first runs after one delay has elapsed. */
    public PeriodicTask start() {
        thread.start();
        return this;
    }

    /** Starts the task with an immediate first run. */
    public PeriodicTask startImmediately() {
        runsImmediately = true;
        return start();
    }

    private void repeat() {
        try {
            if (runsImmediately) runOnce();
            while (delay()) runOnce();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Sleeps until the next run and returns whether the task should continue. */
    private boolean delay() throws InterruptedException {
        synchronized (this) {
            if (isClosed) return false;
            isSleeping = true;
        }
        try {
            ticker.sleep(delay.get());
        } finally {
            synchronized (this) {
                isSleeping = false;
            }
        }
        return !isClosed;
    }

    private void runOnce() throws InterruptedException {
        try {
            action.run();
            isFailing = false;
        } catch (IOException e) {
            if (shouldLogFailure()) LOG.error("{} failed, will retry: {}", description, e.getMessage());
        } catch (RuntimeException | Error e) {
            // Catch Errors too: a stack overflow on one pathological directory, for example, must not kill the task
            // permanently.
            if (shouldLogFailure()) LOG.error("{} failed, will retry", description, e);
        }
    }

    /**
     * Records a failure and returns whether to log it. Repeated failures and those caused by closing the task are not
     * logged.
     */
    private boolean shouldLogFailure() {
        boolean isNew = !isFailing && !isClosed;
        isFailing = true;
        return isNew;
    }

    /** Returns whether the task has been asked to stop. */
    public boolean isClosed() {
        return isClosed;
    }

    /** Stops the task without waiting for it. */
    public synchronized void stop() {
        isClosed = true;
        if (isSleeping || interruptsAction) thread.interrupt();
    }

    /** Stops the task and waits up to ten seconds for its thread to exit. */
    @Override
    public void close() {
        stop();
        try {
            thread.join(STOP_TIMEOUT.toMillis());
            if (thread.isAlive()) LOG.warn("{} did not stop in time", description);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
