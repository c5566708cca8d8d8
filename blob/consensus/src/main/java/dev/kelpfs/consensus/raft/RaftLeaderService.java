package dev.kelpfs.consensus.raft;

import dev.kelpfs.wire.kelp.CommitPoint;
import dev.kelpfs.wire.kelp.RaftCall;
import dev.kelpfs.wire.kelp.RaftLeaderGrpc;
import dev.kelpfs.wire.kelp.RaftProposal;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The {@code kelp_pb.RaftLeader} gRPC service. Calls are rejected until a log is open. Thread-safe. */
public final class RaftLeaderService extends RaftLeaderGrpc.RaftLeaderImplBase {
    /** Methods that may run on the event loop. */
    public static final Set<String> NON_BLOCKING = Set.of(
            RaftLeaderGrpc.getProposeMethod().getFullMethodName(),
            RaftLeaderGrpc.getReadIndexMethod().getFullMethodName(),
            RaftLeaderGrpc.getCurrentTermMethod().getFullMethodName());

    private volatile @Nullable ReplicaCalls calls;

    void open(ReplicaCalls opened) {
        calls = opened;
    }

    void close() {
        calls = null;
    }

    @Override
    public void propose(RaftProposal request, StreamObserver<CommitPoint> out) {
        respond(out, replica -> replica.onPropose(request));
    }

    @Override
    public void readIndex(RaftCall request, StreamObserver<CommitPoint> out) {
        respond(out, replica -> replica.onReadIndex(request));
    }

    @Override
    public void currentTerm(RaftCall request, StreamObserver<CommitPoint> out) {
        respond(out, replica -> replica.onCurrentTerm(request));
    }

    private void respond(
            StreamObserver<CommitPoint> out, Function<ReplicaCalls, CompletableFuture<CommitPoint>> handler) {
        ReplicaCalls replica = calls;
        if (replica == null) {
            out.onError(Status.UNAVAILABLE
                    .withDescription("this server has not joined a Raft group yet")
                    .asRuntimeException());
            return;
        }
        // With a cancel handler, gRPC drops the response to a cancelled call instead of throwing.
        if (out instanceof ServerCallStreamObserver<CommitPoint> call) call.setOnCancelHandler(() -> {});
        CompletableFuture.completedFuture(replica).thenCompose(handler).whenComplete((point, failure) -> {
            if (failure == null) {
                out.onNext(point);
                out.onCompleted();
            } else {
                out.onError(Status.UNAVAILABLE
                        .withDescription(String.valueOf(failure.getMessage()))
                        .asRuntimeException());
            }
        });
    }
}
