package dev.kelpfs.volume.copy;

import static dev.kelpfs.volume.grpc.CallResponses.volumeNotFound;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.kelpfs.core.NeedleKey;
import dev.kelpfs.rpc.StreamingResponse;
import dev.kelpfs.storage.needle.CorruptRecordException;
import dev.kelpfs.storage.needle.NeedleHeader;
import dev.kelpfs.storage.needle.RecordVersion;
import dev.kelpfs.storage.throttle.Sleeper;
import dev.kelpfs.storage.volume.AppendedRecords;
import dev.kelpfs.storage.volume.AppendedRecords.Appended;
import dev.kelpfs.storage.volume.CopiedRecord;
import dev.kelpfs.storage.volume.Volume;
import dev.kelpfs.wire.volume.VolumeTailSenderResponse;
import io.grpc.StatusException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;

/**
 * Streams the records appended to a volume after a given time, then follows new appends until the volume is idle for a
 * while. Single use; not thread-safe.
 */
final class TailSender {
    private static final int PIECE_BYTES = 1 << 20;
    private static final long POLL_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    private final Volume volume;
    private final StreamingResponse<VolumeTailSenderResponse> out;
    private final Sleeper sleeper;
    private final ByteBuffer piece = ByteBuffer.allocate(PIECE_BYTES);

    /**
     * Data file offset up to which all records have been sent. A vacuum invalidates the offset, after which
     * {@code sinceEpochNanos} is used instead.
     */
    private long sentEnd;

    private int revision = -1;
    private long sinceEpochNanos;

    TailSender(Volume volume, long sinceEpochNanos, StreamingResponse<VolumeTailSenderResponse> out, Sleeper sleeper) {
        this.volume = volume;
        this.sinceEpochNanos = sinceEpochNanos;
        this.out = out;
        this.sleeper = sleeper;
    }

    /**
     * Runs the stream.
     *
     * @param idleSeconds stop after this many seconds without new records; 0 to continue until the client disconnects
     */
    void run(int idleSeconds) throws StatusException, IOException, InterruptedException {
        long idleNanos = 0;
        while (idleSeconds == 0 || idleNanos <= TimeUnit.SECONDS.toNanos(idleSeconds)) {
            if (sendNew()) {
                idleNanos = 0;
                continue;
            }
            out.send(VolumeTailSenderResponse.newBuilder()
                    .setIsLastChunk(true)
                    .setVersion(volume.version().number())
                    .build());
            sleeper.nanos(POLL_INTERVAL_NANOS);
            idleNanos += POLL_INTERVAL_NANOS;
        }
    }

    private boolean sendNew() throws StatusException, IOException {
        if (volume.stats().datBytes() == sentEnd && volume.stats().revision() == revision) return false;
        try (AppendedRecords records = volume.records()
                .appendedAfter(sinceEpochNanos)
                .orElseThrow(() -> volumeNotFound("not found volume id " + volume.id() + ": unmounted concurrently"))) {
            long from = records.revision() == revision ? sentEnd : 0;
            boolean[] sent = {false};
            records.forEach(record -> {
                if (record.offset() < from) return;
                send(records, record);
                sent[0] = true;
            });
            revision = records.revision();
            sentEnd = records.end();
            return sent[0];
        }
    }

    private void send(AppendedRecords records, Appended record) throws IOException {
        RecordVersion version = records.version();
        long end = record.offset() + records.recordBytes(record);
        ByteBuffer head = read(records, record.offset(), NeedleHeader.BYTES);
        // No checksum covers the key, and the receiver would overwrite or delete the file that it names.
        NeedleKey key = NeedleHeader.decode(head, 0).key();
        if (!key.equals(record.key()))
            throw new CorruptRecordException(
                    volume.files().dat(), record.offset(), "found key " + key + ", expected " + record.key());
        ByteString header = ByteString.copyFrom(head);
        for (long at = record.offset() + NeedleHeader.BYTES; at < end; at += piece.limit()) {
            ByteBuffer content = read(records, at, (int) Math.min(PIECE_BYTES, end - at));
            if (record.bodyBytes() == 0 && !record.deletion()) CopiedRecord.markAsFile(content);
            out.send(VolumeTailSenderResponse.newBuilder()
                    .setNeedleHeader(header)
                    .setNeedleBody(UnsafeByteOperations.unsafeWrap(content))
                    .setIsLastChunk(at + content.limit() == end)
                    .setVersion(version.number())
                    .build());
        }
        if (version != RecordVersion.V3) return;
        // A vacuum changes record offsets but preserves their timestamps.
        long timeAt = record.offset() + NeedleHeader.BYTES + record.bodyBytes() + Integer.BYTES;
        sinceEpochNanos =
                Math.max(sinceEpochNanos, read(records, timeAt, Long.BYTES).getLong(0));
    }

    /** Reads a range into a buffer that the next call reuses. */
    private ByteBuffer read(AppendedRecords records, long offset, int bytes) throws IOException {
        piece.clear().limit(bytes);
        while (piece.hasRemaining()) records.read(piece, offset + piece.position());
        return piece.flip();
    }
}
