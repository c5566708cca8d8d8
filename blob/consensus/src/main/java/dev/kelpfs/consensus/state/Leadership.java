package dev.kelpfs.consensus.state;

import dev.kelpfs.core.ServerAddress;
import java.util.Optional;

/** This master's role: leader, follower, or failed. */
public sealed interface Leadership {
    /** Returns the term in which this role was observed. It increases with every election. */
    long term();

    /** This master is the leader: only its commands can be committed in this term. */
    record Leading(long term) implements Leadership {
        @Override
        public boolean equals(Object other) {
            return other instanceof Leading that && term == that.term;
        }

        @Override
        public int hashCode() {
            return Long.hashCode(term);
        }
    }

    /** Another master is the leader, or no leader is known. */
    record Following(long term, Optional<ServerAddress> leader) implements Leadership {
        @Override
        public boolean equals(Object other) {
            return other instanceof Following that && term == that.term && leader.equals(that.leader);
        }

        @Override
        public int hashCode() {
            return 31 * Long.hashCode(term) + leader.hashCode();
        }
    }

    /** The log has failed, and this process can no longer commit. */
    record Failed(long term, String reason) implements Leadership {}
}
