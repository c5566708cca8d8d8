package dev.kelpfs.consensus.membership;

import dev.kelpfs.consensus.state.Leadership;
import dev.kelpfs.consensus.state.MasterState;
import dev.kelpfs.consensus.state.MemberProgress;
import dev.kelpfs.consensus.state.StateLog;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.wire.kelp.MissingVolume;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** This master's view of itself, its leader and its cluster. Thread-safe; no method blocks for long. */
public final class LeadershipStatus {
    private final StateLog log;
    private final Ticker ticker;
    private final String warning;
    private final long startedNanos;
    /** This master's address. Updated once the bound ports are known. */
    private volatile ServerAddress address;

    /**
     * Creates the status.
     *
     * @param address this master's address
     * @param warning a user-facing warning about the settings, or empty if none
     */
    public LeadershipStatus(StateLog log, ServerAddress address, Ticker ticker, String warning) {
        this.warning = warning;
        this.log = log;
        this.address = address;
        this.ticker = ticker;
        this.startedNanos = ticker.nanos();
    }

    /**
     * Returns whether this master is the leader. A standalone master that can no longer write its state still counts as
     * the leader, because the ids it has already reserved remain valid.
     */
    public boolean isLeader() {
        return switch (log.leadership()) {
            case Leadership.Leading _ -> true;
            case Leadership.Failed _ -> log.holdsLease();
            case Leadership.Following _ -> false;
        };
    }

    /** Returns the leader's address, if known. */
    public Optional<ServerAddress> leader() {
        if (isLeader()) return Optional.of(address);
        return log.leadership() instanceof Leadership.Following(var _, var leader) ? leader : Optional.empty();
    }

    public long term() {
        return log.leadership().term();
    }

    /** Updates the address once the bound ports are known. */
    public void setListenAddress(ServerAddress bound) {
        address = bound;
    }

    /** Returns the reason that the state can no longer be modified, or the empty string if it can. */
    public String failure() {
        return log.leadership() instanceof Leadership.Failed(var _, var reason) ? reason : "";
    }

    /** Returns a user-facing warning about the settings, or the empty string if there is none. */
    public String warning() {
        return warning;
    }

    /** Returns how long this master has been the leader. */
    public Duration leaderAge() {
        return ticker.since(startedNanos);
    }

    public ServerAddress address() {
        return address;
    }

    /** Returns the replication progress of all masters, or an empty list for a standalone master. */
    public List<MemberProgress> masters() {
        return log.progress();
    }

    /** Returns the servers that are down and hold or used to hold volumes. */
    public List<DownServer> down() {
        return log.read(state -> state.registry().nodes().stream()
                .filter(node -> !node.getUp())
                .map(node -> new DownServer(
                        node.getAddress(),
                        node.getDataCenter(),
                        node.getRack(),
                        Instant.ofEpochSecond(node.getDownSinceEpochSeconds()),
                        state.registry().volumes(node.getId())))
                .toList());
    }

    /**
     * A server that is down.
     *
     * @param since the time it went down, as recorded by the leader
     * @param volumes its last known number of volumes
     */
    public record DownServer(String url, String dataCenter, String rack, Instant since, int volumes) {}

    /** Returns the servers that are up but missing some of their volumes. */
    public List<IncompleteServer> incomplete() {
        return log.read(state -> state.registry().nodes().stream()
                .filter(node ->
                        node.getUp() && !state.registry().missing(node.getId()).isEmpty())
                .map(node -> new IncompleteServer(
                        node.getAddress(), List.copyOf(state.registry().missing(node.getId()))))
                .toList());
    }

    /**
     * A server that no longer reports some of its volumes, although they were not deleted.
     *
     * @param missing the missing volumes, at least one
     */
    public record IncompleteServer(String url, List<MissingVolume> missing) {}

    /** Returns the cluster id, which dashboards call the topology id. */
    public String clusterId() {
        return log.read(MasterState::clusterId);
    }

    public long highestVolumeId() {
        return log.read(MasterState::highestVolumeId);
    }

    public long highestKey() {
        return log.read(MasterState::highestKey);
    }
}
