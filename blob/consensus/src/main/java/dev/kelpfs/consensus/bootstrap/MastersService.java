package dev.kelpfs.consensus.bootstrap;

import dev.kelpfs.consensus.raft.MemberId;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.rpc.ErrorCode;
import dev.kelpfs.wire.kelp.ChangeRepairsRequest;
import dev.kelpfs.wire.kelp.ChangeRepairsResponse;
import dev.kelpfs.wire.kelp.ClusterHealth;
import dev.kelpfs.wire.kelp.ExpediteVacuumRequest;
import dev.kelpfs.wire.kelp.ExpediteVacuumResponse;
import dev.kelpfs.wire.kelp.FailedWrite;
import dev.kelpfs.wire.kelp.FailedWriteNoted;
import dev.kelpfs.wire.kelp.FilerGroupRecord;
import dev.kelpfs.wire.kelp.ForgetServerRequest;
import dev.kelpfs.wire.kelp.ForgetServerResponse;
import dev.kelpfs.wire.kelp.HealthRequest;
import dev.kelpfs.wire.kelp.Introduction;
import dev.kelpfs.wire.kelp.JoinRequest;
import dev.kelpfs.wire.kelp.JoinResponse;
import dev.kelpfs.wire.kelp.LeaderView;
import dev.kelpfs.wire.kelp.MastersGrpc.MastersImplBase;
import dev.kelpfs.wire.kelp.PruneCollectionRequest;
import dev.kelpfs.wire.kelp.PruneCollectionResponse;
import dev.kelpfs.wire.kelp.ReopenVolumeRequest;
import dev.kelpfs.wire.kelp.ReopenVolumeResponse;
import dev.kelpfs.wire.kelp.VolumeHolders;
import dev.kelpfs.wire.kelp.VolumeHoldersRequest;
import dev.kelpfs.wire.kelp.WatchLeaderRequest;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** The {@code kelp_pb.Masters} gRPC service. Thread-safe. */
public final class MastersService extends MastersImplBase {
    private final UnaryOperator<Introduction> introduction;
    private final BiFunction<MemberId, List<ServerAddress>, JoinResponse> admission;
    private final LeaderWatchStreams streams;
    private final Consumer<FailedWrite> failedWrites;
    private final Function<HealthRequest, ClusterHealth> health;
    private final Administration administration;
    private final Consumer<String> clustersInUse;

    /** Administrative operations on the leader. Exceptions carry the rejection reason. All calls may block. */
    public interface Administration {
        /**
         * Removes a permanently lost volume server or filer.
         *
         * @return the number of volumes that it held
         */
        int forget(ForgetServerRequest request) throws IOException, InterruptedException;

        /**
         * Changes the automatic repair settings.
         *
         * @return a user-facing description of the settings now in effect
         */
        String changeRepairs(ChangeRepairsRequest request) throws IOException, InterruptedException;

        /** Stores a filer group's record if it has the next version, and returns the current record. */
        FilerGroupRecord updateFilerGroup(FilerGroupRecord record) throws IOException, InterruptedException;

        /** Deletes the empty volumes of a collection. */
        void pruneCollection(String collection) throws IOException, InterruptedException;

        /** Deletes a volume if it is empty. */
        void pruneVolume(int volumeId) throws IOException;

        /** Lists the servers that have or may have files of a volume. */
        VolumeHolders holders(int volumeId) throws IOException;

        /** Requests that a volume be decoded so that it accepts writes, and returns whether it has been. */
        boolean reopenVolume(int volumeId) throws IOException;

        /** Has erasure-coded volumes with enough garbage vacuumed without the usual delay. */
        void expediteVacuum() throws IOException;
    }

    /**
     * Creates the service.
     *
     * @param introduction handles another master's status message and returns this master's status; may write to disk
     * @param admission adds a master that was started with the given peers, or returns the rejection reason; may block
     * @param failedWrites receives failed-write reports from clients; must be fast
     * @param health reports the problems known to this master, without contacting other servers
     * @param clustersInUse receives the cluster id of every volume server that is looking for its leader; must be fast
     */
    public MastersService(
            UnaryOperator<Introduction> introduction,
            BiFunction<MemberId, List<ServerAddress>, JoinResponse> admission,
            LeaderWatchStreams streams,
            Consumer<FailedWrite> failedWrites,
            Function<HealthRequest, ClusterHealth> health,
            Administration administration,
            Consumer<String> clustersInUse) {
        this.introduction = introduction;
        this.admission = admission;
        this.streams = streams;
        this.failedWrites = failedWrites;
        this.health = health;
        this.administration = administration;
        this.clustersInUse = clustersInUse;
    }

    @Override
    public void forgetServer(ForgetServerRequest request, StreamObserver<ForgetServerResponse> responseObserver) {
        complete(
                responseObserver,
                () -> ForgetServerResponse.newBuilder()
                        .setVolumes(administration.forget(request))
                        .build());
    }

    @Override
    public void changeRepairs(ChangeRepairsRequest request, StreamObserver<ChangeRepairsResponse> responseObserver) {
        complete(
                responseObserver,
                () -> ChangeRepairsResponse.newBuilder()
                        .setResult(administration.changeRepairs(request))
                        .build());
    }

    @Override
    public void updateFilerGroup(FilerGroupRecord request, StreamObserver<FilerGroupRecord> responseObserver) {
        complete(responseObserver, () -> administration.updateFilerGroup(request));
    }

    @Override
    public void pruneCollection(
            PruneCollectionRequest request, StreamObserver<PruneCollectionResponse> responseObserver) {
        complete(responseObserver, () -> {
            if (request.getVolumeId() != 0) administration.pruneVolume(request.getVolumeId());
            else administration.pruneCollection(request.getCollection());
            return PruneCollectionResponse.getDefaultInstance();
        });
    }

    @Override
    public void listHolders(VolumeHoldersRequest request, StreamObserver<VolumeHolders> responseObserver) {
        complete(responseObserver, () -> administration.holders(request.getVolumeId()));
    }

    @Override
    public void reopenVolume(ReopenVolumeRequest request, StreamObserver<ReopenVolumeResponse> responseObserver) {
        complete(
                responseObserver,
                () -> ReopenVolumeResponse.newBuilder()
                        .setOpen(administration.reopenVolume(request.getVolumeId()))
                        .build());
    }

    @Override
    public void expediteVacuum(ExpediteVacuumRequest request, StreamObserver<ExpediteVacuumResponse> responseObserver) {
        complete(responseObserver, () -> {
            administration.expediteVacuum();
            return ExpediteVacuumResponse.getDefaultInstance();
        });
    }

    @FunctionalInterface
    private interface Work<A> {
        A run() throws IOException, InterruptedException;
    }

    private static <A> void complete(StreamObserver<A> responseObserver, Work<A> work) {
        try {
            responseObserver.onNext(work.run());
            responseObserver.onCompleted();
        } catch (IOException e) {
            responseObserver.onError(
                    ErrorCode.of(e).asException(Status.FAILED_PRECONDITION.withDescription(e.getMessage())));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            responseObserver.onError(Status.UNAVAILABLE
                    .withDescription("this master is shutting down")
                    .asRuntimeException());
        }
    }

    @Override
    public void introduce(Introduction request, StreamObserver<Introduction> responseObserver) {
        responseObserver.onNext(introduction.apply(request));
        responseObserver.onCompleted();
    }

    @Override
    public void join(JoinRequest request, StreamObserver<JoinResponse> responseObserver) {
        JoinResponse outcome;
        try {
            outcome = admission.apply(
                    MemberId.of(request.getSelf()),
                    request.getPeersList().stream().map(ServerAddress::parse).toList());
        } catch (IllegalArgumentException e) {
            outcome = JoinResponse.newBuilder()
                    .setRefusal("malformed join request: " + e.getMessage())
                    .build();
        }
        responseObserver.onNext(outcome);
        responseObserver.onCompleted();
    }

    @Override
    public void watchLeader(WatchLeaderRequest request, StreamObserver<LeaderView> responseObserver) {
        if (!request.getClusterId().isEmpty()) clustersInUse.accept(request.getClusterId());
        streams.add((ServerCallStreamObserver<LeaderView>) responseObserver);
    }

    @Override
    public void reportFailedWrite(FailedWrite report, StreamObserver<FailedWriteNoted> responseObserver) {
        failedWrites.accept(report);
        responseObserver.onNext(FailedWriteNoted.getDefaultInstance());
        responseObserver.onCompleted();
    }

    @Override
    public void health(HealthRequest request, StreamObserver<ClusterHealth> responseObserver) {
        responseObserver.onNext(health.apply(request));
        responseObserver.onCompleted();
    }
}
