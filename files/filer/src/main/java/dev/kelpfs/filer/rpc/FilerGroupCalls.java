package dev.kelpfs.filer.rpc;

import dev.kelpfs.filer.replication.FilerGroup;
import dev.kelpfs.wire.kelp.FilerGroupGrpc;
import dev.kelpfs.wire.kelp.FilerGroupStatus;
import dev.kelpfs.wire.kelp.FilerGroupStatusRequest;
import dev.kelpfs.wire.kelp.JoinFilerGroupRequest;
import dev.kelpfs.wire.kelp.RemoveFilerRequest;
import io.grpc.stub.StreamObserver;

/** The {@code kelp_pb.FilerGroup} gRPC service, used by other filers and the shell. Thread-safe. */
public final class FilerGroupCalls extends FilerGroupGrpc.FilerGroupImplBase {
    private final FilerGroup group;

    public FilerGroupCalls(FilerGroup group) {
        this.group = group;
    }

    @Override
    public void join(JoinFilerGroupRequest request, StreamObserver<FilerGroupStatus> out) {
        CallCompletion.respond(out, () -> group.onJoin(request));
    }

    @Override
    public void status(FilerGroupStatusRequest request, StreamObserver<FilerGroupStatus> out) {
        CallCompletion.respond(out, group::status);
    }

    @Override
    public void remove(RemoveFilerRequest request, StreamObserver<FilerGroupStatus> out) {
        CallCompletion.respond(out, () -> group.remove(request.getFiler()));
    }
}
