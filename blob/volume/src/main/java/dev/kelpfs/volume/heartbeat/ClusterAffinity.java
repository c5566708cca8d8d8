package dev.kelpfs.volume.heartbeat;

import dev.kelpfs.core.ServerAddress;
import java.time.Duration;

/**
 * Tracks which cluster this server belongs to and decides when to switch clusters. The server follows another cluster's
 * leader only if that master was configured at startup and no master of the current cluster has responded for
 * {@link #TIMEOUT}. An accidentally created second cluster therefore cannot steal servers from the original cluster,
 * while a cluster whose masters lost their state regains its servers. Immutable and free of side effects.
 *
 * @param cluster the cluster id; empty until a Kelp master has accepted this server
 * @param lastResponseNanos when a master of that cluster last responded, or the process start time
 */
record ClusterAffinity(String cluster, long lastResponseNanos) {
    /** How long all masters of this server's cluster must be unresponsive before it follows another cluster. */
    static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** The decision whether to follow another cluster's leader. */
    sealed interface Verdict {
        /** Follow the leader, because this cluster's masters are unresponsive. */
        record Follow() implements Verdict {}

        /**
         * Do not follow the leader.
         *
         * @param reason an explanation for operators; stable as long as the situation is unchanged
         */
        record Reject(String reason) implements Verdict {}
    }

    boolean isBound() {
        return !cluster.isEmpty();
    }

    /** Returns whether this server belongs to the given cluster. Leaders of that cluster may always be followed. */
    boolean isOwn(String other) {
        return cluster.equals(other);
    }

    /**
     * Records a response from a master of this server's cluster. A server that has no cluster yet joins that master's
     * cluster.
     */
    ClusterAffinity masterResponded(String from, long nowNanos) {
        return new ClusterAffinity(from, nowNanos);
    }

    /**
     * Decides whether to follow another cluster's leader.
     *
     * @param configured whether the leader is one of the configured masters
     * @param file path of the cluster id file, used in the message
     */
    Verdict decide(ServerAddress leader, String other, boolean configured, String file, long nowNanos) {
        String mismatch = "master " + leader.http() + " leads cluster " + other
                + ", but this server belongs to cluster " + cluster;
        if (!configured) {
            return new Verdict.Reject(mismatch + " and is not configured with that master; to move it to cluster "
                    + other + ", stop it, remove " + file + " and restart it with that master's address");
        }
        if (nowNanos - lastResponseNanos < TIMEOUT.toNanos()) {
            return new Verdict.Reject(mismatch + "; it will switch once its own masters have been unresponsive for "
                    + TIMEOUT.toSeconds() + " s; to move it now, stop it, remove " + file + " and restart it");
        }
        return new Verdict.Follow();
    }
}
