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
 * Waits for the leader's response. If leadership changes, idempotent requests are cancelled at once, so that the caller can
 * retry them at the new leader. Other requests continue to wait, because a master that transferred its leadership still
 * completes them, even large uploads. They fail only when that master does not respond to probes any more; their outcome is
 * unknown then. Safe for all threads; calls wait.
 */
public final class LeaderResponseWaiter {
    private static final Duration PROBE_PAUSE = Duration.ofSeconds(1);

    private final LeaderTracker leaderTracker;
    private final Predicate<ServerAddress> isAlive;
    private final Executor threads;
    private final Ticker ticker;

    /**
     * @param isAlive probes a master; may wait about a second
     * @param threads run the probes; owned by the caller
     */
    public LeaderResponseWaiter(LeaderTracker leaderTracker, Predicate<ServerAddress> isAlive, Executor threads, Ticker ticker) {
        this.leaderTracker = leaderTracker;
        this.isAlive = isAlive;
        this.threads = threads;
        this.ticker = ticker;
    }

    /** The master that had the request no longer leads and does not respond. The outcome of the request is unknown. */
    static final class LostException extends Exception {
        private static final long serialVersionUID = 1L;

        private LostException(Leader leader, Throwable cause) {
            super(leader.address().http() + " is no longer the leader and did not respond; the outcome of the request is unknown", cause);
        }
    }

    /**
     * Waits for the response.
     *
     * @param repeatable true if the request is idempotent
     * @throws ExecutionException if the request failed while the master still led
     */
    <A> A await(Leader leader, Future<A> response, boolean repeatable)
            throws ExecutionException, InterruptedException, LeaderWaitQueue.NotDoneException, LostException {
        AtomicBoolean probing = new AtomicBoolean();
        Runnable check = () -> {
            if (repeatable && leaderTracker.current().filter(leader::equals).isEmpty()) response.cancel(true);
            if (!repeatable && !leads(leader.address()) && probing.compareAndSet(false, true)) cancelWhenDead(leader.address(), response);
        };
        try (LeaderTracker.Listening _ = leaderTracker.onChange(check)) {
            check.run();
            return response.get();
        } catch (CancellationException anotherLeads) {
            throw cancelled(leader, repeatable, anotherLeads);
        } catch (ExecutionException failed) {
            // Some futures report a cancellation as the cause of an ExecutionException.
            if (failed.getCause() instanceof CancellationException anotherLeads) throw cancelled(leader, repeatable, anotherLeads);
            throw failed;
        }
    }

    private static LostException cancelled(Leader leader, boolean repeatable, CancellationException cause)
            throws LeaderWaitQueue.NotDoneException {
        if (repeatable) throw new LeaderWaitQueue.NotDoneException(leader.address().http() + " is no longer the leader", cause);
        return new LostException(leader, cause);
    }

    /** Cancels the request once the master that has it no longer leads and does not respond to probes. */
    private void cancelWhenDead(ServerAddress master, Future<?> response) {
        try {
            threads.execute(() -> {
                try {
                    while (!response.isDone()) {
                        ticker.sleep(PROBE_PAUSE);
                        if (!leads(master) && !response.isDone() && !isAlive.test(master)) response.cancel(true);
                    }
                } catch (InterruptedException stopping) {
                    response.cancel(true);
                }
            });
        } catch (RejectedExecutionException stopping) {
            response.cancel(true);
        }
    }

    private boolean leads(ServerAddress master) {
        return leaderTracker.current().map(Leader::address).equals(Optional.of(master));
    }
}
