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
    volatile Optional<ClusterHealth> says = Optional.empty();

    @Override
    public void health(HealthRequest request, StreamObserver<ClusterHealth> answer) {
        if (says.isPresent()) FakeMaster.end(answer, says.get());
        else answer.onError(Status.UNIMPLEMENTED.asRuntimeException());
    }

    @Override
    public void changeRepairs(ChangeRepairsRequest request, StreamObserver<ChangeRepairsResponse> answer) {
        String asked = TextFormat.printer().emittingSingleLine(true).printToString(request);
        FakeMaster.end(answer, ChangeRepairsResponse.newBuilder().setResult(asked).build());
    }

    @Override
    public void forgetServer(ForgetServerRequest request, StreamObserver<ForgetServerResponse> answer) {
        if (request.getForce() || request.getIsFiler()) FakeMaster.end(answer, ForgetServerResponse.newBuilder().setVolumes(7).build());
        else answer.onError(Status.FAILED_PRECONDITION.withDescription(request.getServer() + " is responding").asRuntimeException());
    }
}
