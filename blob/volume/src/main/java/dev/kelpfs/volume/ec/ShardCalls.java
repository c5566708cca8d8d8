package dev.kelpfs.volume.ec;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.rpc.GrpcStatusText;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.storage.ec.EcVolume;
import dev.kelpfs.storage.ec.ShardBits;
import dev.kelpfs.wire.kelp.EncodedDeletions;
import dev.kelpfs.wire.kelp.EncodingsGrpc;
import dev.kelpfs.wire.volume.ScrubEcVolumeRequest;
import dev.kelpfs.wire.volume.VolumeEcBlobDeleteRequest;
import dev.kelpfs.wire.volume.VolumeEcShardReadRequest;
import dev.kelpfs.wire.volume.VolumeEcShardReadResponse;
import dev.kelpfs.wire.volume.VolumeScrubMode;
import dev.kelpfs.wire.volume.VolumeServerGrpc;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.Iterator;
import java.util.concurrent.TimeUnit;

/** gRPC client for shards on other volume servers. Calls block and are interruptible. Thread-safe. */
final class ShardCalls {
    private static final Duration CHECK_TIMEOUT = Duration.ofHours(1);

    private final RpcChannels channels;

    ShardCalls(RpcChannels channels) {
        this.channels = channels;
    }

    /** A byte range in a shard. */
    record ShardRange(VolumeId volume, int shard, long offset, int bytes, long encodeEpochNanos) {}

    /**
     * Reads a byte range from a shard.
     *
     * @param keyBits the key of the file being read; 0 for none
     * @throws DeletedElsewhereException if the server has recorded the file as deleted
     * @throws IOException if it does not have the shard or does not respond
     */
    byte[] read(ServerAddress server, ShardRange range, long keyBits, Duration timeout) throws IOException {
        VolumeEcShardReadRequest request = VolumeEcShardReadRequest.newBuilder()
                .setVolumeId(range.volume.bits())
                .setShardId(range.shard)
                .setOffset(range.offset)
                .setSize(range.bytes)
                .setFileKey(keyBits)
                .setEncodeTsNs(range.encodeEpochNanos)
                .build();
        ByteBuffer bytes = ByteBuffer.allocate(range.bytes);
        try {
            Iterator<VolumeEcShardReadResponse> pieces = VolumeServerGrpc.newBlockingStub(channels.to(server))
                    .withDeadlineAfter(timeout.toMillis(), TimeUnit.MILLISECONDS)
                    .volumeEcShardRead(request);
            while (pieces.hasNext()) {
                VolumeEcShardReadResponse piece = pieces.next();
                if (piece.getIsDeleted()) throw new DeletedElsewhereException(keyBits);
                boolean sameRun = range.encodeEpochNanos == 0 || piece.getEncodeTsNs() == range.encodeEpochNanos;
                if (!sameRun || piece.getData().size() > bytes.remaining()) {
                    throw new IOException(
                            "shard " + range.shard + " on " + server + " is from a different encoder run");
                }
                piece.getData().copyTo(bytes);
            }
        } catch (StatusRuntimeException e) {
            throw failed("shard " + range.shard, server, e);
        }
        if (bytes.hasRemaining()) {
            throw new IOException("short read of shard " + range.shard + " on " + server + ": " + bytes.remaining()
                    + " bytes missing");
        }
        return bytes.array();
    }

    /**
     * Records deletions on a server, in one call if it supports that.
     *
     * @throws IOException if the server fails or does not respond
     */
    void delete(ServerAddress server, EcVolume volume, long[] keys, Duration timeout) throws IOException {
        if (keys.length > 1) {
            try {
                EncodingsGrpc.newBlockingStub(channels.to(server))
                        .withDeadlineAfter(timeout.toMillis(), TimeUnit.MILLISECONDS)
                        .delete(EncodedDeletions.newBuilder()
                                .setVolumeId(volume.id().bits())
                                .addAllKeys(Arrays.stream(keys).boxed().toList())
                                .build());
                return;
            } catch (StatusRuntimeException e) {
                if (e.getStatus().getCode() != Status.Code.UNIMPLEMENTED) throw failed("deletion", server, e);
            }
        }
        for (long key : keys) deleteOne(server, volume, key, timeout);
    }

    private void deleteOne(ServerAddress server, EcVolume volume, long keyBits, Duration timeout) throws IOException {
        VolumeEcBlobDeleteRequest request = VolumeEcBlobDeleteRequest.newBuilder()
                .setVolumeId(volume.id().bits())
                .setCollection(volume.name().collection().text())
                .setFileKey(keyBits)
                .setVersion(volume.parameters().version().number())
                .build();
        try {
            VolumeServerGrpc.newBlockingStub(channels.to(server))
                    .withDeadlineAfter(timeout.toMillis(), TimeUnit.MILLISECONDS)
                    .volumeEcBlobDelete(request);
        } catch (StatusRuntimeException e) {
            throw failed("deletion", server, e);
        }
    }

    /** Makes a server verify its shards of a volume against their checksums and repair any corruption. */
    void compareWithChecksums(ServerAddress server, VolumeId volume) throws IOException {
        try {
            VolumeServerGrpc.newBlockingStub(channels.to(server))
                    .withDeadlineAfter(CHECK_TIMEOUT.toMinutes(), TimeUnit.MINUTES)
                    .scrubEcVolume(ScrubEcVolumeRequest.newBuilder()
                            .addVolumeIds(volume.bits())
                            .setMode(VolumeScrubMode.CHECKSUM)
                            .build());
        } catch (StatusRuntimeException e) {
            throw failed("shard verification", server, e);
        }
    }

    /** Formats a shard mask for messages. */
    static String text(int bits) {
        return Arrays.toString(ShardBits.numbers(bits));
    }

    private static IOException failed(String operation, ServerAddress server, StatusRuntimeException failed) {
        return new IOException(operation + " on " + server + ": " + GrpcStatusText.of(failed.getStatus()), failed);
    }
}
