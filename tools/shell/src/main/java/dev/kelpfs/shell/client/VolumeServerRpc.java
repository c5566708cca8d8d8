package dev.kelpfs.shell.client;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.wire.kelp.CorruptRecord;
import dev.kelpfs.wire.kelp.CorruptionRequest;
import dev.kelpfs.wire.kelp.VolumesGrpc;
import dev.kelpfs.wire.volume.VolumeServerGrpc;
import dev.kelpfs.wire.volume.VolumeServerGrpc.VolumeServerBlockingStub;
import dev.kelpfs.wire.volume.VolumeServerStatusRequest;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Sends gRPC requests to volume servers. Thread-safe; all calls block. */
public final class VolumeServerRpc {
    private final RpcChannels channels;

    public VolumeServerRpc(RpcChannels channels) {
        this.channels = channels;
    }

    /**
     * Returns a server's corrupt records that could not be repaired; empty for SeaweedFS servers.
     *
     * @throws ServerCallException if the server rejects the request or times out
     */
    public List<CorruptRecord> corruptRecords(ServerAddress server, Duration timeout) throws ServerCallException {
        try {
            return VolumesGrpc.newBlockingStub(channels.to(server))
                    .withDeadlineAfter(timeout.toMillis(), TimeUnit.MILLISECONDS)
                    .corruption(CorruptionRequest.getDefaultInstance())
                    .getRecordsList();
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() == Status.Code.UNIMPLEMENTED) return List.of();
            throw ServerCallException.of("corruption query", "volume server " + server, e);
        }
    }

    /**
     * Sends a request to one server. A long-running request is preceded by a liveness check.
     *
     * @param operation name of the request in error messages
     * @throws ServerCallException if the server rejects the request or times out
     */
    public <A> A send(
            String operation, ServerAddress server, Duration timeout, Function<VolumeServerBlockingStub, A> call)
            throws ServerCallException {
        try {
            ManagedChannel channel = channels.to(server);
            if (timeout.compareTo(MasterRpc.SHORT_TIMEOUT) > 0) {
                VolumeServerGrpc.newBlockingStub(channel)
                        .withDeadlineAfter(MasterRpc.SHORT_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                        .volumeServerStatus(VolumeServerStatusRequest.getDefaultInstance());
            }
            return call.apply(VolumeServerGrpc.newBlockingStub(channel)
                    .withDeadlineAfter(timeout.toMillis(), TimeUnit.MILLISECONDS));
        } catch (StatusRuntimeException e) {
            throw ServerCallException.of(operation, "volume server " + server, e);
        }
    }
}
