package dev.kelpfs.repair.step;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.rpc.GrpcStatusText;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.wire.volume.VolumeServerGrpc;
import dev.kelpfs.wire.volume.VolumeServerGrpc.VolumeServerBlockingStub;
import dev.kelpfs.wire.volume.VolumeServerStatusRequest;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Client for volume server RPCs. Thread-safe. Calls block until they complete or time out. */
public record VolumeServers(RpcChannels channels) {
    /** Deadline for simple queries. */
    public static final Duration SHORT_TIMEOUT = Duration.ofSeconds(30);
    /**
     * Deadline for per-file calls. These skip the liveness probe, because there may be millions of them and the server
     * has just responded to other calls.
     */
    static final Duration FILE_TIMEOUT = Duration.ofSeconds(20);

    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(10);
    /** Deadline for calls that transfer volume data. */
    public static final Duration LONG_TIMEOUT = Duration.ofHours(24);

    /**
     * Calls one server. Except for per-file calls, first checks that the server is responsive.
     *
     * @param operation describes the operation for the error message, such as {@code copy volume 3}
     * @throws StepFailedException if the server rejects the call or does not respond in time
     */
    public <A> A invoke(
            String operation, ServerAddress server, Duration timeout, Function<VolumeServerBlockingStub, A> call)
            throws StepFailedException {
        try {
            if (timeout.compareTo(FILE_TIMEOUT) > 0) requireReachable(server);
            return call.apply(VolumeServerGrpc.newBlockingStub(channels.to(server))
                    .withDeadlineAfter(timeout.toMillis(), TimeUnit.MILLISECONDS));
        } catch (StatusRuntimeException e) {
            throw new StepFailedException(
                    server + " failed to " + operation + ": " + GrpcStatusText.of(e.getStatus()), e);
        }
    }

    /**
     * Checks that a server is responsive.
     *
     * @throws StatusRuntimeException if it does not respond within ten seconds
     */
    public void requireReachable(ServerAddress server) {
        try {
            VolumeServerGrpc.newBlockingStub(channels.to(server))
                    .withDeadlineAfter(PROBE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                    .volumeServerStatus(VolumeServerStatusRequest.getDefaultInstance());
        } catch (StatusRuntimeException failure) {
            if (failure.getStatus().getCode() != Status.Code.UNIMPLEMENTED) throw failure;
        }
    }
}
