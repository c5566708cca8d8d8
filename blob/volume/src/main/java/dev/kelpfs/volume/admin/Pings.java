package dev.kelpfs.volume.admin;

import dev.kelpfs.core.EpochNanos;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.rpc.ErrorCode;
import dev.kelpfs.rpc.GrpcStatusText;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.wire.master.SeaweedGrpc;
import dev.kelpfs.wire.volume.PingRequest;
import dev.kelpfs.wire.volume.PingResponse;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.StatusRuntimeException;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Responds to pings and forwards them to known masters. Other targets are rejected, so that the server cannot be used
 * to probe the network.
 *
 * @param masters supplies the configured and discovered masters; must not block
 * @param isLeaving whether this server has deregistered from the masters
 */
public record Pings(
        Supplier<List<ServerAddress>> masters,
        Supplier<Optional<ServerAddress>> currentMaster,
        BooleanSupplier isLeaving,
        RpcChannels channels,
        InstantSource clock) {
    private static final int DEADLINE_SECONDS = 5;

    PingResponse ping(PingRequest request) throws StatusException {
        // A new leader may still list this server, and would assign files to it for as long as it responds.
        if (isLeaving.getAsBoolean() && request.getTarget().isEmpty())
            throw ErrorCode.DEREGISTERED.asException(
                    Status.FAILED_PRECONDITION.withDescription("this server has left the cluster"));
        PingResponse.Builder response = PingResponse.newBuilder().setStartTimeNs(nanos());
        if (!request.getTarget().isEmpty()) response.setRemoteTimeNs(remoteTime(request));
        return response.setStopTimeNs(nanos()).build();
    }

    private long remoteTime(PingRequest request) throws StatusException {
        ServerAddress target = known(request);
        try {
            return SeaweedGrpc.newBlockingStub(channels.to(target))
                    .withDeadlineAfter(DEADLINE_SECONDS, TimeUnit.SECONDS)
                    .ping(dev.kelpfs.wire.master.PingRequest.getDefaultInstance())
                    .getStartTimeNs();
        } catch (StatusRuntimeException e) {
            throw Status.UNKNOWN
                    .withDescription("ping master " + target + ": " + GrpcStatusText.of(e.getStatus()))
                    .asException();
        }
    }

    private ServerAddress known(PingRequest request) throws StatusException {
        if (request.getTargetType().equals("master")) {
            for (ServerAddress master : masters.get()) {
                if (isTarget(master, request)) return master;
            }
            Optional<ServerAddress> current = currentMaster.get();
            if (current.isPresent() && isTarget(current.get(), request)) return current.get();
        }
        throw Status.INVALID_ARGUMENT
                .withDescription("cannot ping " + request.getTargetType() + " " + request.getTarget()
                        + ": this server can only ping its own masters")
                .asException();
    }

    private static boolean isTarget(ServerAddress master, PingRequest request) {
        return request.getTarget().equals(master.http())
                || request.getTarget().equals(master.toString())
                || request.getTarget().equals(master.withBothPorts());
    }

    private long nanos() {
        return EpochNanos.now(clock);
    }
}
