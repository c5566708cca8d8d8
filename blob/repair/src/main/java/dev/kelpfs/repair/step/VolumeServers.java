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

/** Calls to volume servers. Safe for all threads; every call blocks, but never beyond its deadline. */
public record VolumeServers(RpcChannels channels) {
    /** For calls that only ask something. */
    public static final Duration SHORT = Duration.ofSeconds(30);
    /** For calls about single files, of which there may be millions. The server has just answered other calls. */
    static final Duration FILE = Duration.ofSeconds(20);
    private static final Duration ANSWER = Duration.ofSeconds(10);
    /** For calls that move the data of a volume. */
    public static final Duration LONG = Duration.ofHours(24);

    /**
     * Asks one server. Unless the call is about a single file, it must show before that it answers at all.
     *
     * @param what the operation, for the message: {@code copy volume 3}
     * @throws StepFailedException if it refuses or does not respond in time
     */
    public <A> A ask(String what, ServerAddress server, Duration longest, Function<VolumeServerBlockingStub, A> call)
            throws StepFailedException {
        try {
            if (longest.compareTo(FILE) > 0) requireResponse(server);
            return call.apply(VolumeServerGrpc.newBlockingStub(channels.to(server))
                    .withDeadlineAfter(longest.toMillis(), TimeUnit.MILLISECONDS));
        } catch (StatusRuntimeException failed) {
            throw new StepFailedException(server + " failed to " + what + ": " + GrpcStatusText.of(failed.getStatus()), failed);
        }
    }

    /** @throws StatusRuntimeException if a server does not answer within ten seconds */
    public void requireResponse(ServerAddress server) {
        try {
            VolumeServerGrpc.newBlockingStub(channels.to(server))
                    .withDeadlineAfter(ANSWER.toMillis(), TimeUnit.MILLISECONDS)
                    .volumeServerStatus(VolumeServerStatusRequest.getDefaultInstance());
        } catch (StatusRuntimeException refused) {
            if (refused.getStatus().getCode() != Status.Code.UNIMPLEMENTED) throw refused;
        }
    }
}
