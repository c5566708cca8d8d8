package dev.kelpfs.volume.copy;

import static dev.kelpfs.volume.grpc.CallResponses.respond;
import static dev.kelpfs.volume.grpc.CallResponses.volumeNotFound;

import dev.kelpfs.core.NeedleKey;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.VolumeDigest;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.rpc.StreamingResponse;
import dev.kelpfs.storage.Store;
import dev.kelpfs.storage.needle.CorruptRecordException;
import dev.kelpfs.storage.needle.RawRecord;
import dev.kelpfs.storage.throttle.ByteRateLimiter;
import dev.kelpfs.storage.throttle.Sleeper;
import dev.kelpfs.storage.throttle.WorkCancelledException;
import dev.kelpfs.storage.volume.AppendResult;
import dev.kelpfs.storage.volume.DataHashScan;
import dev.kelpfs.storage.volume.DeleteResult;
import dev.kelpfs.storage.volume.ReadOnlyCause;
import dev.kelpfs.storage.volume.Volume;
import dev.kelpfs.storage.volume.VolumeRecords.IndexState;
import dev.kelpfs.storage.volume.VolumeStats;
import dev.kelpfs.volume.grpc.CallResponses;
import dev.kelpfs.volume.grpc.LongTaskThreads;
import dev.kelpfs.wire.kelp.ChecksumsRequest;
import dev.kelpfs.wire.kelp.ChecksumsResponse;
import dev.kelpfs.wire.kelp.CorruptionRequest;
import dev.kelpfs.wire.kelp.CorruptionResponse;
import dev.kelpfs.wire.kelp.DrainRequest;
import dev.kelpfs.wire.kelp.DrainResponse;
import dev.kelpfs.wire.kelp.FreezeRequest;
import dev.kelpfs.wire.kelp.FreezeResponse;
import dev.kelpfs.wire.kelp.RecordChange;
import dev.kelpfs.wire.kelp.RecordChangeResult;
import dev.kelpfs.wire.kelp.VolumeDigestMessage;
import dev.kelpfs.wire.kelp.VolumeDigestsRequest;
import dev.kelpfs.wire.kelp.VolumeDigestsResponse;
import dev.kelpfs.wire.kelp.VolumesGrpc;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Supports comparing and reconciling replicas. Provides content digests, which are available without reading the disk,
 * and conditional changes to individual records. Thread-safe.
 *
 * <p>Source: docs/protocol/volume-server.md, Copying volumes.
 */
public final class ReplicaService extends VolumesGrpc.VolumesImplBase {
    private static final Path SOURCE_NAME = Path.of("record");

    private static final int MAX_CONCURRENT = 16;
    private static final int FILES_PER_MESSAGE = 10_000;

    private final Store store;
    private final Supplier<CorruptionResponse> corruptRecords;
    private final Runnable slotsChanged;
    private final Freezes freezes;
    private final Ticker ticker;
    private final long bytesPerSecond;
    private final LongTaskThreads threads = new LongTaskThreads("checksum comparisons are", MAX_CONCURRENT);

    /** Acquires, renews and releases the freezes of moves; may block. */
    @FunctionalInterface
    public interface Freezes {
        void apply(FreezeRequest request) throws StatusException;
    }

    /**
     * Creates the service.
     *
     * @param corruptRecords lists the records that could not be repaired; may block
     * @param slotsChanged reports the free slots to the master
     * @param bytesPerSecond the rate limit for reading checksums; 0 for none
     */
    public ReplicaService(
            Store store,
            Supplier<CorruptionResponse> corruptRecords,
            Runnable slotsChanged,
            Freezes freezes,
            Ticker ticker,
            long bytesPerSecond) {
        this.slotsChanged = slotsChanged;
        this.freezes = freezes;
        this.store = store;
        this.corruptRecords = corruptRecords;
        this.ticker = ticker;
        this.bytesPerSecond = bytesPerSecond;
    }

    @Override
    public void digests(VolumeDigestsRequest request, StreamObserver<VolumeDigestsResponse> out) {
        respond(out, () -> {
            List<Volume> volumes = request.getVolumeIdsCount() == 0
                    ? store.volumes()
                    : request.getVolumeIdsList().stream()
                            .map(VolumeId::new)
                            .map(store::volume)
                            .flatMap(Optional::stream)
                            .toList();
            VolumeDigestsResponse.Builder response = VolumeDigestsResponse.newBuilder();
            if (request.getRequireDataHash()) {
                threads.run("kelp-data-hash", () -> {
                    for (Volume volume : volumes) complete(volume);
                    return volumes;
                });
            }
            for (Volume volume : volumes) {
                // Omit a volume whose data file has disappeared, so that it can be re-replicated.
                if (!volume.readOnly().has(ReadOnlyCause.VANISHED))
                    response.addVolumes(message(volume, request.getVolumeIdsCount() > 0));
            }
            return response.build();
        });
    }

    @Override
    public void corruption(CorruptionRequest request, StreamObserver<CorruptionResponse> out) {
        respond(out, corruptRecords::get);
    }

    @Override
    public void drain(DrainRequest request, StreamObserver<DrainResponse> out) {
        respond(out, () -> {
            store.setDraining(request.getDraining());
            slotsChanged.run();
            return DrainResponse.getDefaultInstance();
        });
    }

    @Override
    public void freeze(FreezeRequest request, StreamObserver<FreezeResponse> out) {
        respond(out, () -> {
            freezes.apply(request);
            return FreezeResponse.getDefaultInstance();
        });
    }

    private void complete(Volume volume) throws IOException {
        for (int attempt = 0; attempt < 3; attempt++) {
            if (DataHashScan.complete(volume, rate(() -> {}))) return;
        }
    }

    private ByteRateLimiter rate(ByteRateLimiter.Checkpoint checkpoint) {
        return new ByteRateLimiter(bytesPerSecond, ticker, Sleeper.sleeping(), checkpoint);
    }

    @Override
    public void checksums(ChecksumsRequest request, StreamObserver<ChecksumsResponse> out) {
        StreamingResponse<ChecksumsResponse> response = new StreamingResponse<>(out);
        try {
            Volume volume = store.volume(new VolumeId(request.getVolumeId()))
                    .orElseThrow(() -> volumeNotFound("no volume with id " + request.getVolumeId()));
            threads.start(
                    "kelp-checksums",
                    () -> CallResponses.complete(out, () -> {
                        ChecksumsResponse.Builder files = ChecksumsResponse.newBuilder();
                        DataHashScan.visit(
                                volume,
                                request.getGroupsList()::contains,
                                rate(() -> {
                                    if (response.isCancelled()) throw new WorkCancelledException();
                                }),
                                (keyBits, entry, checksum) -> {
                                    files.addKeys(keyBits).addEntries(entry).addChecksums(checksum);
                                    if (files.getKeysCount() < FILES_PER_MESSAGE) return;
                                    response.send(files.build());
                                    files.clear();
                                });
                        response.send(files.build());
                        return volume;
                    }));
        } catch (StatusException e) {
            out.onError(e);
        }
    }

    @Override
    public void changeRecord(RecordChange request, StreamObserver<RecordChangeResult> out) {
        respond(out, () -> {
            Volume volume = store.volume(new VolumeId(request.getVolumeId()))
                    .orElseThrow(() -> volumeNotFound("no volume with id " + request.getVolumeId()));
            if (request.getKey() == 0) throw failed("key must not be 0");
            NeedleKey key = new NeedleKey(request.getKey());
            IndexState expected = new IndexState(request.getExpectedRevision(), request.getExpectedEntry());
            boolean changed = request.getRecord().isEmpty()
                    ? delete(volume, key, expected)
                    : store(volume, key, expected, request);
            return RecordChangeResult.newBuilder().setChanged(changed).build();
        });
    }

    private static boolean store(Volume volume, NeedleKey key, IndexState expected, RecordChange request)
            throws IOException, StatusException {
        RawRecord record;
        try {
            record = RawRecord.of(
                    request.getRecord().asReadOnlyByteBuffer(),
                    volume.version(),
                    request.getBodyBytes(),
                    SOURCE_NAME,
                    0);
        } catch (CorruptRecordException e) {
            throw failed("not a valid record of " + request.getBodyBytes() + " bytes: " + e.getMessage());
        }
        Optional<AppendResult> result = volume.records().store(key, expected, record);
        if (result.isEmpty()
                || result.get() instanceof AppendResult.Stored
                || result.get() instanceof AppendResult.Unchanged) {
            return result.isPresent();
        }
        throw failed("failed to store the record in " + volume + ": " + result.get());
    }

    private static boolean delete(Volume volume, NeedleKey key, IndexState expected)
            throws IOException, StatusException {
        Optional<DeleteResult> result = volume.records().delete(key, expected);
        if (result.isEmpty()
                || result.get() instanceof DeleteResult.Deleted
                || result.get() instanceof DeleteResult.NotFound) {
            return result.isPresent();
        }
        throw failed("failed to delete the record from " + volume + ": " + result.get());
    }

    private static StatusException failed(String reason) {
        return Status.FAILED_PRECONDITION.withDescription(reason).asException();
    }

    private static VolumeDigestMessage message(Volume volume, boolean withGroups) {
        VolumeDigest digest = volume.digest();
        VolumeStats stats = volume.stats();
        VolumeDigestMessage.Builder message = VolumeDigestMessage.newBuilder()
                .setVolumeId(volume.id().bits())
                .setFiles(digest.files())
                .setHash(digest.hash())
                .setRevision(stats.revision())
                .setModifiedEpochSeconds(stats.modifiedEpochSeconds());
        digest.dataHash().ifPresent(message::setDataHash);
        if (withGroups && digest.dataHash().isPresent())
            volume.groupDataHashes().forEach(message::addGroupDataHashes);
        return message.build();
    }
}
