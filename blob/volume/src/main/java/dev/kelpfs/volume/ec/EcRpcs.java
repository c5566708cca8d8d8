package dev.kelpfs.volume.ec;

import static dev.kelpfs.volume.grpc.CallResponses.complete;
import static dev.kelpfs.volume.grpc.CallResponses.failed;
import static dev.kelpfs.volume.grpc.CallResponses.respond;
import static dev.kelpfs.volume.grpc.CallResponses.volumeNotFound;

import com.google.protobuf.UnsafeByteOperations;
import dev.kelpfs.core.CollectionName;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.ShardRatio;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.rpc.ErrorCode;
import dev.kelpfs.storage.Store;
import dev.kelpfs.storage.ec.EcFileKind;
import dev.kelpfs.storage.ec.EcFileSource;
import dev.kelpfs.storage.ec.EcStore;
import dev.kelpfs.storage.ec.EcVolume;
import dev.kelpfs.storage.ec.ShardBits;
import dev.kelpfs.storage.files.VolumeName;
import dev.kelpfs.storage.index.IndexEntry;
import dev.kelpfs.storage.volume.Volume;
import dev.kelpfs.volume.copy.FileFetcher;
import dev.kelpfs.volume.copy.StagedVolumes;
import dev.kelpfs.volume.grpc.LongTaskThreads;
import dev.kelpfs.wire.kelp.DecodeRequest;
import dev.kelpfs.wire.volume.EcShardInfo;
import dev.kelpfs.wire.volume.ScrubEcVolumeRequest;
import dev.kelpfs.wire.volume.ScrubEcVolumeResponse;
import dev.kelpfs.wire.volume.VolumeEcBlobDeleteRequest;
import dev.kelpfs.wire.volume.VolumeEcBlobDeleteResponse;
import dev.kelpfs.wire.volume.VolumeEcShardReadRequest;
import dev.kelpfs.wire.volume.VolumeEcShardReadResponse;
import dev.kelpfs.wire.volume.VolumeEcShardsCopyRequest;
import dev.kelpfs.wire.volume.VolumeEcShardsCopyResponse;
import dev.kelpfs.wire.volume.VolumeEcShardsDeleteRequest;
import dev.kelpfs.wire.volume.VolumeEcShardsDeleteResponse;
import dev.kelpfs.wire.volume.VolumeEcShardsGenerateRequest;
import dev.kelpfs.wire.volume.VolumeEcShardsGenerateResponse;
import dev.kelpfs.wire.volume.VolumeEcShardsInfoRequest;
import dev.kelpfs.wire.volume.VolumeEcShardsInfoResponse;
import dev.kelpfs.wire.volume.VolumeEcShardsMountRequest;
import dev.kelpfs.wire.volume.VolumeEcShardsMountResponse;
import dev.kelpfs.wire.volume.VolumeEcShardsRebuildRequest;
import dev.kelpfs.wire.volume.VolumeEcShardsRebuildResponse;
import dev.kelpfs.wire.volume.VolumeEcShardsToVolumeRequest;
import dev.kelpfs.wire.volume.VolumeEcShardsToVolumeResponse;
import dev.kelpfs.wire.volume.VolumeEcShardsUnmountRequest;
import dev.kelpfs.wire.volume.VolumeEcShardsUnmountResponse;
import dev.kelpfs.wire.volume.VolumeServerGrpc;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handlers for the EC shard RPCs. Each call that reads or writes whole shards runs on a platform thread and is
 * cancelled when the client disconnects. Thread-safe.
 *
 * <p>Source: docs/protocol/erasure-coding.md, Shard RPCs.
 */
public final class EcRpcs extends VolumeServerGrpc.VolumeServerImplBase {
    private static final Logger LOG = LoggerFactory.getLogger(EcRpcs.class);
    private static final int MAX_CONCURRENT = 8;
    private static final int PIECE_BYTES = 2 << 20;

    private final Store store;
    private final StagedVolumes staged;
    private final EcStore shards;
    private final ErasureCodedVolumes erasureCoded;
    private final ShardScrubs scrubs;
    private final Runnable volumesChanged;
    private final FileFetcher files;
    private final long bytesPerSecond;
    private final LongTaskThreads threads = new LongTaskThreads("shard operations are", MAX_CONCURRENT);

    /**
     * Creates the service.
     *
     * @param scrubbed called after each scrub of a volume with the keys of the records that failed verification
     * @param bytesPerSecond the default rate limit for shard copies that do not specify one; 0 for none
     */
    public EcRpcs(
            Store store,
            StagedVolumes staged,
            ErasureCodedVolumes erasureCoded,
            Runnable volumesChanged,
            FileFetcher files,
            BiConsumer<VolumeId, List<Long>> scrubbed,
            long bytesPerSecond) {
        this.store = store;
        this.staged = staged;
        this.shards = store.shards();
        this.erasureCoded = erasureCoded;
        this.scrubs = new ShardScrubs(erasureCoded, scrubbed);
        this.volumesChanged = volumesChanged;
        this.files = files;
        this.bytesPerSecond = bytesPerSecond;
    }

    @Override
    public void volumeEcShardsGenerate(
            VolumeEcShardsGenerateRequest request, StreamObserver<VolumeEcShardsGenerateResponse> out) {
        BooleanSupplier cancelled = cancelled(out);
        respond(out, () -> {
            encode(request.getVolumeId(), request.getCollection(), ShardRatio.DEFAULT, cancelled);
            return VolumeEcShardsGenerateResponse.getDefaultInstance();
        });
    }

    /**
     * Generates all shards of a regular volume.
     *
     * @throws StatusException if the volume is not on this server or too many operations are running
     */
    void encode(int id, String collection, ShardRatio ratio, BooleanSupplier cancelled)
            throws StatusException, IOException {
        Volume volume = regularVolume(id, collection);
        threads.run("kelp-encode-" + volume.id(), () -> {
            shards.encode(volume, ratio, cancelled);
            return volume;
        });
        volumesChanged.run();
    }

    /** Creates a regular replica with the live files of a volume that has shards on this server. */
    void decode(DecodeRequest request, BooleanSupplier cancelled) throws StatusException, IOException {
        EcVolume volume = erasureCoded(request.getVolumeId());
        long run = volume.parameters().encodeEpochNanos();
        if (run != request.getEncodeEpochNanos() || volume.isSuperseded()) {
            throw failed("the local shards of volume " + volume.id() + " are stale or from another encoder run than "
                    + request.getEncodeEpochNanos());
        }
        boolean isDecoded = threads.run("kelp-decode-" + volume.id(), () -> {
            if (volume.live().files() == 0 && !request.getKeepEmpty()) return false;
            erasureCoded.decode(volume, request, cancelled);
            return true;
        });
        if (!isDecoded) throw noLiveFiles(volume);
        erasureCoded.changed(volume.id());
        volumesChanged.run();
    }

    /** Records deletions that another server has sent. */
    void delete(VolumeId id, List<Long> keys) throws IOException {
        Optional<EcVolume> volume = shards.volume(id);
        LongStream.Builder known = LongStream.builder();
        for (long key : keys) {
            if (key != 0 && (volume.isEmpty() || volume.get().find(key) != IndexEntry.ABSENT)) known.add(key);
        }
        erasureCoded.deleteLocally(id, known.build().toArray());
    }

    private static StatusException noLiveFiles(EcVolume volume) {
        return ErrorCode.VOLUME_EMPTY.asException(
                Status.FAILED_PRECONDITION.withDescription("volume " + volume.id() + " has no live entries"));
    }

    @Override
    public void volumeEcShardsRebuild(
            VolumeEcShardsRebuildRequest request, StreamObserver<VolumeEcShardsRebuildResponse> out) {
        BooleanSupplier cancelled = cancelled(out);
        respond(out, () -> {
            VolumeName name = name(request.getVolumeId(), request.getCollection());
            int rebuilt = threads.run(
                    "kelp-rebuild-" + name.id(),
                    () -> shards.rebuild(name, request.getUnsafeIgnoreSidecar(), cancelled));
            VolumeEcShardsRebuildResponse.Builder response = VolumeEcShardsRebuildResponse.newBuilder();
            for (int number : ShardBits.numbers(rebuilt)) response.addRebuiltShardIds(number);
            return response.build();
        });
    }

    @Override
    public void volumeEcShardsCopy(VolumeEcShardsCopyRequest request, StreamObserver<VolumeEcShardsCopyResponse> out) {
        BooleanSupplier cancelled = cancelled(out);
        respond(out, () -> {
            VolumeName name = name(request.getVolumeId(), request.getCollection());
            if (request.getDiskId() >= shards.disks())
                throw failed(copyFailure(name, "invalid disk_id " + request.getDiskId()));
            ServerAddress server = ServerAddress.parse(request.getSourceDataNode());
            long limit = request.getIoBytePerSecond() > 0 ? request.getIoBytePerSecond() : bytesPerSecond;
            EcFileSource source = RemoteShardFiles.from(server, name, files, limit, cancelled);
            OptionalInt disk = request.getDiskId() == 0 ? OptionalInt.empty() : OptionalInt.of(request.getDiskId());
            try {
                threads.run("kelp-copy-shards-" + name.id(), () -> {
                    shards.receive(
                            name,
                            ShardBits.of(request.getShardIdsList()),
                            kinds(request),
                            disk,
                            store.volume(name.id()),
                            source);
                    return name;
                });
            } catch (IOException e) {
                throw failed(copyFailure(name, String.valueOf(e.getMessage())));
            }
            return VolumeEcShardsCopyResponse.getDefaultInstance();
        });
    }

    private static String copyFailure(VolumeName name, String reason) {
        return "VolumeEcShardsCopy volume " + name.id() + ": " + reason;
    }

    private static Set<EcFileKind> kinds(VolumeEcShardsCopyRequest request) {
        Set<EcFileKind> kinds = EnumSet.noneOf(EcFileKind.class);
        if (request.getCopyEcxFile()) kinds.add(EcFileKind.INDEX);
        if (request.getCopyEcjFile()) kinds.add(EcFileKind.JOURNAL);
        if (request.getCopyVifFile()) kinds.add(EcFileKind.INFO);
        if (request.getCopyEcsumFile()) kinds.add(EcFileKind.CHECKSUMS);
        return kinds;
    }

    @Override
    public void volumeEcShardsDelete(
            VolumeEcShardsDeleteRequest request, StreamObserver<VolumeEcShardsDeleteResponse> out) {
        respond(out, () -> {
            VolumeName name = name(request.getVolumeId(), request.getCollection());
            Optional<EcVolume> mounted = shards.volume(name.id());
            long run = mounted.map(volume -> volume.parameters().encodeEpochNanos())
                    .orElse(0L);
            boolean newer = request.getEncodeTsNs() != 0 && (run == 0 || run >= request.getEncodeTsNs());
            try {
                if (!request.getFullTeardown()) shards.remove(name, ShardBits.of(request.getShardIdsList()));
                else if (!newer) shards.remove(name, -1);
            } finally {
                if (shards.volume(name.id()).isEmpty()) erasureCoded.changed(name.id());
                volumesChanged.run();
            }
            return VolumeEcShardsDeleteResponse.newBuilder()
                    .setFullTeardownDone(request.getFullTeardown())
                    .build();
        });
    }

    @Override
    public void volumeEcShardsMount(
            VolumeEcShardsMountRequest request, StreamObserver<VolumeEcShardsMountResponse> out) {
        BooleanSupplier cancelled = cancelled(out);
        respond(out, () -> {
            if (request.getRecoverMissingIndex()) mountWithoutIndex(request.getVolumeId(), cancelled);
            if (request.getVolumeId() == 0) return VolumeEcShardsMountResponse.getDefaultInstance();
            VolumeName name = name(request.getVolumeId(), request.getCollection());
            int requested = ShardBits.of(request.getShardIdsList());
            int mounted = requested == 0 ? 0 : shards.mount(name, requested);
            erasureCoded.changed(name.id());
            volumesChanged.run();
            if (mounted != requested) {
                String missing = Arrays.toString(ShardBits.numbers(requested & ~mounted));
                throw failed("shards " + missing + " of volume " + name.id() + " not found on this server");
            }
            return VolumeEcShardsMountResponse.getDefaultInstance();
        });
    }

    /**
     * Mounts shards whose index is missing, fetching the index from another server.
     *
     * @param id the volume id, or 0 for all volumes, in which case failures are only logged
     */
    private void mountWithoutIndex(int id, BooleanSupplier cancelled) throws IOException {
        for (VolumeName name : shards.withoutIndex()) {
            if (id != 0 && id != name.id().bits()) continue;
            try {
                erasureCoded.fetchIndex(name, cancelled);
                shards.mount(name, -1);
                erasureCoded.changed(name.id());
                volumesChanged.run();
            } catch (IOException e) {
                if (id != 0) throw e;
                LOG.warn("Not serving shards of volume {}: {}", name, e.getMessage());
            }
        }
    }

    @Override
    public void volumeEcShardsUnmount(
            VolumeEcShardsUnmountRequest request, StreamObserver<VolumeEcShardsUnmountResponse> out) {
        respond(out, () -> {
            VolumeId id = new VolumeId(request.getVolumeId());
            long run = shards.volume(id)
                    .map(volume -> volume.parameters().encodeEpochNanos())
                    .orElse(0L);
            boolean applies = request.getEncodeTsNs() == 0 || (run != 0 && run < request.getEncodeTsNs());
            if (applies) shards.unmount(id, ShardBits.of(request.getShardIdsList()));
            if (shards.volume(id).isEmpty()) erasureCoded.changed(id);
            volumesChanged.run();
            return VolumeEcShardsUnmountResponse.getDefaultInstance();
        });
    }

    @Override
    public void volumeEcShardRead(VolumeEcShardReadRequest request, StreamObserver<VolumeEcShardReadResponse> out) {
        ServerCallStreamObserver<VolumeEcShardReadResponse> call =
                (ServerCallStreamObserver<VolumeEcShardReadResponse>) out;
        complete(out, () -> {
            EcVolume volume = erasureCoded(request.getVolumeId());
            long run = volume.parameters().encodeEpochNanos();
            if (request.getEncodeTsNs() != 0 && request.getEncodeTsNs() != run) {
                throw failed("the local shards of volume " + volume.id() + " are from encoder run " + run + ", but run "
                        + request.getEncodeTsNs() + " was requested");
            }
            if (request.getFileKey() != 0 && volume.isDeleted(request.getFileKey())) {
                call.onNext(VolumeEcShardReadResponse.newBuilder()
                        .setIsDeleted(true)
                        .build());
                return volume;
            }
            if (!ShardBits.has(volume.shardBits(), request.getShardId() & 31)) {
                throw failed(
                        "shard " + request.getShardId() + " of volume " + volume.id() + " not found on this server");
            }
            long end = Math.min(
                    request.getOffset() + request.getSize(), volume.layout().shardBytes());
            for (long at = request.getOffset(); at < end; at += PIECE_BYTES) {
                ByteBuffer piece = ByteBuffer.allocate((int) Math.min(PIECE_BYTES, end - at));
                if (!volume.readShard(request.getShardId(), at, piece)) throw failed("the shard was unmounted");
                call.onNext(VolumeEcShardReadResponse.newBuilder()
                        .setData(UnsafeByteOperations.unsafeWrap(piece.flip()))
                        .setEncodeTsNs(run)
                        .build());
            }
            return volume;
        });
    }

    @Override
    public void volumeEcBlobDelete(VolumeEcBlobDeleteRequest request, StreamObserver<VolumeEcBlobDeleteResponse> out) {
        respond(out, () -> {
            Optional<EcVolume> volume = shards.volume(new VolumeId(request.getVolumeId()));
            if (volume.isPresent() && volume.get().find(request.getFileKey()) == 0) {
                throw failed("needle not found: " + Long.toHexString(request.getFileKey()));
            }
            erasureCoded.deleteLocally(new VolumeId(request.getVolumeId()), request.getFileKey());
            return VolumeEcBlobDeleteResponse.getDefaultInstance();
        });
    }

    @Override
    public void volumeEcShardsToVolume(
            VolumeEcShardsToVolumeRequest request, StreamObserver<VolumeEcShardsToVolumeResponse> out) {
        BooleanSupplier cancelled = cancelled(out);
        respond(out, () -> {
            if (request.getFromStaged()) {
                staged.serve(new VolumeId(request.getVolumeId()));
                volumesChanged.run();
                return VolumeEcShardsToVolumeResponse.getDefaultInstance();
            }
            EcVolume volume = erasureCoded(request.getVolumeId());
            if (!volume.name().collection().text().equals(request.getCollection())) {
                throw failed("volume " + volume.id() + " belongs to collection \""
                        + volume.name().collection() + "\"");
            }
            int missing = ShardBits.first(volume.parameters().ratio().data()) & ~volume.shardBits();
            if (missing != 0)
                throw failed("missing shard " + Integer.numberOfTrailingZeros(missing) + " of volume " + volume.id());
            long files = threads.run(
                    "kelp-decode-" + volume.id(),
                    () -> shards.decode(
                            volume,
                            (shard, offset, target) -> {
                                if (!volume.readShard(shard, offset, target))
                                    throw new IOException("shard " + shard + " was unmounted");
                            },
                            cancelled));
            if (files == 0) throw noLiveFiles(volume);
            return VolumeEcShardsToVolumeResponse.getDefaultInstance();
        });
    }

    @Override
    public void volumeEcShardsInfo(VolumeEcShardsInfoRequest request, StreamObserver<VolumeEcShardsInfoResponse> out) {
        respond(out, () -> {
            EcVolume volume = erasureCoded(request.getVolumeId());
            VolumeEcShardsInfoResponse.Builder response = VolumeEcShardsInfoResponse.newBuilder()
                    .setVolumeSize(volume.layout().datBytes())
                    .setFileCount(volume.files())
                    .setFileDeletedCount(volume.deletedFiles());
            for (int number : ShardBits.numbers(volume.shardBits())) {
                response.addEcShardInfos(EcShardInfo.newBuilder()
                        .setShardId(number)
                        .setSize(volume.layout().shardBytes())
                        .setCollection(volume.name().collection().text())
                        .setVolumeId(volume.id().bits()));
            }
            return response.build();
        });
    }

    @Override
    public void scrubEcVolume(ScrubEcVolumeRequest request, StreamObserver<ScrubEcVolumeResponse> out) {
        BooleanSupplier cancelled = cancelled(out);
        respond(out, () -> {
            if (!ShardScrubs.supports(request.getMode()))
                throw failed("unsupported volume scrub mode " + request.getModeValue());
            List<EcVolume> volumes = new ArrayList<>();
            for (int id : request.getVolumeIdsList()) volumes.add(erasureCoded(id));
            if (request.getVolumeIdsCount() == 0) volumes.addAll(shards.volumes());
            ScrubEcVolumeResponse.Builder response =
                    ScrubEcVolumeResponse.newBuilder().setTotalVolumes(volumes.size());
            for (EcVolume volume : volumes) {
                threads.run("kelp-scrub-shards-" + volume.id(), () -> {
                    scrubs.run(volume, request.getMode(), cancelled, response);
                    return volume;
                });
            }
            return response.build();
        });
    }

    private EcVolume erasureCoded(int id) throws StatusException {
        VolumeId volume = new VolumeId(id);
        return shards.volume(volume).orElseThrow(() -> volumeNotFound("ec volume " + volume + " not found"));
    }

    private Volume regularVolume(int id, String collection) throws StatusException {
        VolumeId requested = new VolumeId(id);
        Volume volume = store.volume(requested).orElseThrow(() -> volumeNotFound("volume " + requested + " not found"));
        if (volume.collection().text().equals(collection)) return volume;
        throw failed("volume " + requested + " belongs to collection \"" + volume.collection() + "\", but \""
                + collection + "\" was requested");
    }

    private static VolumeName name(int id, String collection) throws StatusException {
        try {
            return new VolumeName(new CollectionName(collection), new VolumeId(id));
        } catch (IllegalArgumentException e) {
            throw failed(String.valueOf(e.getMessage()));
        }
    }

    static BooleanSupplier cancelled(StreamObserver<?> out) {
        return ((ServerCallStreamObserver<?>) out)::isCancelled;
    }
}
