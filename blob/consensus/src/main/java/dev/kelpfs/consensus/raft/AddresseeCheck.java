package dev.kelpfs.consensus.raft;

import java.io.IOException;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionReplyProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.protocol.RaftServerProtocol;

/**
 * Rejects messages meant for another member at this address, such as the incarnation that a wiped server has replaced.
 * The Raft library does not check that: it would count this member's responses for the old one, and mix up the
 * snapshots sent to the two.
 */
final class AddresseeCheck extends ForwardingProtocol {
    private final RaftPeerId self;

    AddresseeCheck(RaftPeerId self, RaftServerProtocol receiver) {
        super(receiver);
        this.self = self;
    }

    private void check(RaftRpcRequestProto request) throws IOException {
        if (request.getReplyId().equals(self.toByteString())) return;
        throw new IOException("the message is for " + request.getReplyId().toStringUtf8() + ", but this is " + self);
    }

    @Override
    public AppendEntriesReplyProto appendEntries(AppendEntriesRequestProto request) throws IOException {
        check(request.getServerRequest());
        return super.appendEntries(request);
    }

    @Override
    public RequestVoteReplyProto requestVote(RequestVoteRequestProto request) throws IOException {
        check(request.getServerRequest());
        return super.requestVote(request);
    }

    @Override
    public InstallSnapshotReplyProto installSnapshot(InstallSnapshotRequestProto request) throws IOException {
        check(request.getServerRequest());
        return super.installSnapshot(request);
    }

    @Override
    public StartLeaderElectionReplyProto startLeaderElection(StartLeaderElectionRequestProto request)
            throws IOException {
        check(request.getServerRequest());
        return super.startLeaderElection(request);
    }
}
