package dev.kelpfs.consensus.raft;

import dev.kelpfs.consensus.state.LeaderContact;
import dev.kelpfs.consensus.state.MemberProgress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.proto.RaftProtos.ServerRpcProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;

/** Reads the replication progress of all members from the Raft library. */
final class ReplicationProgress {
    private ReplicationProgress() {}

    /**
     * Returns the progress of all voters, then of all learners, in configuration order.
     *
     * @param lease supplies the last response times, because the Raft library's own values are skewed by election
     *     delays
     * @param heartbeat the maximum interval between a leader's calls to a follower
     */
    static List<MemberProgress> of(
            RaftServer.Division division,
            MemberRoutes routes,
            RaftPeerId self,
            LeadershipLease<RaftPeerId> lease,
            Duration heartbeat) {
        DivisionInfo info = division.getInfo();
        Map<RaftPeerId, Follower> followers = info.isLeader() ? followers(division, info) : Map.of();
        List<MemberProgress> members = new ArrayList<>();
        List<RaftPeer> peers = new ArrayList<>(division.getRaftConf().getCurrentPeers());
        peers.addAll(division.getRaftConf().getCurrentPeers(RaftPeerRole.LISTENER));
        for (RaftPeer peer : peers) {
            RaftPeerId id = peer.getId();
            Optional<Follower> follower = Optional.ofNullable(followers.get(id));
            boolean leads = info.isLeader() ? id.equals(self) : id.equals(info.getLeaderId());
            OptionalLong lagEntries = follower.isPresent()
                    ? OptionalLong.of(follower.get().lagEntries)
                    : info.isLeader() && id.equals(self) ? OptionalLong.of(0) : OptionalLong.empty();
            Optional<Duration> silent = follower.map(
                    state -> lease.silence(id, info.getCurrentTerm()).orElse(state.silent));
            members.add(new MemberProgress(
                    routes.address(id), leads, LeaderContact.of(leads, silent, heartbeat), lagEntries, silent));
        }
        return members;
    }

    private record Follower(long lagEntries, Duration silent) {}

    /**
     * Returns the leader's view of its followers. Relies on the Raft library listing follower infos and match indexes
     * in the same order.
     */
    private static Map<RaftPeerId, Follower> followers(RaftServer.Division division, DivisionInfo info) {
        RoleInfoProto role = info.getRoleInfoProto();
        long[] matchIndexes = info.getFollowerMatchIndices();
        List<ServerRpcProto> followerInfos = role.getLeaderInfo().getFollowerInfoList();
        Map<RaftPeerId, Follower> followers = new HashMap<>();
        // Leadership or membership changed between the two calls. The next call will return complete data.
        if (matchIndexes == null || followerInfos.size() != matchIndexes.length) return followers;
        TermIndex last = division.getRaftLog().getLastEntryTermIndex();
        for (int i = 0; i < matchIndexes.length; i++) {
            long lagEntries = last == null ? 0 : Math.max(0, last.getIndex() - matchIndexes[i]);
            ServerRpcProto follower = followerInfos.get(i);
            followers.put(
                    RaftPeerId.valueOf(follower.getId().getId()),
                    new Follower(lagEntries, Duration.ofMillis(Math.max(0, follower.getLastRpcElapsedTimeMs()))));
        }
        return followers;
    }
}
