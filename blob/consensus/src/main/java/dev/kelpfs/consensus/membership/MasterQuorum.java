package dev.kelpfs.consensus.membership;

import dev.kelpfs.consensus.bootstrap.MemberChanges;
import dev.kelpfs.consensus.raft.MemberId;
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
     * Describes the state that a new leader takes over.
     *
     * @param founded whether the cluster was just created
     * @param tailTruncated whether a torn log tail was truncated after a crash; the lost entries may have included an
     *     id reservation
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

    /** Replaces the placeholder address of a standalone master on ephemeral ports. Called before {@link #start}. */
    default void setListenAddress(ServerAddress bound) {}

    /** Starts background communication with the other masters. Called once the ports are open. */
    void start();

    /** Prepares a newly elected leader by committing any required initial state, such as the id of a new cluster. */
    Inheritance inherit() throws IOException;

    /**
     * Handles another master's status message.
     *
     * @return this master's status
     */
    Introduction handleIntroduction(Introduction other);

    /**
     * Records that a volume server from the given cluster has contacted this master to find its leader. Must be fast.
     */
    default void noteClusterInUse(String clusterId) {}

    /**
     * Adds a master to the cluster.
     *
     * @param peers the masters in the new master's {@code -peers}, including itself
     * @return a response that contains the rejection reason, or an empty response if the master is now a member
     */
    JoinResponse admit(MemberId newcomer, List<ServerAddress> peers);

    /** Returns the addresses of all known members. */
    List<ServerAddress> members();

    /** Returns the handler for administrator-requested membership and leadership changes. */
    MemberChanges changes();

    /**
     * Returns a user-facing reason that this master cannot participate in the cluster, or the empty string if it can.
     */
    String waitReason();

    /**
     * Returns whether this master cannot join automatically, so that an administrator must either add it to the cluster
     * or stop it.
     */
    boolean needsAdmission();

    /** Returns the gRPC services that other masters call. */
    List<BindableService> services();

    /** Transfers leadership to another member. Does nothing if this master is not the leader or is the only member. */
    void transferLeadership();

    @Override
    void close() throws IOException;
}
