package dev.kelpfs.consensus.raft;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.rpc.GrpcStatusText;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.wire.kelp.RaftMessage;
import dev.kelpfs.wire.kelp.RaftMessageKind;
import dev.kelpfs.wire.kelp.RaftTransportGrpc;
import io.grpc.CallOptions;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionReplyProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpc;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;

/** Sends the Raft library's messages to other members' gRPC ports, one blocking call per message. Thread-safe. */
final class GrpcTransport implements RaftServerRpc {
    /** Timeout for a snapshot chunk, the slowest message. */
    private static final Duration SNAPSHOT_TIMEOUT = Duration.ofSeconds(30);

    /** Number of consecutive timeouts after which a connection is replaced. */
    private static final int MAX_TIMEOUTS = 3;

    private final RpcType type;
    private final RaftServer server;
    private final Wiring wiring;
    /** Number of consecutive calls to each member that timed out; no entry if the last call did not. */
    private final Map<ByteString, Integer> timeouts = new ConcurrentHashMap<>();

    /**
     * The transport's dependencies.
     *
     * @param service receives messages from other members
     * @param callTimeout the timeout for a vote or append
     * @param lease notified when followers respond
     * @param tolerance notified of calls to followers and of incoming messages
     * @param hints notified of incoming entries
     * @param onSnapshotChunk called before each part of a snapshot is sent
     * @param heartbeat the maximum interval between a leader's calls to a follower
     */
    record Wiring(
            RpcChannels channels,
            MemberRoutes routes,
            RaftTransportService service,
            LeadershipLease<RaftPeerId> lease,
            SilenceTolerance tolerance,
            CommitHints hints,
            Runnable onSnapshotChunk,
            Duration callTimeout,
            Duration heartbeat) {}

    GrpcTransport(RpcType type, RaftServer server, Wiring wiring) {
        this.type = type;
        this.server = server;
        this.wiring = wiring;
    }

    @Override
    public void start() {
        wiring.service.open(
                new AddresseeCheck(server.getId(), wiring.hints.watching(server, wiring.tolerance.watching(server))));
    }

    @Override
    public void close() {
        wiring.service.close();
    }

    @Override
    public RpcType getRpcType() {
        return type;
    }

    /** Returns an address used only in the library's logs; the master opens the port itself. */
    @Override
    public InetSocketAddress getInetSocketAddress() {
        ServerAddress self = MemberId.of(server.getId()).address();
        return InetSocketAddress.createUnresolved(self.host(), self.grpcPort());
    }

    /** Does nothing, because a peer's id contains its address. */
    @Override
    public void addRaftPeers(Collection<RaftPeer> peers) {}

    /** Does nothing, because gRPC reconnects on the next call. */
    @Override
    public void handleException(RaftPeerId peer, Exception failed, boolean reconnect) {}

    @Override
    public RequestVoteReplyProto requestVote(RequestVoteRequestProto request) throws IOException {
        return RequestVoteReplyProto.parseFrom(call(
                request.getServerRequest().getReplyId(),
                RaftMessages.of(RaftMessageKind.REQUEST_VOTE, request),
                wiring.callTimeout));
    }

    @Override
    public AppendEntriesReplyProto appendEntries(AppendEntriesRequestProto request) throws IOException {
        ByteString to = request.getServerRequest().getReplyId();
        RaftPeerId follower = RaftPeerId.valueOf(to);
        long sent = wiring.lease.now();
        boolean hasResponded = false;
        wiring.tolerance.callStarted(follower);
        try {
            AppendEntriesReplyProto reply = AppendEntriesReplyProto.parseFrom(
                    call(to, RaftMessages.of(RaftMessageKind.APPEND_ENTRIES, request), wiring.callTimeout));
            hasResponded = true;
            if (reply.getResult() != AppendResult.NOT_LEADER)
                wiring.lease.responded(follower, request.getLeaderTerm(), sent);
            return reply;
        } finally {
            wiring.tolerance.called(follower, hasResponded);
        }
    }

    @Override
    public InstallSnapshotReplyProto installSnapshot(InstallSnapshotRequestProto request) throws IOException {
        wiring.onSnapshotChunk.run();
        return InstallSnapshotReplyProto.parseFrom(call(
                request.getServerRequest().getReplyId(),
                RaftMessages.of(RaftMessageKind.INSTALL_SNAPSHOT, request),
                SNAPSHOT_TIMEOUT));
    }

    @Override
    public StartLeaderElectionReplyProto startLeaderElection(StartLeaderElectionRequestProto request)
            throws IOException {
        return StartLeaderElectionReplyProto.parseFrom(call(
                request.getServerRequest().getReplyId(),
                RaftMessages.of(RaftMessageKind.START_LEADER_ELECTION, request),
                wiring.callTimeout));
    }

    private byte[] call(ByteString peer, RaftMessage request, Duration timeout) throws IOException {
        ServerAddress to = wiring.routes.address(RaftPeerId.valueOf(peer));
        if (wiring.routes.isIsolated()) throw new IOException("not calling " + to + " while this server is isolated");
        ManagedChannel channel = wiring.channels.to(to);
        CallOptions options = CallOptions.DEFAULT.withDeadlineAfter(timeout.toMillis(), TimeUnit.MILLISECONDS);
        try {
            RaftMessage reply =
                    ClientCalls.blockingUnaryCall(channel, RaftTransportGrpc.getExchangeMethod(), options, request);
            timeouts.remove(peer);
            return reply.getBody().toByteArray();
        } catch (StatusRuntimeException e) {
            if (Thread.interrupted()) throw new InterruptedIOException("interrupted while calling " + to);
            if (e.getStatus().getCode() == Status.Code.DEADLINE_EXCEEDED) noteTimeout(peer, to, channel);
            else timeouts.remove(peer);
            throw new IOException("server " + to + " did not respond: " + GrpcStatusText.of(e.getStatus()), e);
        }
    }

    /**
     * Replaces a connection that has gone silent. The member may have a new IP address, which only a new connection looks up, and keep-alive would take most of a minute to close the old one.
     */
    private void noteTimeout(ByteString peer, ServerAddress address, ManagedChannel channel) {
        if (channel.getState(false) != ConnectivityState.READY) return;
        if (timeouts.merge(peer, 1, Integer::sum) < MAX_TIMEOUTS) return;
        timeouts.remove(peer);
        wiring.channels.evict(address);
    }
}
