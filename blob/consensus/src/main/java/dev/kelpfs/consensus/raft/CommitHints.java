package dev.kelpfs.consensus.raft;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.RaftServerProtocol;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.util.ProtoUtils;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Advances a follower's commit index as soon as a response from the leader reveals it. The Raft library only learns it
 * from the next append or heartbeat, which would delay every request that waits for its own write. The follower hands
 * itself the heartbeat that the leader could have sent at the time of its response; this is safe because Raft tolerates
 * delayed messages. Thread-safe.
 */
final class CommitHints {
    private static final Logger LOG = LoggerFactory.getLogger(CommitHints.class);

    /** The heartbeat with the highest commit index that has not been delivered yet. */
    private final AtomicReference<@Nullable AppendEntriesRequestProto> pending = new AtomicReference<>();

    private volatile @Nullable RaftServer server;

    /** Wraps the receiver of messages, to deliver a hint that arrived before its entries did. */
    RaftServerProtocol watching(RaftServer raftServer, RaftServerProtocol receiver) {
        server = raftServer;
        return new ForwardingProtocol(receiver) {
            @Override
            public AppendEntriesReplyProto appendEntries(AppendEntriesRequestProto request) throws IOException {
                AppendEntriesReplyProto reply = super.appendEntries(request);
                deliver();
                return reply;
            }
        };
    }

    /** Records that the leader of a term has committed the log up to an entry. May block briefly. */
    void committed(RaftGroupMemberId self, RaftPeerId leader, long term, TermIndex entry) {
        AppendEntriesRequestProto heartbeat = AppendEntriesRequestProto.newBuilder()
                .setServerRequest(RaftRpcRequestProto.newBuilder()
                        .setRequestorId(leader.toByteString())
                        .setReplyId(self.getPeerId().toByteString())
                        .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(self.getGroupId())))
                .setLeaderTerm(term)
                .setPreviousLog(entry.toProto())
                .setLeaderCommit(entry.getIndex())
                .build();
        AppendEntriesRequestProto known = pending.accumulateAndGet(
                heartbeat, (old, _) -> old == null || old.getLeaderCommit() < entry.getIndex() ? heartbeat : old);
        // An earlier entry may already be here while the latest hint still waits for its own.
        if (known != heartbeat) deliver(heartbeat);
        deliver();
    }

    private void deliver() {
        AppendEntriesRequestProto heartbeat = pending.get();
        if (heartbeat != null && deliver(heartbeat)) pending.compareAndSet(heartbeat, null);
    }

    /** Returns whether the hint is no longer needed. */
    private boolean deliver(AppendEntriesRequestProto heartbeat) {
        RaftServer raftServer = server;
        if (raftServer == null) return true;
        try {
            RaftServer.Division division = raftServer.getDivision(
                    ProtoUtils.toRaftGroupId(heartbeat.getServerRequest().getRaftGroupId()));
            var log = division.getRaftLog();
            long index = heartbeat.getLeaderCommit();
            if (log.getLastCommittedIndex() >= index || division.getInfo().getCurrentTerm() > heartbeat.getLeaderTerm())
                return true;
            if (log.getFlushIndex() < index || !log.contains(TermIndex.valueOf(heartbeat.getPreviousLog())))
                return false;
            raftServer.appendEntries(heartbeat);
        } catch (IOException | RuntimeException e) {
            LOG.debug("Commit hint was rejected: {}", e.getMessage());
        }
        return true;
    }
}
