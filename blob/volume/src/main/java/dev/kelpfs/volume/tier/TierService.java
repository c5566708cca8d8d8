package dev.kelpfs.volume.tier;

import static dev.kelpfs.volume.grpc.CallResponses.complete;
import static dev.kelpfs.volume.grpc.CallResponses.failed;
import static dev.kelpfs.volume.grpc.CallResponses.volumeNotFound;

import dev.kelpfs.core.VolumeId;
import dev.kelpfs.core.config.TierBackend;
import dev.kelpfs.rpc.StreamingResponse;
import dev.kelpfs.storage.Store;
import dev.kelpfs.storage.StoreEnvironment;
import dev.kelpfs.storage.TierConversion;
import dev.kelpfs.storage.files.TierObject;
import dev.kelpfs.storage.volume.Volume;
import dev.kelpfs.volume.grpc.LongTaskThreads;
import dev.kelpfs.wire.volume.VolumeServerGrpc;
import dev.kelpfs.wire.volume.VolumeTierMoveDatFromRemoteRequest;
import dev.kelpfs.wire.volume.VolumeTierMoveDatFromRemoteResponse;
import dev.kelpfs.wire.volume.VolumeTierMoveDatToRemoteRequest;
import dev.kelpfs.wire.volume.VolumeTierMoveDatToRemoteResponse;
import io.grpc.StatusException;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The gRPC calls that upload a replica's data file to a remote tier and download it again. Both are idempotent.
 * Thread-safe.
 *
 * <p>Source: docs/protocol/disk-format.md, Tiered volumes.
 */
public final class TierService extends VolumeServerGrpc.VolumeServerImplBase {
    private static final Logger LOG = LoggerFactory.getLogger(TierService.class);
    private static final int MAX_CONCURRENT = 4;
    private static final float PERCENT = 100;

    private final Store store;
    private final StoreEnvironment environment;
    private final TieredVolumes tiered;
    private final Runnable volumesChanged;
    private final LongTaskThreads threads = new LongTaskThreads("tier transfers are", MAX_CONCURRENT);
    private final Set<VolumeId> converting = ConcurrentHashMap.newKeySet();

    public TierService(Store store, StoreEnvironment environment, TieredVolumes tiered, Runnable volumesChanged) {
        this.store = store;
        this.environment = environment;
        this.tiered = tiered;
        this.volumesChanged = volumesChanged;
    }

    @Override
    public void volumeTierMoveDatToRemote(
            VolumeTierMoveDatToRemoteRequest request, StreamObserver<VolumeTierMoveDatToRemoteResponse> out) {
        StreamingResponse<VolumeTierMoveDatToRemoteResponse> response = new StreamingResponse<>(out);
        convert(request.getVolumeId(), request.getCollection(), out, volume -> {
            TierClient client = tiered.client();
            TierBackend backend = client.backends
                    .refresh(TierBackend.fullName(request.getDestinationBackendName()))
                    .definition();
            Optional<TierObject> existing = volume.tierObject();
            if (existing.isPresent()) {
                if (!existing.get().backend().equals(backend.name()))
                    throw failed("volume " + volume.id() + " is already stored as " + existing.get());
                client.check(existing.get());
            }
            new TierConversion(
                            store,
                            environment,
                            volume,
                            response::isCancelled,
                            bytes -> response.offer(VolumeTierMoveDatToRemoteResponse.newBuilder()
                                    .setProcessed(bytes)
                                    .setProcessedPercentage(percent(bytes, volume))
                                    .build()))
                    .upload(
                            backend.type(),
                            backend.id(),
                            request.getKeepLocalDatFile(),
                            (object, dat) -> client.put(object, dat, response::isCancelled));
            LOG.info("uploaded {} to {}", volume, backend);
        });
    }

    @Override
    public void volumeTierMoveDatFromRemote(
            VolumeTierMoveDatFromRemoteRequest request, StreamObserver<VolumeTierMoveDatFromRemoteResponse> out) {
        StreamingResponse<VolumeTierMoveDatFromRemoteResponse> response = new StreamingResponse<>(out);
        convert(request.getVolumeId(), request.getCollection(), out, volume -> {
            new TierConversion(
                            store,
                            environment,
                            volume,
                            response::isCancelled,
                            bytes -> response.offer(VolumeTierMoveDatFromRemoteResponse.newBuilder()
                                    .setProcessed(bytes)
                                    .setProcessedPercentage(percent(bytes, volume))
                                    .build()))
                    .download();
            LOG.info("downloaded {}", volume);
            if (!request.getKeepRemoteDatFile()) tiered.release(volume);
        });
    }

    private static float percent(long bytes, Volume volume) {
        return PERCENT * bytes / volume.stats().datBytes();
    }

    @FunctionalInterface
    private interface Conversion {
        void run(Volume volume) throws IOException, StatusException;
    }

    private void convert(int volumeId, String collection, StreamObserver<?> out, Conversion conversion) {
        VolumeId id = new VolumeId(volumeId);
        try {
            threads.start(
                    "kelp-tier-transfer-" + id,
                    () -> complete(out, () -> {
                        if (!converting.add(id))
                            throw failed("volume " + id + " is already being uploaded or downloaded");
                        try {
                            conversion.run(store.volume(id)
                                    .filter(volume -> volume.collection().text().equals(collection))
                                    .orElseThrow(() -> volumeNotFound(
                                            "volume " + id + " not found in collection \"" + collection + "\"")));
                            return id;
                        } finally {
                            converting.remove(id);
                            volumesChanged.run();
                        }
                    }));
        } catch (StatusException e) {
            out.onError(e);
        }
    }
}
