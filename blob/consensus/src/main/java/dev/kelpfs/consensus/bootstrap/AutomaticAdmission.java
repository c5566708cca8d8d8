package dev.kelpfs.consensus.bootstrap;

import dev.kelpfs.consensus.raft.MemberId;
import dev.kelpfs.consensus.raft.RaftLog;
import dev.kelpfs.consensus.state.Leadership;
import dev.kelpfs.consensus.state.MasterState;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.wire.kelp.JoinResponse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides which masters the leader admits without administrator action. A master that has the address of an existing
 * member but a new data directory replaces that member. A master in the leader's {@code -peers} is added, unless an
 * administrator removed it. A leader that was started as a single master also adds masters whose {@code -peers} include
 * all current members, as when growing from one master to three. All other masters require {@code cluster.raft.add}.
 * Thread-safe.
 */
public final class AutomaticAdmission {
    private static final Logger LOG = LoggerFactory.getLogger(AutomaticAdmission.class);
    private static final int MAX_LOGGED = 1000;
    /**
     * Minimum number of {@code -peers} for automatic expansion. A list of two is probably a mistake, since a two-master
     * cluster cannot tolerate any failure.
     */
    private static final int MIN_MASTERS = 3;

    private final List<ServerAddress> peers;
    /** Addresses that an administrator is currently adding. */
    private final Set<String> allowed = ConcurrentHashMap.newKeySet();
    /** Addresses whose rejection has already been logged. */
    private final Set<String> loggedRejections = ConcurrentHashMap.newKeySet();
    /** Serializes membership changes. */
    private final ReentrantLock lock = new ReentrantLock();

    /**
     * Creates the admission policy.
     *
     * @param peers the masters in this master's {@code -peers}
     */
    public AutomaticAdmission(List<ServerAddress> peers) {
        this.peers = peers;
    }

    /** Allows the master at this address to join on request. */
    void allow(ServerAddress address) {
        allowed.add(address.http());
    }

    void disallow(ServerAddress address) {
        allowed.remove(address.http());
    }

    /**
     * Adds a master, blocking until it has caught up with the log and is a member.
     *
     * @param newcomerPeers the masters in the new master's {@code -peers}
     * @return a response that contains the rejection reason, or an empty response if the master is now a member
     */
    public JoinResponse admit(RaftLog log, MemberId newcomer, List<ServerAddress> newcomerPeers) {
        if (!(log.leadership() instanceof Leadership.Leading))
            return reject("this master is not the leader; send the request to the leader");
        if (!lock.tryLock()) return reject("another master is being added; waiting for that change to finish");
        try {
            List<MemberId> before = log.members();
            if (before.contains(newcomer)) return JoinResponse.getDefaultInstance();
            List<MemberId> after = new ArrayList<>(before);
            Optional<MemberId> predecessor = before.stream()
                    .filter(member -> member.address().isSameServer(newcomer.address()))
                    .findFirst();
            if (predecessor.isEmpty() && !isAllowed(log, newcomer.address(), newcomerPeers))
                return rejectUntilAdded(log, newcomer.address());
            predecessor.ifPresent(after::remove);
            after.add(newcomer);
            LOG.info(
                    "Adding master {}{}",
                    newcomer,
                    predecessor.map(old -> " to replace " + old).orElse(""));
            log.changeMembers(before, after);
            LOG.info("Members are {}", after);
            if (after.size() % 2 == 0) {
                LOG.warn(
                        "{} masters tolerate the loss of only {}, the same as a cluster of {};" + " add another master",
                        after.size(),
                        after.size() / 2 - 1,
                        after.size() - 1);
            }
            loggedRejections.remove(newcomer.address().http());
            return JoinResponse.getDefaultInstance();
        } catch (IOException e) {
            LOG.warn("Failed to add master {}: {}", newcomer, e.getMessage());
            return reject("membership change failed: " + e.getMessage());
        } finally {
            lock.unlock();
        }
    }

    private boolean isAllowed(RaftLog log, ServerAddress newcomer, List<ServerAddress> newcomerPeers) {
        List<ServerAddress> members =
                log.members().stream().map(MemberId::address).toList();
        boolean isListed = peers.stream().anyMatch(newcomer::isSameServer)
                || (peers.size() == 1 && listsWholeCluster(newcomer, newcomerPeers, members));
        return (isListed && !log.read(state -> state.isRemoved(newcomer))) || allowed.contains(newcomer.http());
    }

    /**
     * Returns whether a new master's {@code -peers} include the master itself and all the given members.
     *
     * @param newcomerPeers the masters in the new master's {@code -peers}
     */
    public static boolean listsWholeCluster(
            ServerAddress newcomer, List<ServerAddress> newcomerPeers, List<ServerAddress> members) {
        return newcomerPeers.size() >= MIN_MASTERS
                && newcomerPeers.stream().anyMatch(newcomer::isSameServer)
                && members.stream().allMatch(member -> newcomerPeers.stream().anyMatch(member::isSameServer));
    }

    private JoinResponse rejectUntilAdded(RaftLog log, ServerAddress newcomer) {
        boolean wasRemoved = log.read(state -> state.isRemoved(newcomer));
        String reason = newcomer.http()
                + (wasRemoved
                        ? " was removed and is no longer a member:"
                        : " is neither a member nor listed in the leader's -peers:")
                + " cluster " + log.read(MasterState::clusterId) + " has members "
                + log.members().stream().map(member -> member.address().http()).toList() + " and leader "
                + log.self().address().http() + ". To admit this master, run cluster.raft.add -id=" + newcomer.http()
                + " in weed shell; otherwise stop it";
        if (loggedRejections.size() < MAX_LOGGED && loggedRejections.add(newcomer.http()))
            LOG.warn("A master requested to join: {}", reason);
        return JoinResponse.newBuilder()
                .setRefusal(reason)
                .setNeedsAPerson(true)
                .build();
    }

    private static JoinResponse reject(String reason) {
        return JoinResponse.newBuilder().setRefusal(reason).build();
    }
}
