package dev.kelpfs.volume.copy;

import static dev.kelpfs.volume.grpc.CallResponses.complete;
import static dev.kelpfs.volume.grpc.CallResponses.respond;
import static dev.kelpfs.volume.grpc.CallResponses.volumeNotFound;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.kelpfs.core.EpochNanos;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.rpc.ResponseTrailers;
import dev.kelpfs.rpc.StreamingResponse;
import dev.kelpfs.storage.Store;
import dev.kelpfs.storage.files.TierObject;
import dev.kelpfs.storage.throttle.Sleeper;
import dev.kelpfs.storage.volume.AppendedRecords;
import dev.kelpfs.storage.volume.PinnedFiles;
import dev.kelpfs.storage.volume.Volume;
import dev.kelpfs.storage.volume.VolumeStats;
import dev.kelpfs.volume.grpc.LongTaskThreads;
import dev.kelpfs.wire.volume.CopyFileRequest;
import dev.kelpfs.wire.volume.CopyFileResponse;
import dev.kelpfs.wire.volume.ReadVolumeFileStatusRequest;
import dev.kelpfs.wire.volume.ReadVolumeFileStatusResponse;
import dev.kelpfs.wire.volume.RemoteFile;
import dev.kelpfs.wire.volume.VolumeIncrementalCopyRequest;
import dev.kelpfs.wire.volume.VolumeIncrementalCopyResponse;
import dev.kelpfs.wire.volume.VolumeInfo;
import dev.kelpfs.wire.volume.VolumeServerGrpc;
import dev.kelpfs.wire.volume.VolumeSyncStatusRequest;
import dev.kelpfs.wire.volume.VolumeSyncStatusResponse;
import dev.kelpfs.wire.volume.VolumeTailSenderRequest;
import dev.kelpfs.wire.volume.VolumeTailSenderResponse;
import io.grpc.Metadata;
import io.grpc.StatusException;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * The source side of a copy: reports the sizes of a volume's files and streams them. The volume remains readable and
 * writable. Thread-safe.
 *
 * <p>Source: docs/protocol/volume-server.md, Copying volumes, Tailing a volume.
 */
public final class CopySourceService extends VolumeServerGrpc.VolumeServerImplBase {
    private static final int MAX_CONCURRENT = 64;
    private static final int PIECE_BYTES = 1 << 20;
    /** Width of an index offset in this build, in bytes. */
    private static final int OFFSET_BYTES = 4;

    private final Store store;
    private final Disk disk;
    private final LongTaskThreads threads = new LongTaskThreads("outgoing copies are", MAX_CONCURRENT);

    public CopySourceService(Store store, Disk disk) {
        this.store = store;
        this.disk = disk;
    }

    @Override
    public void volumeSyncStatus(VolumeSyncStatusRequest request, StreamObserver<VolumeSyncStatusResponse> out) {
        respond(out, () -> {
            Volume volume = mounted(request.getVolumeId());
            VolumeStats stats = volume.stats();
            return VolumeSyncStatusResponse.newBuilder()
                    .setVolumeId(volume.id().bits())
                    .setCollection(volume.collection().text())
                    .setReplication(volume.placement().toString())
                    .setTtl(volume.ttl().toString())
                    .setTailOffset(stats.datBytes())
                    .setCompactRevision(stats.revision())
                    .setIdxFileSize(stats.idxBytes())
                    .setVersion(volume.version().number())
                    .build();
        });
    }

    @Override
    public void readVolumeFileStatus(
            ReadVolumeFileStatusRequest request, StreamObserver<ReadVolumeFileStatusResponse> out) {
        respond(out, () -> {
            Volume volume = mounted(request.getVolumeId());
            // Pin the files so that both lengths are consistent; otherwise the copy could have index rows without
            // records.
            try (PinnedFiles files = volume.pinFiles().orElseThrow(() -> notFound(volume.id()))) {
                VolumeStats stats = volume.stats();
                return ReadVolumeFileStatusResponse.newBuilder()
                        .setVolumeId(volume.id().bits())
                        .setDatFileSize(
                                Math.min(files.found().dat(), files.expected().dat()))
                        .setDatFileTimestampSeconds(stats.modifiedEpochSeconds())
                        .setIdxFileSize(
                                Math.min(files.found().idx(), files.expected().idx()))
                        .setIdxFileTimestampSeconds(stats.modifiedEpochSeconds())
                        .setFileCount(stats.files())
                        .setCompactionRevision(files.revision())
                        .setCollection(volume.collection().text())
                        .setDiskType(store.report(volume).diskType().tag())
                        .setVolumeInfo(VolumeInfo.newBuilder()
                                .setVersion(volume.version().number())
                                .setReplication(volume.placement().toString())
                                .setBytesOffset(OFFSET_BYTES)
                                .addAllFiles(volume.tierObject().map(CopySourceService::remoteFile).stream()
                                        .toList()))
                        .setVersion(volume.version().number())
                        .build();
            }
        });
    }

    private static RemoteFile remoteFile(TierObject object) {
        return RemoteFile.newBuilder()
                .setBackendType(object.backendType())
                .setBackendId(object.backendId())
                .setKey(object.key())
                .setFileSize(object.bytes())
                .setModifiedTime(object.modifiedEpochSeconds())
                .setExtension(".dat")
                .build();
    }

    @Override
    public void copyFile(CopyFileRequest request, StreamObserver<CopyFileResponse> out) {
        StreamingResponse<CopyFileResponse> response = new StreamingResponse<>(out);
        Metadata trailers = ResponseTrailers.current();
        try {
            threads.start(
                    "kelp-copy-" + new VolumeId(request.getVolumeId()),
                    () -> complete(out, () -> {
                        Optional<SourceFile> file = SourceFile.open(store, disk, request);
                        if (file.isEmpty()) return file;
                        try (SourceFile source = file.get()) {
                            send(source, request.getStopOffset(), response, trailers);
                        }
                        return file;
                    }));
        } catch (StatusException e) {
            out.onError(e);
        }
    }

    @Override
    public void volumeIncrementalCopy(
            VolumeIncrementalCopyRequest request, StreamObserver<VolumeIncrementalCopyResponse> out) {
        StreamingResponse<VolumeIncrementalCopyResponse> response = new StreamingResponse<>(out);
        stream(request.getVolumeId(), out, volume -> {
            try (AppendedRecords records =
                    volume.records().appendedAfter(request.getSinceNs()).orElseThrow(() -> notFound(volume.id()))) {
                ByteBuffer piece = ByteBuffer.allocate((int) Math.min(PIECE_BYTES, records.end() - records.from()));
                for (long at = records.from(); at < records.end(); at += piece.limit()) {
                    piece.clear().limit((int) Math.min(piece.capacity(), records.end() - at));
                    while (piece.hasRemaining()) records.read(piece, at + piece.position());
                    ByteString content = UnsafeByteOperations.unsafeWrap(piece.flip());
                    response.send(VolumeIncrementalCopyResponse.newBuilder()
                            .setFileContent(content)
                            .build());
                }
            }
        });
    }

    @Override
    public void volumeTailSender(VolumeTailSenderRequest request, StreamObserver<VolumeTailSenderResponse> out) {
        StreamingResponse<VolumeTailSenderResponse> response = new StreamingResponse<>(out);
        stream(
                request.getVolumeId(),
                out,
                volume -> new TailSender(volume, request.getSinceNs(), response, Sleeper.sleeping())
                        .run(request.getIdleTimeoutSeconds()));
    }

    /** Streams the response for one call; throws if the volume cannot be read. */
    @FunctionalInterface
    private interface VolumeSender {
        void from(Volume volume) throws StatusException, IOException, InterruptedException;
    }

    private void stream(int volumeId, StreamObserver<?> out, VolumeSender sender) {
        try {
            threads.start(
                    "kelp-copy-" + new VolumeId(volumeId),
                    () -> complete(out, () -> {
                        Volume volume = mounted(volumeId);
                        sender.from(volume);
                        return volume;
                    }));
        } catch (StatusException e) {
            out.onError(e);
        }
    }

    /**
     * Streams a file.
     *
     * @param stopOffset the unsigned, exclusive end offset
     */
    private static void send(
            SourceFile source, long stopOffset, StreamingResponse<CopyFileResponse> response, Metadata trailers)
            throws IOException {
        long end = Long.compareUnsigned(stopOffset, source.bytes()) < 0 ? stopOffset : source.bytes();
        FileChecksum checksum = new FileChecksum();
        ByteBuffer piece = ByteBuffer.allocate((int) Math.min(PIECE_BYTES, end));
        CopyFileResponse.Builder message =
                CopyFileResponse.newBuilder().setModifiedTsNs(source.modifiedEpochSeconds() * EpochNanos.PER_SECOND);
        if (end == 0) response.send(message.build());
        for (long at = 0; at < end; at += piece.limit()) {
            piece.clear().limit((int) Math.min(piece.capacity(), end - at));
            fill(source, piece, at);
            checksum.add(piece.flip());
            ByteString content = UnsafeByteOperations.unsafeWrap(piece);
            response.send(message.setFileContent(content).build());
            message.clear();
        }
        checksum.putInto(trailers);
    }

    private static void fill(SourceFile source, ByteBuffer piece, long at) throws IOException {
        if (!source.file().fill(piece, at + piece.position())) {
            throw new IOException("file was truncated during the copy: ends at " + (at + piece.position())
                    + ", expected " + source.bytes() + " bytes");
        }
    }

    private Volume mounted(int id) throws StatusException {
        VolumeId volume = new VolumeId(id);
        return store.volume(volume).orElseThrow(() -> notFound(volume));
    }

    private static StatusException notFound(VolumeId id) {
        return volumeNotFound("not found volume id " + id);
    }
}
