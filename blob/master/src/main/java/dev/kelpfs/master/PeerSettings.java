package dev.kelpfs.master;

import dev.kelpfs.consensus.raft.RaftSettings.ElectionTimeout;
import dev.kelpfs.core.ServerAddress;
import java.time.Duration;
import java.util.List;

/**
 * The cluster's masters and their election settings.
 *
 * @param addresses the masters in {@code -peers}, which may include this master; empty for a standalone master
 * @param election how long masters wait before electing a new leader
 * @param bootstrap whether a majority of the listed masters may create a new cluster; ignored if the master already
 *     belongs to a cluster
 */
public record PeerSettings(List<ServerAddress> addresses, ElectionTimeout election, boolean bootstrap) {
    private static final Duration WARNING_THRESHOLD = Duration.ofSeconds(2);

    /** The settings of a standalone master. */
    public static final PeerSettings NONE = new PeerSettings(List.of(), ElectionTimeout.DEFAULT, false);

    public PeerSettings {
        addresses = List.copyOf(addresses);
    }

    public static PeerSettings of(List<ServerAddress> addresses) {
        return new PeerSettings(addresses, ElectionTimeout.DEFAULT, false);
    }

    /**
     * Returns a warning about the impact of a long election timeout, or the empty string if the timeout is short
     * enough.
     */
    String electionTimeoutWarning() {
        if (election.min().compareTo(WARNING_THRESHOLD) <= 0) return "";
        return "-electionTimeout=" + election.min().toSeconds()
                + "s: if the leader's host goes down or hangs, writes stop for "
                + election.min().toSeconds() + " to " + (election.max().toSeconds() + 1) + " s";
    }
}
