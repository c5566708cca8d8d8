package dev.kelpfs.volume.ec;

import static dev.kelpfs.volume.grpc.CallResponses.respond;

import dev.kelpfs.core.ShardRatio;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.storage.ec.EcStore;
import dev.kelpfs.storage.ec.EcVolume;
import dev.kelpfs.wire.kelp.DecodeRequest;
import dev.kelpfs.wire.kelp.DecodeResponse;
import dev.kelpfs.wire.kelp.DeletionQuery;
import dev.kelpfs.wire.kelp.DeletionStatus;
import dev.kelpfs.wire.kelp.EncodeRequest;
import dev.kelpfs.wire.kelp.EncodeResponse;
import dev.kelpfs.wire.kelp.EncodedDeletions;
import dev.kelpfs.wire.kelp.EncodedDeletionsRecorded;
import dev.kelpfs.wire.kelp.EncodedVolume;
import dev.kelpfs.wire.kelp.EncodingsGrpc;
import dev.kelpfs.wire.kelp.EncodingsRequest;
import dev.kelpfs.wire.kelp.EncodingsResponse;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Erasure coding with arbitrary ratios of data to parity shards. SeaweedFS servers lack this service and can read only
 * 10+4 volumes. Thread-safe.
 */
public final class EncodingService extends EncodingsGrpc.EncodingsImplBase {
    private static final Logger LOG = LoggerFactory.getLogger(EncodingService.class);

    private final EcStore shards;
    private final EcRpcs rpcs;
    private final DeletionQueries deletions;

    public EncodingService(EcStore shards, EcRpcs rpcs, DeletionQueries deletions) {
        this.shards = shards;
        this.rpcs = rpcs;
        this.deletions = deletions;
    }

    @Override
    public void list(EncodingsRequest request, StreamObserver<EncodingsResponse> out) {
        respond(out, () -> {
            EncodingsResponse.Builder response = EncodingsResponse.newBuilder();
            for (EcVolume volume : shards.volumes()) {
                EncodedVolume.Builder message = EncodedVolume.newBuilder()
                        .setVolumeId(volume.id().bits())
                        .setEncodeEpochNanos(volume.parameters().encodeEpochNanos())
                        .setDataShards(volume.parameters().ratio().data())
                        .setParityShards(volume.parameters().ratio().parity());
                if (request.getWithUsage()) addUsage(volume, message);
                response.addVolumes(message);
            }
            return response.build();
        });
    }

    private static void addUsage(EcVolume volume, EncodedVolume.Builder message) {
        try {
            EcVolume.Live live = volume.live();
            message.setReplication(volume.parameters().replication())
                    .setDataBytes(volume.layout().datBytes())
                    .setLiveBytes(live.bytes())
                    .setLiveFiles(live.files())
                    .setDeletionsDigest(volume.deletionsDigest());
        } catch (IOException e) {
            LOG.warn("failed to count the files of {}: {}", volume, e.getMessage());
        }
    }

    @Override
    public void delete(EncodedDeletions request, StreamObserver<EncodedDeletionsRecorded> out) {
        respond(out, () -> {
            rpcs.delete(new VolumeId(request.getVolumeId()), request.getKeysList());
            return EncodedDeletionsRecorded.getDefaultInstance();
        });
    }

    @Override
    public void findDeletion(DeletionQuery request, StreamObserver<DeletionStatus> out) {
        respond(out, () -> deletions.answer(request));
    }

    @Override
    public void decode(DecodeRequest request, StreamObserver<DecodeResponse> out) {
        respond(out, () -> {
            rpcs.decode(request, EcRpcs.cancelled(out));
            return DecodeResponse.getDefaultInstance();
        });
    }

    @Override
    public void encode(EncodeRequest request, StreamObserver<EncodeResponse> out) {
        respond(out, () -> {
            if (!ShardRatio.isValid(request.getDataShards(), request.getParityShards())) {
                throw Status.INVALID_ARGUMENT
                        .withDescription("invalid shard ratio: " + request.getDataShards() + " data and "
                                + request.getParityShards() + " parity shards")
                        .asException();
            }
            rpcs.encode(
                    request.getVolumeId(),
                    request.getCollection(),
                    new ShardRatio(request.getDataShards(), request.getParityShards()),
                    EcRpcs.cancelled(out));
            return EncodeResponse.getDefaultInstance();
        });
    }
}
