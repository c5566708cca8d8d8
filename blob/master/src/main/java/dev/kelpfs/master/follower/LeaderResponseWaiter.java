package dev.kelpfs.master.follower;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.master.follower.LeaderTracker.Leader;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;

/**
 * Waits for the leader's response. On a leader change, idempotent requests are cancelled immediately so that the caller
 * can retry them on the new leader. Non-idempotent requests keep waiting, because the former leader still completes
 * them, even large uploads. They fail, with an unknown outcome, only if the former leader stops responding to probes.
 * Thread-safe; calls block.
 */
public final class LeaderResponseWaiter {
    private static final Duration PROBE_INTERVAL = Duration.ofSeconds(1);

    private final LeaderTracker leaderTracker;
    private final Predicate<ServerAddress> isAlive;
    private final Executor threads;
    private final Ticker ticker;

    /**
     * Creates a waiter.
     *
     * @param isAlive probes a master; may block for about a second
     * @param threads runs the probes; owned by the caller
     */
    public LeaderResponseWaiter(
            LeaderTracker leaderTracker, Predicate<ServerAddress> isAlive, Executor threads, Ticker ticker) {
        this.leaderTracker = leaderTracker;
        this.isAlive = isAlive;
        this.threads = threads;
        this.ticker = ticker;
    }

    /** Thrown when the master handling a request has lost leadership and stopped responding. The outcome is unknown. */
    static final class LeaderLostException extends Exception {
        private static final long serialVersionUID = 1L;

        private LeaderLostException(Leader leader, Throwable cause) {
            super(
                    leader.address().http()
                            + " is no longer the leader and did not respond; the outcome of the request is unknown",
                    cause);
        }
    }

    /**
     * Blocks until the response arrives.
     *
     * @param idempotent whether the request is safe to retry
     * @throws ExecutionException if the request failed while its target was still the leader
     */
    <A> A await(Leader leader, Future<A> response, boolean idempotent)
            throws ExecutionException, InterruptedException, LeaderWaitQueue.RetryableException, LeaderLostException {
        AtomicBoolean probing = new AtomicBoolean();
        Runnable check = () -> {
            if (idempotent && leaderTracker.current().filter(leader::equals).isEmpty()) response.cancel(true);
            if (!idempotent && !isLeader(leader.address()) && probing.compareAndSet(false, true))
                cancelWhenDead(leader.address(), response);
        };
        try (LeaderTracker.Registration _ = leaderTracker.onChange(check)) {
            check.run();
            return response.get();
        } catch (CancellationException e) {
            throw cancelled(leader, idempotent, e);
        } catch (ExecutionException e) {
            // Some futures report a cancellation as the cause of an ExecutionException.
            if (e.getCause() instanceof CancellationException leaderChanged)
                throw cancelled(leader, idempotent, leaderChanged);
            throw e;
        }
    }

    private static LeaderLostException cancelled(Leader leader, boolean idempotent, CancellationException cause)
            throws LeaderWaitQueue.RetryableException {
        if (idempotent)
            throw new LeaderWaitQueue.RetryableException(leader.address().http() + " is no longer the leader", cause);
        return new LeaderLostException(leader, cause);
    }

    /** Cancels the request once the master handling it has lost leadership and stopped responding to probes. */
    private void cancelWhenDead(ServerAddress master, Future<?> response) {
        try {
            threads.execute(() -> {
                try {
                    while (!response.isDone()) {
                        ticker.sleep(PROBE_INTERVAL);
                        if (!isLeader(master) && !response.isDone() && !isAlive.test(master)) response.cancel(true);
                    }
                } catch (InterruptedException e) {
                    response.cancel(true);
                }
            });
        } catch (RejectedExecutionException e) {
            response.cancel(true);
        }
    }

    private boolean isLeader(ServerAddress master) {
        return leaderTracker.current().map(Leader::address).equals(Optional.of(master));
    }
}
