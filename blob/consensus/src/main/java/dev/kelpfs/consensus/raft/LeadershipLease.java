package dev.kelpfs.consensus.raft;

import dev.kelpfs.core.Ticker;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The leader lease: the period during which a leader can be sure that no other master leads. A follower that has
 * responded to a message does not vote for another master until the minimum election timeout has elapsed since that
 * message was sent. Thread-safe.
 *
 * @param <M> the master id type
 */
public final class LeadershipLease<M> {
    /** Fraction of the election timeout that the lease covers. The rest is a margin for clock drift between hosts. */
    private static final double CLOCK_SAFETY = 0.9;

    private record Response(long term, long sentNanos) {}

    private final Ticker ticker;
    private final long nanos;
    private final Map<M, Response> responses = new ConcurrentHashMap<>();

    public LeadershipLease(Ticker ticker, Duration minElectionTimeout) {
        this.ticker = ticker;
        this.nanos = (long) (minElectionTimeout.toNanos() * CLOCK_SAFETY);
    }

    /** Returns the current time in nanoseconds, to pass to {@link #responded}. */
    public long now() {
        return ticker.nanos();
    }

    /** Records that a follower responded to a message sent in this term at {@code sentNanos}. */
    public void responded(M follower, long term, long sentNanos) {
        responses.merge(
                follower,
                new Response(term, sentNanos),
                (old, fresh) -> fresh.term > old.term || (fresh.term == old.term && fresh.sentNanos - old.sentNanos > 0)
                        ? fresh
                        : old);
    }

    /**
     * Returns the age of the latest message that the follower acknowledged in this term, measured from when it was
     * sent. Returns empty if the follower has not acknowledged any.
     */
    Optional<Duration> silence(M follower, long term) {
        Response last = responses.get(follower);
        return last == null || last.term != term ? Optional.empty() : Optional.of(ticker.since(last.sentNanos));
    }

    /** Returns the followers that have ever responded, ordered by their latest response, most recent first. */
    List<M> latestFirst(Collection<M> followers) {
        return followers.stream()
                .filter(responses::containsKey)
                .sorted(Comparator.comparingLong(
                        follower -> ticker.nanos() - Objects.requireNonNull(responses.get(follower)).sentNanos))
                .toList();
    }

    /**
     * Returns whether the lease is valid: a majority of the members, counting the leader, has acknowledged a recent
     * enough message in this term.
     */
    public boolean isValid(M leader, Collection<M> members, long term) {
        long now = ticker.nanos();
        int supporters = 0;
        for (M member : members) {
            Response last = responses.get(member);
            if (member.equals(leader) || (last != null && last.term == term && now - last.sentNanos < nanos))
                supporters++;
        }
        return supporters > members.size() / 2;
    }
}
