package dev.kelpfs.consensus.membership;

import dev.kelpfs.consensus.bootstrap.MemberChanges;
import dev.kelpfs.consensus.raft.MasterMember;
import dev.kelpfs.consensus.state.StateLog;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.wire.kelp.Introduction;
import dev.kelpfs.wire.kelp.JoinResponse;
import io.grpc.BindableService;
import java.io.IOException;
import java.util.List;

/**
 * This master's membership in its cluster, either standalone ({@link StandaloneQuorum}) or replicated
 * ({@link RaftQuorum}). Thread-safe.
 */
public interface MasterQuorum extends AutoCloseable {
    /**
     * Facts that a new leader needs about the state it inherits.
     *
     * @param founded whether the cluster was just created
     * @param tailTruncated whether a crash left a torn log tail; the truncated part may have held an id reservation
     */
    record Inheritance(boolean founded, boolean tailTruncated) {}

    /**
     * Opens a master's state, creating it if necessary.
     *
     * @throws IOException if the state cannot be read, or another process has locked it
     */
    static MasterQuorum open(QuorumSetting setting) throws IOException {
        return setting.isStandalone() ? StandaloneQuorum.open(setting) : RaftQuorum.open(setting);
    }

    /** Returns the replicated state, which is closed with this object. */
    StateLog log();

    /** Starts the work that involves other masters. Called once the ports are open. */
    void start();

    /** Commits the prerequisites of a new term, such as the id of a new cluster. */
    Inheritance inherit() throws IOException;

    /**
     * Handles another master's introduction.
     *
     * @return this master's introduction
     */
    Introduction handleIntroduction(Introduction other);

    /** Records that a volume server of the given cluster is looking for its leader here. Must be fast. */
    default void noteClusterInUse(String clusterId) {}

    /**
     * Adds a master to the cluster.
     *
     * @param peers the masters in its {@code -peers}, including itself
     * @return a response with the rejection reason, or with none if the master is now a member
     */
    JoinResponse admit(MasterMember newcomer, List<ServerAddress> peers);

    /** Returns the addresses of all known members. */
    List<ServerAddress> members();

    /** Returns the handler for administrator-requested membership and leadership changes. */
    MemberChanges changes();

    /**
     * Returns a user-facing reason that this master cannot participate in the cluster, or the empty string if it can.
     */
    String waitReason();

    /**
     * Returns whether waiting is futile, because an administrator must either add this master to the cluster or stop
     * it.
     */
    boolean needsAdmission();

    /** Returns the gRPC services that other masters call. */
    List<BindableService> services();

    /** Transfers leadership to another member, if this master is the leader and there is one. */
    void transferLeadership();

    @Override
    void close() throws IOException;
}
