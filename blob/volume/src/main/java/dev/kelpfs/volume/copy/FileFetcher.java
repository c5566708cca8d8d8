package dev.kelpfs.volume.copy;

import com.google.protobuf.ByteString;
import dev.kelpfs.core.EpochNanos;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.Disk.Open;
import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.rpc.GrpcStatusText;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.storage.throttle.ByteRateLimiter;
import dev.kelpfs.storage.throttle.Sleeper;
import dev.kelpfs.storage.throttle.WorkCancelledException;
import dev.kelpfs.wire.volume.CopyFileRequest;
import dev.kelpfs.wire.volume.CopyFileResponse;
import dev.kelpfs.wire.volume.VolumeServerGrpc;
import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;

/**
 * Copies volume files from other servers using the CopyFile RPC. Every fetched file is synced, read back and compared
 * with the checksum that Kelp servers send. Thread-safe. Blocks on network and disk I/O, so call it on a platform
 * thread.
 */
public final class FileFetcher {
    private static final int MAX_HOURS = 24;

    private final Disk disk;
    private final RpcChannels channels;
    private final Ticker ticker;

    public FileFetcher(Disk disk, RpcChannels channels, Ticker ticker) {
        this.disk = disk;
        this.channels = channels;
        this.ticker = ticker;
    }

    /**
     * The rate limit, cancellation and progress hooks for a copy.
     *
     * @param cancelled polled during the copy; true aborts it with a {@link WorkCancelledException}
     * @param progress called with the number of bytes received so far for the current file
     */
    public record Transfer(ByteRateLimiter rate, BooleanSupplier cancelled, LongConsumer progress) {}

    /**
     * Creates a transfer.
     *
     * @param bytesPerSecond the rate limit shared by all files in the transfer; 0 for unlimited
     */
    public Transfer transfer(long bytesPerSecond, BooleanSupplier cancelled, LongConsumer progress) {
        ByteRateLimiter rate = new ByteRateLimiter(bytesPerSecond, ticker, Sleeper.sleeping(), () -> check(cancelled));
        return new Transfer(rate, cancelled, progress);
    }

    static void check(BooleanSupplier cancelled) throws WorkCancelledException {
        if (cancelled.getAsBoolean()) throw new WorkCancelledException();
    }

    /**
     * A fetched file.
     *
     * @param modifiedEpochSeconds the source's modification time, also applied to the new file
     * @param checksum the CRC-32C of the new file as read back from disk
     * @param compared true if the checksum was verified against the source's; false if the source sent no checksum, as
     *     with SeaweedFS
     */
    public record Fetched(long bytes, long modifiedEpochSeconds, String checksum, boolean compared) {}

    /**
     * Copies one file.
     *
     * @param target must not exist; deleted on failure
     * @return empty if the source has no such file and the request tolerates a missing file
     * @throws IOException if the source rejects or aborts the call, on a disk error, or on a checksum mismatch
     */
    public Optional<Fetched> fetch(ServerAddress source, CopyFileRequest request, Path target, Transfer transfer)
            throws IOException {
        boolean complete = false;
        try {
            Optional<Fetched> fetched = receive(source, request, target, transfer);
            complete = fetched.isPresent();
            return fetched;
        } catch (StatusRuntimeException e) {
            check(transfer.cancelled);
            throw new IOException(
                    "failed to copy " + target.getFileName() + " from " + source + ": "
                            + GrpcStatusText.of(e.getStatus()),
                    e);
        } finally {
            if (!complete) disk.delete(target);
        }
    }

    private Optional<Fetched> receive(ServerAddress source, CopyFileRequest request, Path target, Transfer transfer)
            throws IOException {
        AtomicReference<Metadata> headers = new AtomicReference<>();
        AtomicReference<Metadata> trailers = new AtomicReference<>(new Metadata());
        Context.CancellableContext call = Context.current().withCancellation();
        Context before = call.attach();
        try {
            Iterator<CopyFileResponse> pieces = VolumeServerGrpc.newBlockingStub(channels.to(source))
                    .withInterceptors(MetadataUtils.newCaptureMetadataInterceptor(headers, trailers))
                    .withDeadlineAfter(MAX_HOURS, TimeUnit.HOURS)
                    .copyFile(request);
            if (!pieces.hasNext()) return Optional.empty();
            CopyFileResponse first = pieces.next();
            long modified = first.getModifiedTsNs() / EpochNanos.PER_SECOND;
            try (DiskFile file = disk.open(target, Open.CREATE_NEW);
                    WrittenFileCheck check = new WrittenFileCheck(file, transfer.cancelled)) {
                long bytes = write(first, pieces, file, check, transfer);
                String found = check.finish(bytes);
                Optional<String> expected = FileChecksum.in(Objects.requireNonNull(trailers.get()));
                if (expected.isPresent() && !found.equals(expected.get())) {
                    throw new IOException(
                            "checksum mismatch copying " + target.getFileName() + " from " + source + ": got " + found
                                    + ", expected " + expected.get() + "; check the disks and memory of both servers");
                }
                if (modified > 0) disk.setModified(target, modified);
                return Optional.of(new Fetched(bytes, modified, found, expected.isPresent()));
            }
        } finally {
            call.detach(before);
            call.cancel(null);
        }
    }

    private static long write(
            CopyFileResponse first,
            Iterator<CopyFileResponse> more,
            DiskFile file,
            WrittenFileCheck check,
            Transfer transfer)
            throws IOException {
        long bytes = 0;
        CopyFileResponse piece = first;
        while (true) {
            int length = piece.getFileContent().size();
            file.write(piece.getFileContent().asReadOnlyByteBufferList().toArray(new ByteBuffer[0]), bytes);
            bytes += length;
            check.written(bytes);
            transfer.progress.accept(bytes);
            transfer.rate.acquire(length);
            check(transfer.cancelled);
            if (!more.hasNext()) return bytes;
            piece = more.next();
        }
    }

    /**
     * Reads a file from another server without storing it.
     *
     * @return its CRC-32C
     */
    public String checksum(ServerAddress source, CopyFileRequest request, Transfer transfer) throws IOException {
        FileChecksum sum = new FileChecksum();
        Context.CancellableContext call = Context.current().withCancellation();
        Context before = call.attach();
        try {
            Iterator<CopyFileResponse> pieces = VolumeServerGrpc.newBlockingStub(channels.to(source))
                    .withDeadlineAfter(MAX_HOURS, TimeUnit.HOURS)
                    .copyFile(request);
            while (pieces.hasNext()) {
                ByteString piece = pieces.next().getFileContent();
                piece.asReadOnlyByteBufferList().forEach(sum::add);
                transfer.rate.acquire(piece.size());
                check(transfer.cancelled);
            }
            return sum.text();
        } catch (StatusRuntimeException e) {
            throw new IOException(
                    "failed to re-read a file from " + source + ": " + GrpcStatusText.of(e.getStatus()), e);
        } finally {
            call.detach(before);
            call.cancel(null);
        }
    }
}
