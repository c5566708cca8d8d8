package dev.kelpfs.consensus.raft;

import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.util.ProtoUtils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts an election without waiting for the election timeout when the leader's process is known to have exited. The
 * remaining masters are staggered by id, because simultaneous candidates would split the vote.
 */
final class FastElection {
    private static final Logger LOG = LoggerFactory.getLogger(FastElection.class);
    /**
     * Delay between the election attempts of consecutive masters. An election takes a fraction of this time, but busy
     * hosts detect the leader's failure at different times, and competing candidates may need several rounds. The delay
     * costs nothing with three masters, because neither survivor can win without the other's vote.
     */
    private static final Duration STAGGER = Duration.ofMillis(300);

    private final RaftServer server;
    private final RaftServer.Division division;
    private final RaftPeerId self;

    FastElection(RaftServer server, RaftServer.Division division, RaftPeerId self) {
        this.server = server;
        this.division = division;
        this.self = self;
    }

    /** Waits for this master's turn and starts an election, unless a new leader or term has appeared by then. */
    void electInTurn(LeaderProbe.WatchedLeader lost) {
        List<RaftPeerId> survivors = division.getRaftConf().getCurrentPeers().stream()
                .map(RaftPeer::getId)
                .filter(id -> !id.equals(lost.leader()))
                .sorted(Comparator.comparing(RaftPeerId::toString))
                .toList();
        int turn = survivors.indexOf(self);
        if (turn < 0) return;
        try {
            Thread.sleep(STAGGER.toMillis() * turn);
            DivisionInfo info = division.getInfo();
            if (info.getCurrentTerm() != lost.term() || !lost.leader().equals(info.getLeaderId())) return;
            LOG.info(
                    "Leader {} has exited; starting an election",
                    MemberId.of(lost.leader()).address());
            startElection(lost.leader());
        } catch (IOException | RuntimeException e) {
            LOG.info("No early election, waiting for the election timeout: {}", e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Starts the election on behalf of the old leader, as a leadership transfer does. This skips the pre-vote phase,
     * which the other masters would reject while they still consider the leader alive.
     */
    private void startElection(RaftPeerId leader) throws IOException {
        TermIndex last = division.getRaftLog().getLastEntryTermIndex();
        if (last == null) return;
        server.startLeaderElection(StartLeaderElectionRequestProto.newBuilder()
                .setServerRequest(RaftRpcRequestProto.newBuilder()
                        .setRequestorId(leader.toByteString())
                        .setReplyId(self.toByteString())
                        .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(
                                division.getGroup().getGroupId())))
                .setLeaderLastEntry(last.toProto())
                .build());
    }
}
