package dev.kelpfs.shell;

import com.google.protobuf.TextFormat;
import dev.kelpfs.wire.kelp.ChangeRepairsRequest;
import dev.kelpfs.wire.kelp.ChangeRepairsResponse;
import dev.kelpfs.wire.kelp.ClusterHealth;
import dev.kelpfs.wire.kelp.ForgetServerRequest;
import dev.kelpfs.wire.kelp.ForgetServerResponse;
import dev.kelpfs.wire.kelp.HealthRequest;
import dev.kelpfs.wire.kelp.MastersGrpc.MastersImplBase;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.util.Optional;

/**
 * Fake master health service. Without a configured report it acts like a SeaweedFS master, which does not support the
 * call.
 */
final class FakeHealth extends MastersImplBase {
    volatile Optional<ClusterHealth> report = Optional.empty();

    @Override
    public void health(HealthRequest request, StreamObserver<ClusterHealth> observer) {
        if (report.isPresent()) FakeMaster.respond(observer, report.get());
        else observer.onError(Status.UNIMPLEMENTED.asRuntimeException());
    }

    @Override
    public void changeRepairs(ChangeRepairsRequest request, StreamObserver<ChangeRepairsResponse> observer) {
        String description = TextFormat.printer().emittingSingleLine(true).printToString(request);
        FakeMaster.respond(
                observer,
                ChangeRepairsResponse.newBuilder().setResult(description).build());
    }

    @Override
    public void forgetServer(ForgetServerRequest request, StreamObserver<ForgetServerResponse> observer) {
        if (request.getForce() || request.getIsFiler())
            FakeMaster.respond(
                    observer, ForgetServerResponse.newBuilder().setVolumes(7).build());
        else
            observer.onError(Status.FAILED_PRECONDITION
                    .withDescription(request.getServer() + " is responding")
                    .asRuntimeException());
    }
}
