package dev.kelpfs.volume.admin;

import static dev.kelpfs.volume.grpc.CallResponses.complete;
import static dev.kelpfs.volume.grpc.CallResponses.failed;
import static dev.kelpfs.volume.grpc.CallResponses.volumeNotFound;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.kelpfs.core.FileId;
import dev.kelpfs.core.NeedleKey;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.rpc.StreamingResponse;
import dev.kelpfs.storage.Store;
import dev.kelpfs.storage.index.IndexEntry;
import dev.kelpfs.storage.index.IndexRow;
import dev.kelpfs.storage.index.RowsByOffset;
import dev.kelpfs.storage.needle.CorruptRecordException;
import dev.kelpfs.storage.needle.NeedleChecksum;
import dev.kelpfs.storage.needle.NeedleMetadata;
import dev.kelpfs.storage.needle.NeedleRecord;
import dev.kelpfs.storage.needle.RawRecord;
import dev.kelpfs.storage.volume.FindResult;
import dev.kelpfs.storage.volume.FoundNeedle;
import dev.kelpfs.storage.volume.PinnedFiles;
import dev.kelpfs.storage.volume.Volume;
import dev.kelpfs.volume.ec.MissedDeletions;
import dev.kelpfs.volume.grpc.LongTaskThreads;
import dev.kelpfs.wire.volume.QueriedStripe;
import dev.kelpfs.wire.volume.QueryRequest;
import dev.kelpfs.wire.volume.ReadAllNeedlesRequest;
import dev.kelpfs.wire.volume.ReadAllNeedlesResponse;
import dev.kelpfs.wire.volume.VolumeServerGrpc;
import io.grpc.StatusException;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.Callable;

/**
 * Streams all files in a set of volumes, or the lines of JSON files that match a condition. Thread-safe.
 *
 * <p>Source: docs/protocol/volume-server.md, Bulk reads.
 */
public final class QueryService extends VolumeServerGrpc.VolumeServerImplBase {
    private static final int MAX_CONCURRENT = 16;

    private final Store store;
    private final MissedDeletions missedDeletions;
    private final LongTaskThreads threads = new LongTaskThreads("queries are", MAX_CONCURRENT);

    public QueryService(Store store, MissedDeletions missedDeletions) {
        this.store = store;
        this.missedDeletions = missedDeletions;
    }

    /**
     * Streams needles in data file order. An unknown volume ends the stream after the preceding volumes have been sent.
     */
    @Override
    public void readAllNeedles(ReadAllNeedlesRequest request, StreamObserver<ReadAllNeedlesResponse> out) {
        StreamingResponse<ReadAllNeedlesResponse> response = new StreamingResponse<>(out);
        run("kelp-read-all", out, () -> {
            for (int id : request.getVolumeIdsList()) sendAll(mounted(new VolumeId(id)), response);
            return response;
        });
    }

    /**
     * Sends one message per file, containing the selected values of all matching lines. Only JSON files can be queried.
     */
    @Override
    public void query(QueryRequest request, StreamObserver<QueriedStripe> out) {
        StreamingResponse<QueriedStripe> response = new StreamingResponse<>(out);
        run("kelp-query", out, () -> {
            if (!request.getInputSerialization().hasJsonInput()) {
                throw failed("only JSON files with one document per line can be queried (json_input)");
            }
            LineQuery query = new LineQuery(request.getSelectionsList(), request.getFilter());
            for (String text : request.getFromFileIdsList()) {
                Optional<ByteString> data = read(text);
                // As in SeaweedFS, a cookie mismatch ends the stream without an error.
                if (data.isEmpty()) return response;
                response.send(QueriedStripe.newBuilder()
                        .setRecords(ByteString.copyFromUtf8(query.run(data.get().toStringUtf8())))
                        .build());
            }
            return response;
        });
    }

    private void run(String name, StreamObserver<?> out, Callable<?> work) {
        try {
            threads.start(name, () -> complete(out, work));
        } catch (StatusException e) {
            out.onError(e);
        }
    }

    private Volume mounted(VolumeId id) throws StatusException {
        return store.volume(id).orElseThrow(() -> volumeNotFound("not found volume id " + id));
    }

    private void sendAll(Volume volume, StreamingResponse<ReadAllNeedlesResponse> response)
            throws StatusException, IOException {
        try (PinnedFiles files =
                volume.pinFiles().orElseThrow(() -> volumeNotFound("not found volume id " + volume.id()))) {
            long rows = Math.min(files.expected().idx(), files.found().idx()) / IndexRow.BYTES;
            RowsByOffset.walk(files.idx(), rows, (_, keyBits, entry) -> {
                if (!IndexEntry.isLive(entry)
                        || !files.isLive(keyBits, entry)
                        || missedDeletions.has(volume, new NeedleKey(keyBits))) return;
                Optional<RawRecord> record =
                        volume.records().recordAt(IndexEntry.offset(entry), IndexEntry.bodyBytes(entry));
                if (record.isEmpty()) return;
                NeedleKey key = record.get().metadata().key();
                if (key.bits() != keyBits)
                    throw new CorruptRecordException(
                            files.files().dat(),
                            IndexEntry.offset(entry),
                            "found key " + key + ", expected " + new NeedleKey(keyBits));
                response.send(message(volume.id(), record.get()));
            });
        }
    }

    private static ReadAllNeedlesResponse message(VolumeId id, RawRecord record) {
        NeedleMetadata metadata = record.metadata();
        return ReadAllNeedlesResponse.newBuilder()
                .setVolumeId(id.bits())
                .setNeedleId(metadata.key().bits())
                .setCookie(metadata.cookie().bits())
                .setNeedleBlob(UnsafeByteOperations.unsafeWrap(record.data()))
                .setNeedleBlobCompressed(metadata.isCompressed())
                .setLastModified(metadata.lastModifiedEpochSeconds())
                .setCrc(NeedleChecksum.legacy(metadata.checksum()))
                .setName(ByteString.copyFromUtf8(metadata.name()))
                .setMime(ByteString.copyFromUtf8(metadata.mime()))
                .build();
    }

    /** Reads the data of a file, or returns empty on a cookie mismatch. */
    private Optional<ByteString> read(String text) throws StatusException, IOException {
        FileId id;
        try {
            id = FileId.parse(text);
        } catch (IllegalArgumentException e) {
            throw failed("\"" + text + "\" is not a valid file id: " + e.getMessage());
        }
        if (!(missedDeletions.find(mounted(id.volume()), id.key()) instanceof FindResult.Hit hit))
            throw failed("file " + text + " was not found");
        try (FoundNeedle needle = hit.needle()) {
            NeedleRecord record = needle.readRecord();
            return record.metadata().hasCookie(id.cookie())
                    ? Optional.of(ByteString.copyFrom(record.data()))
                    : Optional.empty();
        }
    }
}
