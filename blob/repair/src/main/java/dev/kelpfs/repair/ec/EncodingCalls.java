package dev.kelpfs.repair.ec;

import dev.kelpfs.core.CollectionName;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.ShardRatio;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.repair.step.StepFailedException;
import dev.kelpfs.repair.step.VolumeServers;
import dev.kelpfs.rpc.ErrorCode;
import dev.kelpfs.rpc.GrpcStatusText;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.wire.kelp.DecodeRequest;
import dev.kelpfs.wire.kelp.EncodeRequest;
import dev.kelpfs.wire.kelp.EncodedVolume;
import dev.kelpfs.wire.kelp.EncodingsGrpc;
import dev.kelpfs.wire.kelp.EncodingsRequest;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Client for the encoding service, which only Kelp volume servers support. */
record EncodingCalls(RpcChannels channels) {
    private static final Duration LIST_TIMEOUT = Duration.ofSeconds(5);

    /** Returns the volumes that a server has shards of, or empty for a SeaweedFS server. */
    Optional<List<EncodedVolume>> list(ServerAddress server) throws StepFailedException {
        return list(server, EncodingsRequest.getDefaultInstance());
    }

    /** Like {@link #list}, but includes what each volume holds. */
    Optional<List<EncodedVolume>> listWithUsage(ServerAddress server) throws StepFailedException {
        return list(server, EncodingsRequest.newBuilder().setWithUsage(true).build());
    }

    /** Returns the first of the servers that does not run Kelp. */
    Optional<ServerAddress> firstForeign(Collection<ServerAddress> servers) throws StepFailedException {
        for (ServerAddress server : servers) {
            if (list(server).isEmpty()) return Optional.of(server);
        }
        return Optional.empty();
    }

    private Optional<List<EncodedVolume>> list(ServerAddress server, EncodingsRequest request)
            throws StepFailedException {
        try {
            return Optional.of(stub(server, LIST_TIMEOUT).list(request).getVolumesList());
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() == Status.Code.UNIMPLEMENTED) return Optional.empty();
            throw failed("list EC shard ratios", server, e);
        }
    }

    /** Generates all shards of a regular volume on its server. */
    void encode(ServerAddress server, VolumeId volume, CollectionName collection, ShardRatio ratio)
            throws StepFailedException {
        try {
            new VolumeServers(channels).requireReachable(server);
            stub(server, VolumeServers.LONG_TIMEOUT)
                    .encode(EncodeRequest.newBuilder()
                            .setVolumeId(volume.bits())
                            .setCollection(collection.text())
                            .setDataShards(ratio.data())
                            .setParityShards(ratio.parity())
                            .build());
        } catch (StatusRuntimeException e) {
            throw failed("encode volume " + volume + " with ratio " + ratio, server, e);
        }
    }

    /**
     * Creates a regular replica on a shard holder.
     *
     * @return false if the volume has no live files and the request does not keep an empty one
     */
    boolean decode(ServerAddress server, DecodeRequest request) throws StepFailedException {
        try {
            new VolumeServers(channels).requireReachable(server);
            stub(server, VolumeServers.LONG_TIMEOUT).decode(request);
            return true;
        } catch (StatusRuntimeException e) {
            if (ErrorCode.of(e) == ErrorCode.VOLUME_EMPTY) return false;
            throw failed("decode volume " + new VolumeId(request.getVolumeId()), server, e);
        }
    }

    private EncodingsGrpc.EncodingsBlockingStub stub(ServerAddress server, Duration timeout) {
        return EncodingsGrpc.newBlockingStub(channels.to(server))
                .withDeadlineAfter(timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    private static StepFailedException failed(String operation, ServerAddress server, StatusRuntimeException failed) {
        return new StepFailedException(
                server + " failed to " + operation + ": " + GrpcStatusText.of(failed.getStatus()), failed);
    }
}
