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
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * gRPC client for volume servers. Calls block until they complete or time out, and are interruptible on virtual
 * threads. Thread-safe.
 */
public final class VolumeServerCalls {
    /** A single gRPC call. */
    @FunctionalInterface
    public interface Call<T> {
        /** Performs the call. May throw gRPC exceptions. */
        T on(VolumeServerBlockingStub server);
    }

    private final RpcChannels channels;

    public VolumeServerCalls(RpcChannels channels) {
        this.channels = channels;
    }

    /**
     * Calls a server.
     *
     * @param failureDescription describes the failure for the error message, such as {@code failed to create volume 3}
     * @throws IOException if the server was unreachable, timed out or rejected the call; the message gives the reason
     */
    public <T> T call(NodeLocation server, Duration deadline, String failureDescription, Call<T> call)
            throws IOException {
        ServerAddress address = address(server);
        try {
            return call.on(VolumeServerGrpc.newBlockingStub(channels.to(address))
                    .withDeadlineAfter(deadline.toNanos(), TimeUnit.NANOSECONDS));
        } catch (StatusRuntimeException e) {
            // Make the next attempt open a new connection instead of waiting out this channel's backoff.
            if (e.getStatus().getCode() == Status.Code.UNAVAILABLE) channels.evict(address);
            throw new IOException(
                    server.nodeId() + " " + failureDescription + ": " + reason(e.getStatus(), deadline), e);
        }
    }

    /**
     * Pings a server.
     *
     * @throws StatusRuntimeException if the ping timed out or the connection was refused
     */
    public void ping(ServerAddress address, Duration deadline) {
        try {
            VolumeServerGrpc.newBlockingStub(channels.to(address))
                    .withDeadlineAfter(deadline.toNanos(), TimeUnit.NANOSECONDS)
                    .ping(PingRequest.getDefaultInstance());
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() == Status.Code.UNAVAILABLE) channels.evict(address);
            throw e;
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

    /** Returns a server's gRPC address. */
    public static ServerAddress address(NodeLocation server) {
        return ServerAddress.parse(server.url(), server.grpcPort());
    }

    /** Waits for a call that returns the reason for its failure, or an empty string. An exception counts as a reason. */
    public static String failureOf(Future<String> call) throws InterruptedException {
        try {
            return call.get();
        } catch (ExecutionException e) {
            return String.valueOf(e.getCause());
        }
    }
}
