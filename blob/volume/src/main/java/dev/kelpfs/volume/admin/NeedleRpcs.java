package dev.kelpfs.volume.admin;

import static dev.kelpfs.volume.grpc.CallResponses.failed;
import static dev.kelpfs.volume.grpc.CallResponses.volumeNotFound;

import com.google.protobuf.UnsafeByteOperations;
import dev.kelpfs.core.EpochNanos;
import dev.kelpfs.core.NeedleKey;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.storage.Store;
import dev.kelpfs.storage.needle.CorruptRecordException;
import dev.kelpfs.storage.needle.NeedleChecksum;
import dev.kelpfs.storage.needle.NeedleMetadata;
import dev.kelpfs.storage.needle.RawRecord;
import dev.kelpfs.storage.volume.AppendResult;
import dev.kelpfs.storage.volume.Durability;
import dev.kelpfs.storage.volume.FindResult;
import dev.kelpfs.storage.volume.FoundNeedle;
import dev.kelpfs.storage.volume.Volume;
import dev.kelpfs.volume.ec.MissedDeletions;
import dev.kelpfs.wire.volume.ReadNeedleBlobRequest;
import dev.kelpfs.wire.volume.ReadNeedleBlobResponse;
import dev.kelpfs.wire.volume.ReadNeedleMetaRequest;
import dev.kelpfs.wire.volume.ReadNeedleMetaResponse;
import dev.kelpfs.wire.volume.VolumeNeedleStatusRequest;
import dev.kelpfs.wire.volume.VolumeNeedleStatusResponse;
import dev.kelpfs.wire.volume.WriteNeedleBlobRequest;
import dev.kelpfs.wire.volume.WriteNeedleBlobResponse;
import io.grpc.Status;
import io.grpc.StatusException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;

/**
 * Reads and writes individual records, for tools that compare and repair replicas. All calls may block.
 *
 * <p>Source: docs/protocol/volume-server.md, gRPC interface, Single records. Unlike in SeaweedFS, records are verified
 * before they are sent or stored. When a record is written under a different key, its header is updated with the new
 * key; otherwise readers would consider the record corrupt.
 */
public final class NeedleRpcs {
    private static final Path SOURCE_NAME = Path.of("needle_blob");
    /** The 1 GiB gRPC message limit, minus headroom for the other fields. */
    private static final int MAX_BODY_BYTES = (1 << 30) - (1 << 20);

    private final Store store;
    private final MissedDeletions missedDeletions;
    private final InstantSource clock;

    public NeedleRpcs(Store store, MissedDeletions missedDeletions, InstantSource clock) {
        this.store = store;
        this.missedDeletions = missedDeletions;
        this.clock = clock;
    }

    ReadNeedleBlobResponse read(ReadNeedleBlobRequest request) throws StatusException, IOException {
        RawRecord record = record(request.getVolumeId(), request.getOffset(), request.getSize());
        return ReadNeedleBlobResponse.newBuilder()
                .setNeedleBlob(UnsafeByteOperations.unsafeWrap(record.bytes()))
                .build();
    }

    ReadNeedleMetaResponse readMeta(ReadNeedleMetaRequest request) throws StatusException, IOException {
        NeedleMetadata metadata = record(request.getVolumeId(), request.getOffset(), request.getSize())
                .metadata();
        if (metadata.key().bits() != request.getNeedleId()) {
            throw failed("read needle blob: found key " + metadata.key() + " at offset " + request.getOffset()
                    + ", expected " + new NeedleKey(request.getNeedleId()));
        }
        return ReadNeedleMetaResponse.newBuilder()
                .setCookie(metadata.cookie().bits())
                .setLastModified(metadata.lastModifiedEpochSeconds())
                .setCrc(NeedleChecksum.legacy(metadata.checksum()))
                .setTtl(metadata.ttl().toString())
                .setAppendAtNs(metadata.appendEpochNanos())
                .build();
    }

    private RawRecord record(int id, long offset, int bodyBytes) throws StatusException, IOException {
        Volume volume = mounted(id);
        if (bodyBytes > MAX_BODY_BYTES) {
            throw failed(
                    "read needle blob: " + bodyBytes + " bytes exceeds the message size limit of " + MAX_BODY_BYTES);
        }
        try {
            return volume.records().recordAt(offset, bodyBytes).orElseThrow(() -> notFound(volume.id()));
        } catch (CorruptRecordException e) {
            throw failed("read needle blob: " + e.getMessage());
        }
    }

    WriteNeedleBlobResponse write(WriteNeedleBlobRequest request) throws StatusException, IOException {
        Volume volume = mounted(request.getVolumeId());
        if (request.getNeedleId() == 0) throw failed("write needle blob: needle id must not be 0");
        NeedleKey key = new NeedleKey(request.getNeedleId());
        RawRecord record;
        try {
            record = RawRecord.of(
                    request.getNeedleBlob().asReadOnlyByteBuffer(),
                    volume.version(),
                    request.getSize(),
                    SOURCE_NAME,
                    0);
        } catch (CorruptRecordException e) {
            throw failed("write needle blob: not a valid record of " + request.getSize() + " bytes: " + e.getMessage());
        }
        return switch (volume.append(key, record, Durability.PROCESS_DEATH)) {
            case AppendResult.Stored _, AppendResult.Unchanged _ -> WriteNeedleBlobResponse.getDefaultInstance();
            case AppendResult.ReadOnly(var reason) ->
                throw failed("volume " + volume.id() + " is read-only: " + reason);
            case AppendResult.VolumeFull(var detail) -> throw failed("volume " + volume.id() + " is full: " + detail);
            case AppendResult.DiskFull(var detail) -> throw failed(detail);
            case AppendResult.Unmounted _ -> throw notFound(volume.id());
            case AppendResult.Busy _ ->
                throw Status.RESOURCE_EXHAUSTED
                        .withDescription("too many queued writes to volume " + volume.id() + "; retry later")
                        .asException();
            case AppendResult.WrongCookie _ ->
                throw new IllegalStateException("unexpected cookie mismatch for a raw record");
        };
    }

    VolumeNeedleStatusResponse status(VolumeNeedleStatusRequest request) throws StatusException, IOException {
        VolumeId id = new VolumeId(request.getVolumeId());
        Volume volume = store.volume(id).orElseThrow(() -> volumeNotFound("volume not found: " + id));
        NeedleKey key = new NeedleKey(request.getNeedleId());
        if (!(missedDeletions.find(volume, key) instanceof FindResult.Hit hit))
            throw failed("needle " + key + " not found in volume " + id);
        try (FoundNeedle needle = hit.needle()) {
            NeedleMetadata metadata = needle.verify();
            if (metadata.isExpired(clock.instant().getEpochSecond() * EpochNanos.PER_SECOND)) {
                throw failed("needle " + key + " not found in volume " + id + ": TTL expired");
            }
            return VolumeNeedleStatusResponse.newBuilder()
                    .setNeedleId(metadata.key().bits())
                    .setCookie(metadata.cookie().bits())
                    .setSize(needle.bodyBytes())
                    .setLastModified(metadata.lastModifiedEpochSeconds())
                    .setCrc(NeedleChecksum.legacy(metadata.checksum()))
                    .setTtl(metadata.ttl().toString())
                    .build();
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
