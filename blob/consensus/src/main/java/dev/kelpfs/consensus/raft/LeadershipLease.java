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
 * The time during which a leader can be sure that no other master leads. A follower that responded to a message does not vote
 * for another master until the shortest election timeout has passed since the message was sent. Safe for all threads.
 *
 * @param <M> the names of masters
 */
public final class LeadershipLease<M> {
    /** Share of the timeout that counts, because the clocks of two machines do not run at the same speed. */
    private static final double CLOCK_SAFETY = 0.9;

    private record Response(long term, long sentNanos) {}

    private final Ticker ticker;
    private final long nanos;
    private final Map<M, Response> responses = new ConcurrentHashMap<>();

    public LeadershipLease(Ticker ticker, Duration shortestElectionTimeout) {
        this.ticker = ticker;
        this.nanos = (long) (shortestElectionTimeout.toNanos() * CLOCK_SAFETY);
    }

    /** The time for {@link #responded}, in nanoseconds. */
    public long now() {
        return ticker.nanos();
    }

    /** Notes that a follower responded to a message of this term, which was sent at {@code sentNanos}. */
    public void responded(M follower, long term, long sentNanos) {
        responses.merge(follower, new Response(term, sentNanos), (old, fresh) ->
                fresh.term > old.term || (fresh.term == old.term && fresh.sentNanos - old.sentNanos > 0) ? fresh : old);
    }

    /** Time since a follower was sent the last message of this term that it responded to; empty if there is none. */
    Optional<Duration> silence(M follower, long term) {
        Response last = responses.get(follower);
        return last == null || last.term != term ? Optional.empty() : Optional.of(ticker.since(last.sentNanos));
    }

    /** The followers that ever responded, the latest response first. */
    List<M> latestFirst(Collection<M> followers) {
        return followers.stream()
                .filter(responses::containsKey)
                .sorted(Comparator.comparingLong(follower -> ticker.nanos() - Objects.requireNonNull(responses.get(follower)).sentNanos))
                .toList();
    }

    /** True if a majority of these members, the leader included, still supports the leader of this term. */
    public boolean isValid(M leader, Collection<M> members, long term) {
        long now = ticker.nanos();
        int supporters = 0;
        for (M member : members) {
            Response last = responses.get(member);
            if (member.equals(leader) || (last != null && last.term == term && now - last.sentNanos < nanos)) supporters++;
        }
        return supporters > members.size() / 2;
    }
}
