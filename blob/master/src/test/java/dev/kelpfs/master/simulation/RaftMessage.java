package dev.kelpfs.master.simulation;

import java.util.List;

/** Messages exchanged between Raft nodes. */
sealed interface RaftMessage {
    long term();

    /**
     * Requests a vote.
     *
     * @param preVote true for a pre-vote, which changes no state
     * @param forced whether the leader has transferred leadership or its process has exited
     */
    record RequestVote(long term, int lastIndex, long lastTerm, boolean preVote, boolean forced)
            implements RaftMessage {}

    record Vote(long term, long requestedTerm, boolean preVote, boolean granted) implements RaftMessage {}

    /**
     * Replicates log entries.
     *
     * @param sentNanos send time on the leader's clock; echoed in the response
     */
    record Append(
            long term,
            int previousIndex,
            long previousTerm,
            List<ConsensusDisk.Entry> entries,
            int committed,
            long sentNanos)
            implements RaftMessage {}

    /**
     * Response to {@link Append}.
     *
     * @param last the follower's last matching index or, if it rejected the entries, the index to try next
     */
    record AppendResponse(long term, boolean accepted, int last, long sentNanos) implements RaftMessage {}

    /** Transfers leadership to the receiver. */
    record TakeOver(long term) implements RaftMessage {}
}
