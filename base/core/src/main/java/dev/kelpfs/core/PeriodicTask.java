package dev.kelpfs.core;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.ThreadFactory;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repeats an action in a thread of its own, with a pause between two turns, until it is closed. The action is interrupted then. If it
 * fails, the log says so, once until it succeeds again, and the next turn comes as usual. Safe for all threads.
 */
public final class PeriodicTask implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PeriodicTask.class);
    private static final Duration STOP_LIMIT = Duration.ofSeconds(10);

    /** One turn. */
    @FunctionalInterface
    public interface Action {
        void run() throws IOException, InterruptedException;
    }

    private final String what;
    private final Ticker ticker;
    private final Supplier<Duration> pause;
    private final Action action;
    private final Thread thread;
    private volatile boolean isClosed;
    /** Guarded by this, like the next. */
    @GuardedBy("this")
    private boolean isPausing;
    @GuardedBy("this")
    private boolean interruptsAction = true;
    /** Of the thread alone. */
    private boolean isFailing;
    private boolean isFirstAtOnce;

    /**
     * @param what the action does, for the log, such as "removing old events"
     * @param threads makes the thread, which ends with the task
     * @param pause before each turn
     */
    public PeriodicTask(String what, ThreadFactory threads, Ticker ticker, Supplier<Duration> pause, Action action) {
        this.what = what;
        this.ticker = ticker;
        this.pause = pause;
        this.action = action;
        this.thread = threads.newThread(this::repeat);
    }

    /** As the other one, with pauses of the same length. */
    public PeriodicTask(String what, ThreadFactory threads, Ticker ticker, Duration pause, Action action) {
        this(what, threads, ticker, () -> pause, action);
    }

    /**
     * Lets the last turn come to its end; it has to look at {@link #isClosed} if it takes long. For work on disks: an interrupt may
     * close a file that others use. Call it before the start.
     */
    public synchronized PeriodicTask withoutInterrupts() {
        interruptsAction = false;
        return this;
    }

    /** Begins with a pause. */
    public PeriodicTask start() {
        thread.start();
        return this;
    }

    /** Begins with a turn. */
    public PeriodicTask startAtOnce() {
        isFirstAtOnce = true;
        return start();
    }

    private void repeat() {
        try {
            if (isFirstAtOnce) turn();
            while (pause()) turn();
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
        }
    }

    /** @return whether there is another turn */
    private boolean pause() throws InterruptedException {
        synchronized (this) {
            if (isClosed) return false;
            isPausing = true;
        }
        try {
            ticker.sleep(pause.get());
        } finally {
            synchronized (this) {
                isPausing = false;
            }
        }
        return !isClosed;
    }

    private void turn() throws InterruptedException {
        try {
            action.run();
            isFailing = false;
        } catch (IOException failed) {
            if (mustTell()) LOG.error("{} failed, will retry: {}", what, failed.getMessage());
        } catch (RuntimeException | Error bug) {
            // An error, such as a stack that one odd directory has filled, must not end the task for good either.
            if (mustTell()) LOG.error("{} failed, will retry", what, bug);
        }
    }

    /** What fails because it was interrupted is no news. */
    private boolean mustTell() {
        boolean isNew = !isFailing && !isClosed;
        isFailing = true;
        return isNew;
    }

    /** Whether the task has to end. */
    public boolean isClosed() {
        return isClosed;
    }

    /** Ends the task, and does not wait for it. */
    public synchronized void stop() {
        isClosed = true;
        if (isPausing || interruptsAction) thread.interrupt();
    }

    /** Ends the task, and waits for its thread, ten seconds at most. */
    @Override
    public void close() {
        stop();
        try {
            thread.join(STOP_LIMIT.toMillis());
            if (thread.isAlive()) LOG.warn("{} did not stop in time", what);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
