package dev.kelpfs.admin;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.wire.filer.SeaweedFilerGrpc;
import dev.kelpfs.wire.filer.SeaweedFilerGrpc.SeaweedFilerBlockingStub;
import dev.kelpfs.wire.master.SeaweedGrpc;
import dev.kelpfs.wire.master.SeaweedGrpc.SeaweedBlockingStub;
import dev.kelpfs.wire.volume.VolumeServerGrpc;
import dev.kelpfs.wire.volume.VolumeServerGrpc.VolumeServerBlockingStub;
import dev.kelpfs.wire.volume.VolumeServerStatusRequest;
import dev.kelpfs.wire.volume.VolumeServerStatusResponse;
import io.grpc.Channel;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.AbstractStub;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Sends gRPC requests to individual servers. Each call has a deadline, and names its operation for error messages.
 * Thread-safe; all calls block.
 */
public record ServerRpc(RpcChannels channels) {
    /**
     * Sends a request to any gRPC service.
     *
     * @param role the server's role in error messages, e.g. "filer"
     * @param service creates the stub, e.g. {@code MastersGrpc::newBlockingStub}
     * @throws ServerCallException if the server rejects the request or times out
     */
    public <S extends AbstractStub<S>, A> A call(
            String operation,
            String role,
            ServerAddress server,
            Duration timeout,
            Function<Channel, S> service,
            Function<S, A> call)
            throws ServerCallException {
        try {
            return call.apply(
                    service.apply(channels.to(server)).withDeadlineAfter(timeout.toMillis(), TimeUnit.MILLISECONDS));
        } catch (StatusRuntimeException e) {
            throw ServerCallException.of(operation, role + " " + server, e);
        }
    }

    /** Sends a request to a master, leader or not. */
    public <A> A master(String operation, ServerAddress master, Duration timeout, Function<SeaweedBlockingStub, A> call)
            throws ServerCallException {
        return call(operation, "master", master, timeout, SeaweedGrpc::newBlockingStub, call);
    }

    /** Sends a request to a filer. */
    public <A> A filer(
            String operation, ServerAddress filer, Duration timeout, Function<SeaweedFilerBlockingStub, A> call)
            throws ServerCallException {
        return call(operation, "filer", filer, timeout, SeaweedFilerGrpc::newBlockingStub, call);
    }

    /** Sends a request to a volume server. A long-running request is preceded by a liveness check. */
    public <A> A volumeServer(
            String operation, ServerAddress server, Duration timeout, Function<VolumeServerBlockingStub, A> call)
            throws ServerCallException {
        if (timeout.compareTo(MasterRpc.SHORT_TIMEOUT) > 0) status(operation, server, MasterRpc.SHORT_TIMEOUT);
        return call(operation, "volume server", server, timeout, VolumeServerGrpc::newBlockingStub, call);
    }

    /** Returns a volume server's version, disks and mode. */
    public VolumeServerStatusResponse status(String operation, ServerAddress server, Duration timeout)
            throws ServerCallException {
        return volumeServer(
                operation,
                server,
                timeout,
                stub -> stub.volumeServerStatus(VolumeServerStatusRequest.getDefaultInstance()));
    }
}
