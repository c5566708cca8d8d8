package dev.kelpfs.consensus.bootstrap;

import dev.kelpfs.consensus.raft.MasterMember;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.rpc.ErrorCode;
import dev.kelpfs.wire.kelp.ChangeRepairsRequest;
import dev.kelpfs.wire.kelp.ChangeRepairsResponse;
import dev.kelpfs.wire.kelp.ClusterHealth;
import dev.kelpfs.wire.kelp.FailedWrite;
import dev.kelpfs.wire.kelp.FailedWriteNoted;
import dev.kelpfs.wire.kelp.ForgetServerRequest;
import dev.kelpfs.wire.kelp.ForgetServerResponse;
import dev.kelpfs.wire.kelp.HealthRequest;
import dev.kelpfs.wire.kelp.Introduction;
import dev.kelpfs.wire.kelp.JoinRequest;
import dev.kelpfs.wire.kelp.JoinResponse;
import dev.kelpfs.wire.kelp.LeaderView;
import dev.kelpfs.wire.kelp.MastersGrpc.MastersImplBase;
import dev.kelpfs.wire.kelp.WatchLeaderRequest;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** The gRPC service {@code kelp_pb.Masters}. Safe for all threads. */
public final class MastersService extends MastersImplBase {
    private final UnaryOperator<Introduction> introduction;
    private final BiFunction<MasterMember, List<ServerAddress>, JoinResponse> admission;
    private final LeaderWatchStreams streams;
    private final Consumer<FailedWrite> failedWrites;
    private final Supplier<ClusterHealth> health;
    private final Administration administration;
    private final Consumer<String> clustersInUse;

    /** What administrators ask of the leader. The exceptions say why it was refused; all calls may wait. */
    public interface Administration {
        /** Removes a volume server or a filer that is gone for good. @return the number of volumes that it had */
        int forget(ForgetServerRequest request) throws IOException, InterruptedException;

        /** Changes how the masters repair by themselves. @return what is in effect now, for people */
        String changeRepairs(ChangeRepairsRequest request) throws IOException, InterruptedException;
    }

    /**
     * @param introduction returns this master's introduction for that of another master; may write to disk
     * @param admission adds a master that was started with these peers, or returns the reason for a refusal; may wait
     * @param failedWrites receives clients' reports; must be quick
     * @param health reports the problems that this master knows of; does not wait for others
     * @param clustersInUse receives the cluster id of every volume server that looks for its leader; must be quick
     */
    public MastersService(
            UnaryOperator<Introduction> introduction, BiFunction<MasterMember, List<ServerAddress>, JoinResponse> admission,
            LeaderWatchStreams streams,
            Consumer<FailedWrite> failedWrites, Supplier<ClusterHealth> health,
            Administration administration, Consumer<String> clustersInUse) {
        this.introduction = introduction;
        this.admission = admission;
        this.streams = streams;
        this.failedWrites = failedWrites;
        this.health = health;
        this.administration = administration;
        this.clustersInUse = clustersInUse;
    }

    @Override
    public void forgetServer(ForgetServerRequest request, StreamObserver<ForgetServerResponse> answer) {
        complete(answer, () -> ForgetServerResponse.newBuilder().setVolumes(administration.forget(request)).build());
    }

    @Override
    public void changeRepairs(ChangeRepairsRequest request, StreamObserver<ChangeRepairsResponse> answer) {
        complete(answer, () -> ChangeRepairsResponse.newBuilder().setResult(administration.changeRepairs(request)).build());
    }

    @FunctionalInterface
    private interface Work<A> {
        A run() throws IOException, InterruptedException;
    }

    private static <A> void complete(StreamObserver<A> answer, Work<A> work) {
        try {
            answer.onNext(work.run());
            answer.onCompleted();
        } catch (IOException refused) {
            answer.onError(ErrorCode.of(refused).asException(Status.FAILED_PRECONDITION.withDescription(refused.getMessage())));
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            answer.onError(Status.UNAVAILABLE.withDescription("this master is shutting down").asRuntimeException());
        }
    }

    @Override
    public void introduce(Introduction request, StreamObserver<Introduction> answer) {
        answer.onNext(introduction.apply(request));
        answer.onCompleted();
    }

    @Override
    public void join(JoinRequest request, StreamObserver<JoinResponse> answer) {
        JoinResponse outcome;
        try {
            outcome = admission.apply(
                    MasterMember.of(request.getSelf()), request.getPeersList().stream().map(ServerAddress::parse).toList());
        } catch (IllegalArgumentException unreadable) {
            outcome = JoinResponse.newBuilder().setRefusal("malformed join request: " + unreadable.getMessage()).build();
        }
        answer.onNext(outcome);
        answer.onCompleted();
    }

    @Override
    public void watchLeader(WatchLeaderRequest request, StreamObserver<LeaderView> answer) {
        if (!request.getClusterId().isEmpty()) clustersInUse.accept(request.getClusterId());
        streams.add((ServerCallStreamObserver<LeaderView>) answer);
    }

    @Override
    public void reportFailedWrite(FailedWrite report, StreamObserver<FailedWriteNoted> answer) {
        failedWrites.accept(report);
        answer.onNext(FailedWriteNoted.getDefaultInstance());
        answer.onCompleted();
    }

    @Override
    public void health(HealthRequest request, StreamObserver<ClusterHealth> answer) {
        answer.onNext(health.get());
        answer.onCompleted();
    }
}
