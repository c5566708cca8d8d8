package dev.kelpfs.master.growth;

import dev.kelpfs.core.VolumeId;
import dev.kelpfs.master.topology.NodeLocation;
import dev.kelpfs.master.volumeserver.VolumeServerCalls;
import dev.kelpfs.wire.volume.AllocateVolumeRequest;
import dev.kelpfs.wire.volume.PingRequest;
import dev.kelpfs.wire.volume.VolumeDeleteRequest;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.time.Duration;

/** Creates and deletes volumes on servers over gRPC. */
public final class RemoteVolumeCreator implements VolumeCreator {
    /** RPC deadline. Creating an empty volume takes milliseconds; preallocation has a separate, longer deadline. */
    private static final Duration DEADLINE = Duration.ofSeconds(10);

    private static final Duration PING_DEADLINE = Duration.ofSeconds(1);
    private static final Duration PREALLOCATING_DEADLINE = Duration.ofSeconds(60);

    private final VolumeServerCalls servers;

    public RemoteVolumeCreator(VolumeServerCalls servers) {
        this.servers = servers;
    }

    @Override
    public void create(NodeLocation server, AllocateVolumeRequest request) throws IOException {
        Duration deadline = request.getPreallocate() > 0 ? PREALLOCATING_DEADLINE : DEADLINE;
        servers.call(
                server,
                deadline,
                "failed to create volume " + Integer.toUnsignedString(request.getVolumeId()),
                stub -> stub.allocateVolume(request));
    }

    @Override
    public void checkReachable(NodeLocation server) throws IOException {
        try {
            ping(server);
        } catch (IOException e) {
            // The timeout may have been caused by a pause on this master, so try once more.
            if (Status.fromThrowable(e.getCause()).getCode() != Status.Code.DEADLINE_EXCEEDED) throw e;
            ping(server);
        }
    }

    private void ping(NodeLocation server) throws IOException {
        try {
            servers.call(
                    server, PING_DEADLINE, "is not responding", stub -> stub.ping(PingRequest.getDefaultInstance()));
        } catch (IOException e) {
            // UNIMPLEMENTED still proves that the server is reachable.
            boolean responded = e.getCause() instanceof StatusRuntimeException rpcFailure
                    && rpcFailure.getStatus().getCode() == Status.Code.UNIMPLEMENTED;
            if (!responded) throw e;
        }
    }

    @Override
    public void remove(NodeLocation server, VolumeId volume) throws IOException {
        VolumeDeleteRequest request = VolumeDeleteRequest.newBuilder()
                .setVolumeId(volume.bits())
                .setOnlyEmpty(true)
                .build();
        servers.call(server, DEADLINE, "failed to delete volume " + volume, stub -> stub.volumeDelete(request));
    }
}
