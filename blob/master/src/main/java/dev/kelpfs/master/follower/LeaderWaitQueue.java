package dev.kelpfs.master.follower;

import dev.kelpfs.core.Ticker;
import dev.kelpfs.master.follower.LeaderTracker.Leader;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests to the leader, and holds them while there is none: for a short time after a leader was lost, longer after the
 * start of the process, when the first election may still be going on. Safe for all threads. Calls wait, so do not call this on
 * event loops.
 */
public final class LeaderWaitQueue {
    private static final int MAX_WAITING = 1000;
    /** Limit for requests that wait or are at the leader; most are at the leader, which takes long for some. */
    private static final int MAX_IN_FLIGHT = 2000;
    private static final Duration WAIT_AFTER_LEADER_LOSS = Duration.ofSeconds(2);
    private static final Duration WAIT_AFTER_START = Duration.ofSeconds(9);
    /**
     * Pause before the same leader is tried again after it refused, unless another leader comes first. A refusing leader was
     * mostly elected a moment ago and is about to start its term. The pause grows with the number of waiting requests.
     */
    private static final Duration RETRY_PAUSE = Duration.ofMillis(10);
    private static final Duration RETRY_PAUSE_PER_WAITING = Duration.ofNanos(100_000);
    /** After this time no further leader is tried, whatever the time was spent on. */
    private static final Duration TOTAL_LIMIT = Duration.ofSeconds(30);

    private final LeaderTracker leaderTracker;
    private final QuorumStatus quorum;
    private final Ticker ticker;
    private final Semaphore waiting = new Semaphore(MAX_WAITING);
    private final Semaphore inFlight = new Semaphore(MAX_IN_FLIGHT);

    /** Tells whether a leader may still be found. Called by all threads; must not wait. */
    public interface QuorumStatus {
        /** What keeps this master from taking part in the cluster, as text for people; empty if nothing does. */
        String waitReason();

        /** True if there will be no leader until a person does something. */
        boolean needsAdministrator();
    }

    public LeaderWaitQueue(LeaderTracker leaderTracker, QuorumStatus quorum, Ticker ticker) {
        this.leaderTracker = leaderTracker;
        this.quorum = quorum;
        this.ticker = ticker;
    }

    /** One attempt at one leader. */
    @FunctionalInterface
    public interface Try<A> {
        /** @throws NotDoneException if the leader certainly did nothing, or if the request is idempotent */
        A at(Leader leader) throws Exception;
    }

    /** An attempt failed and may be repeated. */
    public static final class NotDoneException extends Exception {
        private static final long serialVersionUID = 1L;

        public NotDoneException(String reason, @Nullable Throwable cause) {
            super(reason, cause);
        }
    }

    /** No leader completed the request in time. */
    public static final class NoLeaderException extends Exception {
        private static final long serialVersionUID = 1L;

        NoLeaderException(String reason) {
            super(reason);
        }
    }

    /** Sends the request to the leader, and to the next leader if that fails, until one responds or the time is up. */
    public <A> A atLeader(Try<A> request) throws Exception {
        if (!inFlight.tryAcquire()) {
            throw new NoLeaderException(MAX_IN_FLIGHT + " requests are already in flight to the leader; try again shortly");
        }
        try {
            return tryUntilTimeout(request);
        } finally {
            inFlight.release();
        }
    }

    private <A> A tryUntilTimeout(Try<A> request) throws Exception {
        long start = ticker.nanos();
        // Time that a former leader spent on the request does not count as waiting for a leader.
        Duration left = leaderTracker.hasSeenLeader() ? WAIT_AFTER_LEADER_LOSS : WAIT_AFTER_START;
        @Nullable Leader failed = null;
        String reason = "no leader is known";
        while (true) {
            if (quorum.needsAdministrator()) throw new NoLeaderException(quorum.waitReason());
            if (!left.isPositive() || ticker.since(start).compareTo(TOTAL_LIMIT) > 0) throw new NoLeaderException(failureMessage(reason));
            Duration wait = failed == null || left.compareTo(retryPause()) < 0 ? left : retryPause();
            long waitedFrom = ticker.nanos();
            Optional<Leader> leader = await(failed, wait);
            left = left.minus(ticker.since(waitedFrom));
            failed = null;
            if (leader.isEmpty()) continue;
            try {
                return request.at(leader.get());
            } catch (NotDoneException notDone) {
                failed = leader.get();
                reason = String.valueOf(notDone.getMessage());
            }
        }
    }

    private Duration retryPause() {
        return RETRY_PAUSE.plusNanos(RETRY_PAUSE_PER_WAITING.toNanos() * (MAX_WAITING - waiting.availablePermits()));
    }

    private Optional<Leader> await(@Nullable Leader failed, Duration longest) throws InterruptedException, NoLeaderException {
        Optional<Leader> now = leaderTracker.current();
        if (now.isPresent() && !now.get().equals(failed)) return now;
        if (!waiting.tryAcquire()) throw new NoLeaderException(MAX_WAITING + " requests are already waiting for a leader; try again shortly");
        try {
            return leaderTracker.await(failed, longest);
        } finally {
            waiting.release();
        }
    }

    private String failureMessage(String reason) {
        String waitsFor = quorum.waitReason();
        return reason + (waitsFor.isEmpty() ? "" : "; " + waitsFor) + "; try again shortly";
    }
}
