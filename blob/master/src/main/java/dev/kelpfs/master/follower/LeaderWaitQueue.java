package dev.kelpfs.master.follower;

import dev.kelpfs.core.Ticker;
import dev.kelpfs.master.follower.LeaderTracker.Leader;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests to the leader, and queues them while there is none: briefly after a leader is lost, and longer after
 * startup, when the first election may still be in progress. Thread-safe. Calls block, so they must not be made on an
 * event loop.
 */
public final class LeaderWaitQueue {
    private static final int MAX_WAITING = 1000;
    /** Maximum number of requests that are queued or in flight to the leader, including long-running ones. */
    private static final int MAX_IN_FLIGHT = 2000;

    private static final Duration WAIT_AFTER_LEADER_LOSS = Duration.ofSeconds(2);
    private static final Duration WAIT_AFTER_START = Duration.ofSeconds(9);
    /**
     * Base backoff before retrying a leader that rejected a request, usually because it was just elected and has not
     * started its term. The backoff grows with the number of queued requests, and ends early on a leader change.
     */
    private static final Duration RETRY_BACKOFF = Duration.ofMillis(10);

    private static final Duration BACKOFF_PER_WAITER = Duration.ofNanos(100_000);
    /** Overall deadline for a request, including queueing and all attempts. No new attempt starts after it expires. */
    private static final Duration TOTAL_TIMEOUT = Duration.ofSeconds(30);

    private final LeaderTracker leaderTracker;
    private final QuorumStatus quorum;
    private final Ticker ticker;
    private final Semaphore waiting = new Semaphore(MAX_WAITING);
    private final Semaphore inFlight = new Semaphore(MAX_IN_FLIGHT);

    /** Reports whether a leader may still be found. Called from any thread; must not block. */
    public interface QuorumStatus {
        /**
         * Returns a user-facing reason that this master cannot participate in the cluster, or the empty string if it
         * can.
         */
        String waitReason();

        /** Returns whether there will be no leader until an operator intervenes. */
        boolean needsAdministrator();
    }

    public LeaderWaitQueue(LeaderTracker leaderTracker, QuorumStatus quorum, Ticker ticker) {
        this.leaderTracker = leaderTracker;
        this.quorum = quorum;
        this.ticker = ticker;
    }

    /** A single attempt to send a request to a specific leader. */
    @FunctionalInterface
    public interface Attempt<A> {
        /**
         * Sends the request.
         *
         * @throws RetryableException if the request failed and is either idempotent or known to have had no effect
         */
        A sendTo(Leader leader) throws Exception;
    }

    /** Thrown when an attempt failed and is safe to retry. */
    public static final class RetryableException extends Exception {
        private static final long serialVersionUID = 1L;

        public RetryableException(String reason, @Nullable Throwable cause) {
            super(reason, cause);
        }
    }

    /** Thrown when no leader completed the request in time. */
    public static final class NoLeaderException extends Exception {
        private static final long serialVersionUID = 1L;

        NoLeaderException(String reason) {
            super(reason);
        }
    }

    /** Sends the request to the leader, failing over to the next leader until one responds or the time runs out. */
    public <A> A callLeader(Attempt<A> request) throws Exception {
        if (!inFlight.tryAcquire()) {
            throw new NoLeaderException(
                    MAX_IN_FLIGHT + " requests are already in flight to the leader; try again shortly");
        }
        try {
            return tryUntilTimeout(request);
        } finally {
            inFlight.release();
        }
    }

    private <A> A tryUntilTimeout(Attempt<A> request) throws Exception {
        long start = ticker.nanos();
        // Time that a former leader spent on the request does not count as waiting for a leader.
        Duration left = leaderTracker.hasSeenLeader() ? WAIT_AFTER_LEADER_LOSS : WAIT_AFTER_START;
        @Nullable Leader failed = null;
        String reason = "no leader is known";
        while (true) {
            if (quorum.needsAdministrator()) throw new NoLeaderException(quorum.waitReason());
            if (!left.isPositive() || ticker.since(start).compareTo(TOTAL_TIMEOUT) > 0)
                throw new NoLeaderException(failureMessage(reason));
            Duration wait = failed == null || left.compareTo(retryBackoff()) < 0 ? left : retryBackoff();
            long waitedFrom = ticker.nanos();
            Optional<Leader> leader = await(failed, wait);
            left = left.minus(ticker.since(waitedFrom));
            failed = null;
            if (leader.isEmpty()) continue;
            try {
                return request.sendTo(leader.get());
            } catch (RetryableException e) {
                failed = leader.get();
                reason = String.valueOf(e.getMessage());
            }
        }
    }

    private Duration retryBackoff() {
        return RETRY_BACKOFF.plusNanos(BACKOFF_PER_WAITER.toNanos() * (MAX_WAITING - waiting.availablePermits()));
    }

    private Optional<Leader> await(@Nullable Leader failed, Duration timeout)
            throws InterruptedException, NoLeaderException {
        Optional<Leader> now = leaderTracker.current();
        if (now.isPresent() && !now.get().equals(failed)) return now;
        if (!waiting.tryAcquire())
            throw new NoLeaderException(MAX_WAITING + " requests are already waiting for a leader; try again shortly");
        try {
            return leaderTracker.await(failed, timeout);
        } finally {
            waiting.release();
        }
    }

    private String failureMessage(String reason) {
        String waitReason = quorum.waitReason();
        return reason + (waitReason.isEmpty() ? "" : "; " + waitReason) + "; try again shortly";
    }
}
