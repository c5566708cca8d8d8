package dev.kelpfs.consensus.raft;

import com.google.protobuf.ByteString;
import dev.kelpfs.core.EpochNanos;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.wire.kelp.CommitPoint;
import dev.kelpfs.wire.kelp.RaftCall;
import dev.kelpfs.wire.kelp.RaftLeaderGrpc;
import dev.kelpfs.wire.kelp.RaftProposal;
import io.grpc.CallOptions;
import io.grpc.Context;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;

/**
 * Both ends of the {@code kelp_pb.RaftLeader} calls for one replica. No method blocks. Thread-safe.
 *
 * <p>Reads do not depend on clocks or leases. A leader's commit index covers every acknowledged write if a majority was
 * still in the leader's term after the read began. A follower vouches for itself in its request, so in a group of three
 * every read takes one round trip. Source: Ongaro, Consensus: Bridging Theory and Practice, 2014, section 6.4.
 */
final class ReplicaCalls {
    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(3);
    /** How long the leader waits for the minimum number of followers before it queries all of them. */
    private static final Duration HEDGE_DELAY = Duration.ofMillis(100);

    private final RaftReplica<?> replica;
    private final RaftServer.Division division;
    private final RaftPeerId self;
    private final RpcChannels channels;
    private final MemberRoutes routes;
    private final InstantSource clock;

    ReplicaCalls(RaftReplica<?> replica, RpcChannels channels, MemberRoutes routes, InstantSource clock) {
        this.routes = routes;
        this.replica = replica;
        this.division = replica.division();
        this.self = replica.self().id();
        this.channels = channels;
        this.clock = clock;
    }

    /** Sends a command to the leader, which may be this member. */
    CompletableFuture<CommitPoint> propose(RaftPeerId leader, ByteString command) {
        RaftProposal proposal = RaftProposal.newBuilder()
                .setCall(call(leader))
                .setCommand(command)
                .build();
        return leader.equals(self)
                ? onPropose(proposal)
                : send(leader, CALL_TIMEOUT, RaftLeaderGrpc.getProposeMethod(), proposal);
    }

    /** Requests a read index from the leader, which may be this member. */
    CompletableFuture<CommitPoint> readIndex(RaftPeerId leader) {
        return leader.equals(self)
                ? onReadIndex(call(leader))
                : send(leader, CALL_TIMEOUT, RaftLeaderGrpc.getReadIndexMethod(), call(leader));
    }

    private RaftCall call(RaftPeerId receiver) {
        return RaftCall.newBuilder()
                .setCaller(self.toString())
                .setReceiver(receiver.toString())
                .setTerm(division.getInfo().getCurrentTerm())
                .build();
    }

    private <Q> CompletableFuture<CommitPoint> send(
            RaftPeerId receiver, Duration timeout, MethodDescriptor<Q, CommitPoint> method, Q request) {
        CompletableFuture<CommitPoint> response = new CompletableFuture<>();
        CallOptions options = CallOptions.DEFAULT
                .withDeadlineAfter(timeout.toMillis(), TimeUnit.MILLISECONDS)
                .withExecutor(Runnable::run);
        // The call serves many requests, so it must not be cancelled along with the one that happened to start it.
        Context.ROOT.run(() -> ClientCalls.asyncUnaryCall(
                channels.to(routes.address(receiver)).newCall(method, options), request, new StreamObserver<>() {
                    @Override
                    public void onNext(CommitPoint point) {
                        response.complete(point);
                    }

                    @Override
                    public void onError(Throwable failure) {
                        response.completeExceptionally(failure);
                    }

                    @Override
                    public void onCompleted() {}
                }));
        return response;
    }

    CompletableFuture<CommitPoint> onPropose(RaftProposal proposal) {
        if (!isFromMember(proposal.getCall())) return rejected("the caller is not a member of this group");
        return replica.submit(CheckpointStateMachine.entry(EpochNanos.now(clock), proposal.getCommand()))
                .thenCompose(_ ->
                        commitPoint().map(CompletableFuture::completedFuture).orElseGet(this::notLeader));
    }

    CompletableFuture<CommitPoint> onReadIndex(RaftCall call) {
        if (!isFromMember(call)) return rejected("the caller is not a member of this group");
        Optional<CommitPoint> point = commitPoint();
        if (point.isEmpty() || call.getTerm() > point.get().getLeaderTerm()) return notLeader();
        TermConfirmation confirmation = new TermConfirmation(point.get());
        confirmation.add(self);
        confirmation.add(RaftPeerId.valueOf(call.getCaller()));
        if (!confirmation.result.isDone()) confirmation.queryQuorum();
        return confirmation.result;
    }

    CompletableFuture<CommitPoint> onCurrentTerm(RaftCall call) {
        if (!call.getReceiver().equals(self.toString())) return rejected("this is a different member");
        return CompletableFuture.completedFuture(CommitPoint.newBuilder()
                .setLeaderTerm(division.getInfo().getCurrentTerm())
                .build());
    }

    private boolean isFromMember(RaftCall call) {
        RaftPeerId caller = RaftPeerId.valueOf(call.getCaller());
        return call.getReceiver().equals(self.toString())
                && division.getRaftConf().getPeer(caller, RaftPeerRole.FOLLOWER, RaftPeerRole.LISTENER) != null;
    }

    /** Returns the commit point, or empty unless this member is a leader that has committed an entry in its term. */
    private Optional<CommitPoint> commitPoint() {
        DivisionInfo info = division.getInfo();
        long term = info.getCurrentTerm();
        if (!info.isLeaderReady()) return Optional.empty();
        TermIndex entry =
                division.getRaftLog().getTermIndex(division.getRaftLog().getLastCommittedIndex());
        if (entry == null || entry.getTerm() != term || info.getCurrentTerm() != term) return Optional.empty();
        return Optional.of(CommitPoint.newBuilder()
                .setLeaderTerm(term)
                .setIndex(entry.getIndex())
                .build());
    }

    private CompletableFuture<CommitPoint> notLeader() {
        return rejected("this member is not the leader");
    }

    private static CompletableFuture<CommitPoint> rejected(String reason) {
        return CompletableFuture.failedFuture(
                Status.UNAVAILABLE.withDescription(reason).asRuntimeException());
    }

    /** Collects the voters that are not past the leader's term, until they form a majority. */
    private final class TermConfirmation {
        private final CommitPoint point;
        private final RaftConfiguration configuration = division.getRaftConf();
        private final Set<RaftPeerId> confirmed = ConcurrentHashMap.newKeySet();
        private final CompletableFuture<CommitPoint> result = new CompletableFuture<>();

        TermConfirmation(CommitPoint point) {
            this.point = point;
        }

        void add(RaftPeerId member) {
            confirmed.add(member);
            // During a membership change, both the old and the new voters must agree.
            Collection<RaftPeer> previous = configuration.getPreviousPeers();
            if (isMajority(configuration.getCurrentPeers()) && (previous.isEmpty() || isMajority(previous)))
                result.complete(point);
        }

        private boolean isMajority(Collection<RaftPeer> voters) {
            return voters.stream()
                            .filter(voter -> confirmed.contains(voter.getId()))
                            .count()
                    > voters.size() / 2;
        }

        /** Queries just enough of the most responsive voters, and all voters if that does not suffice. */
        void queryQuorum() {
            Stream<RaftPeerId> likely = replica.others().stream()
                    .map(MemberId::id)
                    .filter(voter -> !confirmed.contains(voter))
                    .limit(configuration.getCurrentPeers().size() / 2);
            query(likely, HEDGE_DELAY).thenRun(() -> {
                if (result.isDone()) return;
                query(replica.membersBeforeAndAfter().stream().map(MemberId::id), CALL_TIMEOUT)
                        .thenRun(() -> result.completeExceptionally(Status.UNAVAILABLE
                                .withDescription("the leader cannot reach a quorum")
                                .asRuntimeException()));
            });
        }

        private CompletableFuture<Void> query(Stream<RaftPeerId> voters, Duration timeout) {
            return CompletableFuture.allOf(voters.filter(voter -> !confirmed.contains(voter))
                    .map(voter -> send(voter, timeout, RaftLeaderGrpc.getCurrentTermMethod(), call(voter))
                            .thenAccept(response -> {
                                if (response.getLeaderTerm() <= point.getLeaderTerm()) add(voter);
                            })
                            .exceptionally(_ -> null))
                    .toArray(CompletableFuture<?>[]::new));
        }
    }
}
