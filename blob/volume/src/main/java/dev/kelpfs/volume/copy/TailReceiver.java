package dev.kelpfs.volume.copy;

import com.google.protobuf.ByteString;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.rpc.GrpcStatusText;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.storage.needle.RecordVersion;
import dev.kelpfs.storage.volume.CopiedRecord;
import dev.kelpfs.storage.volume.Volume;
import dev.kelpfs.wire.volume.VolumeServerGrpc;
import dev.kelpfs.wire.volume.VolumeTailSenderRequest;
import dev.kelpfs.wire.volume.VolumeTailSenderResponse;
import io.grpc.Context;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Tails another replica and applies its changes to the local replica, in order. */
record TailReceiver(RpcChannels channels) {
    private static final Path SOURCE_NAME = Path.of("tail");
    /** Maximum valid record size, since body lengths are signed 32-bit numbers. */
    private static final long MAX_RECORD_BYTES = (1L << 31) - 1;

    /**
     * Receives and applies changes until the stream goes idle.
     *
     * @param sinceEpochNanos only changes appended after this time are fetched
     * @param idleSeconds stop after this many seconds without changes; 0 to continue until {@code cancelled}
     * @return the number of changes applied
     */
    long follow(Volume volume, ServerAddress source, long sinceEpochNanos, int idleSeconds, BooleanSupplier cancelled)
            throws IOException {
        VolumeTailSenderRequest request = VolumeTailSenderRequest.newBuilder()
                .setVolumeId(volume.id().bits())
                .setSinceNs(sinceEpochNanos)
                .setIdleTimeoutSeconds(idleSeconds)
                .build();
        Context.CancellableContext call = Context.current().withCancellation();
        Context before = call.attach();
        try {
            Iterator<VolumeTailSenderResponse> pieces =
                    VolumeServerGrpc.newBlockingStub(channels.to(source)).volumeTailSender(request);
            ByteString record = ByteString.EMPTY;
            long changes = 0;
            while (!cancelled.getAsBoolean() && pieces.hasNext()) {
                VolumeTailSenderResponse piece = pieces.next();
                if (piece.getNeedleHeader().isEmpty()) continue;
                ByteString start = record.isEmpty() ? piece.getNeedleHeader() : record;
                long bytes = (long) start.size() + piece.getNeedleBody().size();
                if (bytes > MAX_RECORD_BYTES)
                    throw new IOException(source + " sent an oversized or unterminated record");
                record = start.concat(piece.getNeedleBody());
                if (!piece.getIsLastChunk()) continue;
                RecordVersion version = version(piece.getVersion(), volume);
                new CopiedRecord(record.asReadOnlyByteBuffer(), version, SOURCE_NAME).applyTo(volume);
                record = ByteString.EMPTY;
                changes++;
            }
            return changes;
        } catch (StatusRuntimeException e) {
            throw new IOException(
                    "failed to tail volume " + volume.id() + " on " + source + ": " + GrpcStatusText.of(e.getStatus()),
                    e);
        } finally {
            call.detach(before);
            call.cancel(null);
        }
    }

    private static RecordVersion version(int number, Volume volume) throws IOException {
        Optional<RecordVersion> version = RecordVersion.of(number);
        if (version.filter(volume.version()::equals).isPresent()) return version.get();
        throw new IOException("cannot apply version " + number + " records to " + volume + ", which uses version "
                + volume.version().number());
    }
}
