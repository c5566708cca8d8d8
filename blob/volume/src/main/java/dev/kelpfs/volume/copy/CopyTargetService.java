package dev.kelpfs.volume.copy;

import static dev.kelpfs.volume.grpc.CallResponses.complete;
import static dev.kelpfs.volume.grpc.CallResponses.failed;
import static dev.kelpfs.volume.grpc.CallResponses.volumeNotFound;

import dev.kelpfs.core.DiskType;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.rpc.StreamingResponse;
import dev.kelpfs.storage.Store;
import dev.kelpfs.storage.volume.Volume;
import dev.kelpfs.volume.grpc.LongTaskThreads;
import dev.kelpfs.volume.location.ReplicaLocator;
import dev.kelpfs.volume.tier.TieredVolumes;
import dev.kelpfs.wire.volume.ReceiveFileRequest;
import dev.kelpfs.wire.volume.ReceiveFileResponse;
import dev.kelpfs.wire.volume.VolumeCopyRequest;
import dev.kelpfs.wire.volume.VolumeCopyResponse;
import dev.kelpfs.wire.volume.VolumeServerGrpc;
import dev.kelpfs.wire.volume.VolumeTailReceiverRequest;
import dev.kelpfs.wire.volume.VolumeTailReceiverResponse;
import io.grpc.StatusException;
import io.grpc.stub.StreamObserver;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The target side of a copy: gRPC calls that make this server fetch volumes and changes from another server.
 * Thread-safe.
 */
public final class CopyTargetService extends VolumeServerGrpc.VolumeServerImplBase {
    private static final Logger LOG = LoggerFactory.getLogger(CopyTargetService.class);
    private static final int MAX_CONCURRENT = 16;
    /**
     * Number of bytes between progress messages. SeaweedFS sends one every 128 MiB, which is too coarse for a slow
     * copy.
     */
    private static final long PROGRESS_INTERVAL_BYTES = 8L << 20;

    private final Store store;
    private final StagedVolumes staged;
    private final Disk disk;
    private final VolumeCopier copier;
    private final TailReceiver tailReceiver;
    private final Runnable volumesChanged;
    private final ReplicaLocator locations;
    private final BiConsumer<VolumeId, List<Long>> received;
    private final long bytesPerSecond;
    private final LongTaskThreads threads = new LongTaskThreads("incoming copies are", MAX_CONCURRENT);

    /**
     * Creates the service.
     *
     * @param volumesChanged reports changed volumes to the master
     * @param received called for each mounted copy with the keys of the records that were corrupt in its source
     * @param bytesPerSecond the default rate limit for requests that do not specify one; 0 for none
     */
    public static CopyTargetService of(
            Store store,
            TieredVolumes tiered,
            StagedVolumes staged,
            Disk disk,
            RpcChannels channels,
            Ticker ticker,
            Runnable volumesChanged,
            ReplicaLocator locations,
            BiConsumer<VolumeId, List<Long>> received,
            long bytesPerSecond) {
        VolumeCopier copier = new VolumeCopier(store, channels, disk, Optional.of(tiered), ticker);
        return new CopyTargetService(
                store,
                staged,
                disk,
                copier,
                new TailReceiver(channels),
                volumesChanged,
                locations,
                received,
                bytesPerSecond);
    }

    private CopyTargetService(
            Store store,
            StagedVolumes staged,
            Disk disk,
            VolumeCopier copier,
            TailReceiver tailReceiver,
            Runnable volumesChanged,
            ReplicaLocator locations,
            BiConsumer<VolumeId, List<Long>> received,
            long bytesPerSecond) {
        this.store = store;
        this.staged = staged;
        this.disk = disk;
        this.tailReceiver = tailReceiver;
        this.copier = copier;
        this.volumesChanged = volumesChanged;
        this.locations = locations;
        this.received = received;
        this.bytesPerSecond = bytesPerSecond;
    }

    @Override
    public void volumeCopy(VolumeCopyRequest request, StreamObserver<VolumeCopyResponse> out) {
        StreamingResponse<VolumeCopyResponse> response = new StreamingResponse<>(out);
        VolumeId id = new VolumeId(request.getVolumeId());
        try {
            VolumeCopier.CopyParameters parameters = copyParameters(request);
            threads.start(
                    "kelp-copy-in-" + id,
                    () -> complete(out, () -> {
                        try {
                            List<Long> corruptKeys = new ArrayList<>();
                            Volume copy = copier.copy(
                                    parameters, new Reporter(response), response::isCancelled, corruptKeys::addAll);
                            LOG.info("copied {} from {}", copy, parameters.source());
                            // Read the time first: a repair appends records, and the catch-up must not start after
                            // them.
                            long lastAppend = copy.records().lastAppendEpochNanos();
                            received.accept(id, corruptKeys);
                            response.send(VolumeCopyResponse.newBuilder()
                                    .setLastAppendAtNs(lastAppend)
                                    .build());
                            return copy;
                        } finally {
                            locations.invalidate(id);
                            volumesChanged.run();
                        }
                    }));
        } catch (StatusException e) {
            out.onError(e);
        }
    }

    @Override
    public void volumeTailReceiver(VolumeTailReceiverRequest request, StreamObserver<VolumeTailReceiverResponse> out) {
        StreamingResponse<VolumeTailReceiverResponse> response = new StreamingResponse<>(out);
        VolumeId id = new VolumeId(request.getVolumeId());
        try {
            ServerAddress source = address(request.getSourceVolumeServer());
            threads.start(
                    "kelp-follow-" + id,
                    () -> complete(out, () -> {
                        Volume volume =
                                store.volume(id).orElseThrow(() -> volumeNotFound("receiver not found volume " + id));
                        long changes = tailReceiver.follow(
                                volume,
                                source,
                                request.getSinceNs(),
                                request.getIdleTimeoutSeconds(),
                                response::isCancelled);
                        LOG.debug("{} applied {} changes from {}", volume, changes, source);
                        response.send(VolumeTailReceiverResponse.getDefaultInstance());
                        return volume;
                    }));
        } catch (StatusException e) {
            out.onError(e);
        }
    }

    @Override
    public StreamObserver<ReceiveFileRequest> receiveFile(StreamObserver<ReceiveFileResponse> out) {
        return new FileReceiver(store, staged, disk, out);
    }

    private static ServerAddress address(String text) throws StatusException {
        try {
            return ServerAddress.parse(text);
        } catch (IllegalArgumentException e) {
            throw failed(String.valueOf(e.getMessage()));
        }
    }

    private VolumeCopier.CopyParameters copyParameters(VolumeCopyRequest request) throws StatusException {
        try {
            Optional<DiskType> type = Optional.of(request.getDiskType())
                    .filter(text -> !text.isEmpty())
                    .map(DiskType::new);
            long limit = request.getIoBytePerSecond() > 0 ? request.getIoBytePerSecond() : bytesPerSecond;
            return new VolumeCopier.CopyParameters(
                    new VolumeId(request.getVolumeId()), address(request.getSourceDataNode()), type, limit);
        } catch (IllegalArgumentException e) {
            throw failed(String.valueOf(e.getMessage()));
        }
    }

    /** Sends progress messages to the caller. Confined to the copying thread. */
    private static final class Reporter implements LongConsumer {
        private final StreamingResponse<VolumeCopyResponse> response;
        private long reportedBytes;

        Reporter(StreamingResponse<VolumeCopyResponse> response) {
            this.response = response;
        }

        @Override
        public void accept(long bytes) {
            if (bytes - reportedBytes < PROGRESS_INTERVAL_BYTES) return;
            reportedBytes = bytes;
            response.offer(
                    VolumeCopyResponse.newBuilder().setProcessedBytes(bytes).build());
        }
    }
}
