package dev.kelpfs.master.volumeserver;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.master.topology.NodeLocation;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.wire.volume.PingRequest;
import dev.kelpfs.wire.volume.VolumeServerGrpc;
import dev.kelpfs.wire.volume.VolumeServerGrpc.VolumeServerBlockingStub;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Calls volume servers over gRPC. Calls block until their deadline at most; on virtual threads they can be interrupted. Safe for
 * all threads.
 */
public final class VolumeServerCalls {
    /** One gRPC call. */
    @FunctionalInterface
    public interface Call<T> {
        /** Makes the call. May throw the exceptions of gRPC. */
        T on(VolumeServerBlockingStub server);
    }

    private final RpcChannels channels;

    public VolumeServerCalls(RpcChannels channels) {
        this.channels = channels;
    }

    /**
     * Calls a server.
     *
     * @param what the failed operation, for the message: {@code did not make volume 3}
     * @throws IOException if the server could not be reached in time or refused; the message says which and why
     */
    public <T> T call(NodeLocation server, Duration deadline, String what, Call<T> call) throws IOException {
        ServerAddress address = address(server);
        try {
            return call.on(VolumeServerGrpc.newBlockingStub(channels.to(address))
                    .withDeadlineAfter(deadline.toNanos(), TimeUnit.NANOSECONDS));
        } catch (StatusRuntimeException failed) {
            // The next attempt opens a new connection instead of waiting for the back-off of this one.
            if (failed.getStatus().getCode() == Status.Code.UNAVAILABLE) channels.forget(address);
            throw new IOException(server.nodeId() + " " + what + ": " + reason(failed.getStatus(), deadline), failed);
        }
    }

    /** Pings a server. @throws StatusRuntimeException if it did not answer, or refused; the status says which */
    public void ping(ServerAddress address, Duration deadline) {
        try {
            VolumeServerGrpc.newBlockingStub(channels.to(address)).withDeadlineAfter(deadline.toNanos(), TimeUnit.NANOSECONDS)
                    .ping(PingRequest.getDefaultInstance());
        } catch (StatusRuntimeException failed) {
            if (failed.getStatus().getCode() == Status.Code.UNAVAILABLE) channels.forget(address);
            throw failed;
        }
    }

    private static String reason(Status status, Duration deadline) {
        String text = status.getDescription() == null ? "" : status.getDescription();
        return switch (status.getCode()) {
            case DEADLINE_EXCEEDED -> "no response within " + deadline.toSeconds() + " s";
            case UNAVAILABLE -> "unreachable" + (text.isEmpty() ? "" : " (" + text + ")");
            case UNIMPLEMENTED -> "call not supported";
            default -> text.isEmpty() ? status.getCode().toString() : text;
        };
    }

    /** The gRPC address of a server. */
    public static ServerAddress address(NodeLocation server) {
        return ServerAddress.parse(server.url(), server.grpcPort());
    }
}
