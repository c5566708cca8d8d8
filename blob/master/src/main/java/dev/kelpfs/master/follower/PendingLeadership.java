package dev.kelpfs.master.follower;

import dev.kelpfs.http.Exchange;

/**
 * Reports whether this master is about to become the leader. Between the election and the start of the term, which
 * requires log commits, requests are held instead of forwarded. Thread-safe.
 */
public interface PendingLeadership {
    /** Returns whether this master has been elected but its term has not started yet. */
    boolean isTermStarting();

    /** Waits up to 2 s until the term has started or failed to start. */
    void await() throws InterruptedException;

    /**
     * Serves the request as the leader. Runs on the event loop.
     *
     * @return false if this master is not the leader, in which case nothing was done
     */
    boolean tryRespond(Exchange exchange) throws Exception;
}
