package dev.kelpfs.volume.heartbeat;

import dev.kelpfs.core.ServerAddress;
import java.time.Duration;

/**
 * The cluster to which this server belongs, and the rule for moving to another one: it follows a leader of another
 * cluster only if that master was configured at the start, and all masters of its own cluster have not responded for
 * {@link #TIMEOUT}. A second cluster that was created by mistake therefore takes no servers from the first, and a
 * cluster whose masters lost their state gets its servers back. Pure and immutable.
 *
 * @param cluster cluster id; empty before a master of Kelp has accepted this server
 * @param heardNanos when a master of that cluster responded last, or the start of this process
 */
record ClusterAffinity(String cluster, long heardNanos) {
    /** How long all masters of the own cluster must have been silent before another one is followed. */
    static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** The decision on a leader of another cluster. */
    sealed interface Verdict {
        /** Follow it: the own masters do not respond. */
        record Follow() implements Verdict {}

        /** @param reason for administrators; the same text as long as nothing changes */
        record Refuse(String reason) implements Verdict {}
    }

    boolean isBound() {
        return !cluster.isEmpty();
    }

    /** True if leaders of that cluster may be followed at any time. */
    boolean isOwn(String other) {
        return cluster.equals(other);
    }

    /** A master responded that belongs to the cluster of this server; if it had none, it belongs to that one from now on. */
    ClusterAffinity masterResponded(String from, long nowNanos) {
        return new ClusterAffinity(from, nowNanos);
    }

    /**
     * Decides whether to follow a leader of another cluster.
     *
     * @param given whether it is one of the configured masters
     * @param file path of the file with the id of the own cluster, for the message
     */
    Verdict decide(ServerAddress leader, String other, boolean given, String file, long nowNanos) {
        String who = "master " + leader.http() + " leads cluster " + other + ", but this server belongs to cluster " + cluster;
        if (!given) {
            return new Verdict.Refuse(who + " and is not configured with that master; to move it to cluster " + other + ", stop it, remove " + file + " and restart it with that master's address");
        }
        if (nowNanos - heardNanos < TIMEOUT.toNanos()) {
            return new Verdict.Refuse(who + "; it will switch once its own masters have been unresponsive for " + TIMEOUT.toSeconds() + " s; to move it now, stop it, remove " + file + " and restart it");
        }
        return new Verdict.Follow();
    }
}
