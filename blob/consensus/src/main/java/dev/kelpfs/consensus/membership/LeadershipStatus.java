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

/** What this master reports about itself, its leader and its cluster. Safe for all threads; nothing here waits for long. */
public final class LeadershipStatus {
    private final StateLog log;
    private final Ticker ticker;
    private final String remark;
    private final long startedNanos;
    /** Written a second time when the real ports are known. */
    private volatile ServerAddress address;

    /**
     * @param address own address
     * @param remark a warning about the settings, as text for people; empty for none
     */
    public LeadershipStatus(StateLog log, ServerAddress address, Ticker ticker, String remark) {
        this.remark = remark;
        this.log = log;
        this.address = address;
        this.ticker = ticker;
        this.startedNanos = ticker.nanos();
    }

    /**
     * True if this master leads. A single master that cannot write its state any more still counts, because the ids that it has
     * reserved stay valid.
     */
    public boolean leads() {
        return switch (log.leadership()) {
            case Leadership.Leading _ -> true;
            case Leadership.Failed _ -> log.holdsLease();
            case Leadership.Following _ -> false;
        };
    }

    /** The address of the leader, if one is known. */
    public Optional<ServerAddress> leader() {
        if (leads()) return Optional.of(address);
        return log.leadership() instanceof Leadership.Following(var _, var leader) ? leader : Optional.empty();
    }

    public long term() {
        return log.leadership().term();
    }

    /** Called when the real ports are known. */
    public void setListenAddress(ServerAddress bound) {
        address = bound;
    }

    /** Why the state cannot be changed any more; empty if it can. */
    public String failure() {
        return log.leadership() instanceof Leadership.Failed(var _, var reason) ? reason : "";
    }

    /** A warning about the settings, as text for people; empty for none. */
    public String remark() {
        return remark;
    }

    /** How long this master has been the leader. */
    public Duration leaderAge() {
        return ticker.since(startedNanos);
    }

    public ServerAddress address() {
        return address;
    }

    /** The replication progress of all masters; empty if this is the only one. */
    public List<MemberProgress> masters() {
        return log.progress();
    }

    /** Servers that are down and have or had volumes. */
    public List<DownServer> down() {
        return log.read(state -> state.registry().nodes().stream()
                .filter(node -> !node.getUp())
                .map(node -> new DownServer(node.getAddress(), node.getDataCenter(), node.getRack(),
                        Instant.ofEpochSecond(node.getDownSinceEpochSeconds()), state.registry().volumes(node.getId())))
                .toList());
    }

    /**
     * A server that is down.
     *
     * @param since by the wall clock of the leader that noticed it
     * @param volumes number of its volumes, as far as known
     */
    public record DownServer(String url, String dataCenter, String rack, Instant since, int volumes) {}

    /** Servers that are up and run without some of their volumes. */
    public List<IncompleteServer> incomplete() {
        return log.read(state -> state.registry().nodes().stream()
                .filter(node -> node.getUp() && !state.registry().missing(node.getId()).isEmpty())
                .map(node -> new IncompleteServer(node.getAddress(), List.copyOf(state.registry().missing(node.getId()))))
                .toList());
    }

    /**
     * A server that had volumes and does not report them any more, though nobody deleted them.
     *
     * @param missing at least one
     */
    public record IncompleteServer(String url, List<MissingVolume> missing) {}

    /** The id of the cluster, which dashboards call the topology id. */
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
