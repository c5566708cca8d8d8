package dev.kelpfs.master.growth;

import dev.kelpfs.core.Ticker;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/** A volume growth operation: a request to create volumes, and its eventual result. Thread-safe. */
public final class Growth {
    /** The outcome of the request. */
    public sealed interface Result {
        /**
         * Volumes were created.
         *
         * @param volumes the number of logical volumes
         * @param replicas the total number of replicas
         * @param shortfall the reason that fewer volumes were created than requested, or empty if all were
         */
        record Grown(int volumes, int replicas, String shortfall) implements Result {}

        /** The known servers could not satisfy the constraints even if they were empty. */
        record Impossible(String reason) implements Result {}

        /** The known servers could satisfy the constraints, but too few have a free slot. */
        record NoSlots(String reason) implements Result {}

        /** The volumes could not be created. A retry may succeed. */
        record Failed(String reason) implements Result {}

        /** Volumes are still being created. */
        record Running() implements Result {}
    }

    private final GrowthRequest request;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition finished;
    /** Written only while holding {@code lock}. */
    private volatile Result result = new Result.Running();

    private volatile boolean cancelled;
    private volatile boolean waitingForServers;

    Growth(GrowthRequest request, Ticker ticker) {
        this.request = request;
        this.finished = ticker.newCondition(lock);
    }

    /** Returns the request. */
    public GrowthRequest request() {
        return request;
    }

    static Growth finished(GrowthRequest request, Result result, Ticker ticker) {
        Growth growth = new Growth(request, ticker);
        growth.end(result);
        return growth;
    }

    public Result result() {
        return result;
    }

    public boolean isDone() {
        return !(result instanceof Result.Running);
    }

    /** Waits up to the given number of seconds for the result. */
    public Result await(long seconds) throws InterruptedException {
        long left = TimeUnit.SECONDS.toNanos(seconds);
        lock.lockInterruptibly();
        try {
            while (!isDone() && left > 0) left = finished.awaitNanos(left);
            return result;
        } finally {
            lock.unlock();
        }
    }

    /**
     * Returns whether the first volume has been created and the rest are deferred until more servers connect. Other
     * requests must not block on an operation in this state.
     */
    public boolean isWaitingForServers() {
        return waitingForServers;
    }

    void setWaitingForServers(boolean waiting) {
        waitingForServers = waiting;
    }

    /** Cancels the volumes whose creation has not started. */
    void cancel() {
        cancelled = true;
    }

    boolean isCancelled() {
        return cancelled;
    }

    void end(Result outcome) {
        lock.lock();
        try {
            result = outcome;
            finished.signalAll();
        } finally {
            lock.unlock();
        }
    }
}
