package dev.kelpfs.repair.step;

import com.google.protobuf.ByteString;
import dev.kelpfs.core.NeedleKey;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.repair.step.ReplicaDifferences.Row;
import dev.kelpfs.rpc.GrpcStatusText;
import dev.kelpfs.storage.index.IndexEntry;
import dev.kelpfs.storage.needle.NeedleHeader;
import dev.kelpfs.wire.kelp.RecordChange;
import dev.kelpfs.wire.kelp.VolumesGrpc;
import dev.kelpfs.wire.volume.BatchDeleteRequest;
import dev.kelpfs.wire.volume.DeleteResult;
import dev.kelpfs.wire.volume.ReadNeedleBlobRequest;
import dev.kelpfs.wire.volume.WriteNeedleBlobRequest;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.concurrent.TimeUnit;

/**
 * Applies per-file changes to reconcile two replicas. Changes are conditional: a file that a client has modified since
 * the comparison is left for the next comparison, so that no newer write is lost. SeaweedFS servers do not support this
 * check. Not thread-safe.
 *
 * @param firstRevision the first replica's compaction revision when its index was read
 */
record RecordChanges(
        VolumeServers servers,
        VolumeId volume,
        int firstRevision,
        ServerAddress first,
        int secondRevision,
        ServerAddress second) {

    /** Copies a file from the first replica to the second. */
    void storeInSecond(Row row) throws StepFailedException {
        int bodyBytes = IndexEntry.bodyBytes(row.first());
        ReadNeedleBlobRequest read = ReadNeedleBlobRequest.newBuilder()
                .setVolumeId(volume.bits())
                .setOffset(IndexEntry.offset(row.first()))
                .setSize(bodyBytes)
                .build();
        ByteString record = servers.invoke(
                        "send file " + name(row), first, VolumeServers.FILE_TIMEOUT, stub -> stub.readNeedleBlob(read))
                .getNeedleBlob();
        // After a vacuum, or if the index row is corrupt, another file of the same length may be stored at this offset.
        if (record.size() < NeedleHeader.BYTES
                || NeedleHeader.decode(
                                        record.substring(0, NeedleHeader.BYTES)
                                                .asReadOnlyByteBuffer()
                                                .slice(),
                                        0)
                                .key()
                                .bits()
                        != row.keyBits())
            throw new StepFailedException(first + " sent another record instead of file " + name(row));
        RecordChange change = change(row, secondRevision, row.second())
                .setRecord(record)
                .setBodyBytes(bodyBytes)
                .build();
        if (tryChange("store", row, second, change)) return;
        WriteNeedleBlobRequest write = WriteNeedleBlobRequest.newBuilder()
                .setVolumeId(volume.bits())
                .setNeedleId(row.keyBits())
                .setSize(bodyBytes)
                .setNeedleBlob(record)
                .build();
        servers.invoke(
                "store file " + name(row), second, VolumeServers.FILE_TIMEOUT, stub -> stub.writeNeedleBlob(write));
    }

    void deleteInFirst(Row row) throws StepFailedException {
        delete(row, first, change(row, firstRevision, row.first()).build());
    }

    void deleteInSecond(Row row) throws StepFailedException {
        delete(row, second, change(row, secondRevision, row.second()).build());
    }

    private void delete(Row row, ServerAddress server, RecordChange change) throws StepFailedException {
        if (tryChange("delete", row, server, change)) return;
        BatchDeleteRequest request = BatchDeleteRequest.newBuilder()
                .setSkipCookieCheck(true)
                .addFileIds(name(row) + "00000000")
                .build();
        for (DeleteResult result : servers.invoke(
                        "delete file " + name(row),
                        server,
                        VolumeServers.FILE_TIMEOUT,
                        stub -> stub.batchDelete(request))
                .getResultsList()) {
            if (result.getError().isEmpty()) continue;
            throw new StepFailedException(server + " failed to delete " + name(row) + ": " + result.getError());
        }
    }

    private RecordChange.Builder change(Row row, int revision, long entry) {
        return RecordChange.newBuilder()
                .setVolumeId(volume.bits())
                .setKey(row.keyBits())
                .setExpectedRevision(revision)
                .setExpectedEntry(entry);
    }

    /**
     * Applies a conditional record change.
     *
     * @return false if the server does not support the call
     */
    private boolean tryChange(String operation, Row row, ServerAddress server, RecordChange change)
            throws StepFailedException {
        try {
            VolumesGrpc.newBlockingStub(servers.channels().to(server))
                    .withDeadlineAfter(VolumeServers.FILE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                    .changeRecord(change);
            return true;
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() == Status.Code.UNIMPLEMENTED) return false;
            throw new StepFailedException(
                    server + " failed to " + operation + " file " + name(row) + ": " + GrpcStatusText.of(e.getStatus()),
                    e);
        }
    }

    private String name(Row row) {
        return volume + "," + new NeedleKey(row.keyBits());
    }
}
