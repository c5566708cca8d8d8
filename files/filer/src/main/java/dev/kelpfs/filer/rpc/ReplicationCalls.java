package dev.kelpfs.filer.rpc;

import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filer.replication.Digests;
import dev.kelpfs.filer.replication.Replication;
import dev.kelpfs.filer.replication.StateStream;
import dev.kelpfs.wire.kelp.DigestsRequest;
import dev.kelpfs.wire.kelp.DirectoryDigest;
import dev.kelpfs.wire.kelp.FilerReplicationGrpc;
import dev.kelpfs.wire.kelp.FollowRequest;
import dev.kelpfs.wire.kelp.ForgetFilerRequest;
import dev.kelpfs.wire.kelp.ForgetFilerResponse;
import dev.kelpfs.wire.kelp.PathStates;
import dev.kelpfs.wire.kelp.ReplicationStatus;
import dev.kelpfs.wire.kelp.ReplicationStatusRequest;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.util.Optional;
import java.util.concurrent.Executor;

/** The {@code kelp_pb.FilerReplication} gRPC service, used by other filers and the shell. Thread-safe. */
public final class ReplicationCalls extends FilerReplicationGrpc.FilerReplicationImplBase {
    private final StateStream.Source source;
    private final Replication replication;
    private final Executor threads;

    /**
     * Creates the service.
     *
     * @param threads runs server-streaming calls
     */
    public ReplicationCalls(StateStream.Source source, Replication replication, Executor threads) {
        this.source = source;
        this.replication = replication;
        this.threads = threads;
    }

    @Override
    public void follow(FollowRequest request, StreamObserver<PathStates> out) {
        ResponseStream<PathStates> stream = new ResponseStream<>(out);
        threads.execute(() -> CallCompletion.stream(
                stream,
                responses -> new StateStream(source, request, responses::send)
                        .run(() -> responses.isCancelled() || replication.isClosed())));
    }

    @Override
    public void status(ReplicationStatusRequest request, StreamObserver<ReplicationStatus> out) {
        CallCompletion.respond(out, replication::status);
    }

    @Override
    public void digests(DigestsRequest request, StreamObserver<DirectoryDigest> out) {
        ResponseStream<DirectoryDigest> stream = new ResponseStream<>(out);
        threads.execute(() -> CallCompletion.stream(
                stream,
                responses ->
                        new Digests(source.namespace()).of(EntryPath.parse(request.getDirectory()), responses::send)));
    }

    @Override
    public void forget(ForgetFilerRequest request, StreamObserver<ForgetFilerResponse> out) {
        CallCompletion.respond(out, () -> {
            Optional<Status> rejection = replication.forget(request.getFiler());
            if (rejection.isPresent()) throw rejection.get().asException();
            return ForgetFilerResponse.getDefaultInstance();
        });
    }
}
