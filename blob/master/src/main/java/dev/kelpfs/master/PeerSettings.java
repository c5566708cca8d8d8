package dev.kelpfs.master;

import dev.kelpfs.consensus.raft.RaftSettings.ElectionTimeout;
import dev.kelpfs.core.ServerAddress;
import java.time.Duration;
import java.util.List;

/**
 * The masters of the cluster, and how they elect a leader.
 *
 * @param named the masters in {@code -peers}, with or without this one; empty for a single master
 * @param election how long masters wait before they elect a new leader
 * @param bootstrap true if a majority of the named masters may found a new cluster; no effect on a master that has a cluster
 */
public record PeerSettings(List<ServerAddress> named, ElectionTimeout election, boolean bootstrap) {
    private static final Duration LONG_ELECTION = Duration.ofSeconds(2);

    /** The settings of a single master. */
    public static final PeerSettings NONE = new PeerSettings(List.of(), ElectionTimeout.DEFAULT, false);

    public PeerSettings {
        named = List.copyOf(named);
    }

    public static PeerSettings of(List<ServerAddress> named) {
        return new PeerSettings(named, ElectionTimeout.DEFAULT, false);
    }

    /** A warning about the effect of a long election timeout; empty if the timeout is short. */
    String electionTimeoutWarning() {
        if (election.shortest().compareTo(LONG_ELECTION) <= 0) return "";
        return "-electionTimeout=" + election.shortest().toSeconds() + "s: if the leader's host goes down or hangs, writes stop for " + election.shortest().toSeconds() + " to " + (election.longest().toSeconds() + 1) + " s";
    }
}
