package dev.kelpfs.filesystem.remote;

import com.google.protobuf.ByteString;
import dev.kelpfs.chunks.WriteSpec;
import dev.kelpfs.chunks.WrittenContent;
import dev.kelpfs.client.KelpException;
import dev.kelpfs.core.BulkFilterStream;
import dev.kelpfs.core.ConflictingStateException;
import dev.kelpfs.core.EpochNanos;
import dev.kelpfs.core.Ttl;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filesystem.remote.RemoteFiles.StoreContext;
import dev.kelpfs.namespace.Namespace;
import dev.kelpfs.namespace.NamespaceException;
import dev.kelpfs.namespace.NamespaceException.Reason;
import dev.kelpfs.namespace.WriteOptions;
import dev.kelpfs.remote.RemoteMounts.Location;
import dev.kelpfs.remote.RemoteObject;
import dev.kelpfs.remote.RemoteStorage;
import dev.kelpfs.remote.RemoteStorages;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.filer.RemoteEntry;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fetches one file from remote storage in parallel pieces. Each piece is stored as one chunk, or as several if chunk
 * buffer memory is low, and is readable as soon as it is stored. On completion, the chunks are added to the entry
 * unless it was modified in the meantime. A stalled fetch is aborted, because other requests are waiting for the whole
 * file.
 */
final class RemoteFetch {
    private static final Logger LOG = LoggerFactory.getLogger(RemoteFetch.class);
    private static final int MAX_PARALLEL_PIECES = 4;
    private static final int MAX_ATTEMPTS = 3;
    private static final int MAX_PIECES = 1000;
    private static final Pattern MD5 = Pattern.compile("[0-9a-fA-F]{32}");
    private static final int PIECE_TIMEOUT_SECONDS = 20;
    /** A fetch is aborted if it receives fewer bytes than this within its stall timeout. */
    private static final long MIN_PROGRESS_BYTES = 1 << 20;

    private final Namespace namespace;
    private final StoreContext storeContext;
    private final RemoteStorage storage;
    private final Location location;
    private final EntryPath path;
    private final Entry file;
    private final long bytes;
    private final int pieceBytes;
    private final Duration stallTimeout;
    private final AtomicLong received = new AtomicLong();
    private final List<CompletableFuture<List<FileChunk>>> pieces = new ArrayList<>();
    private final CompletableFuture<Entry> result = new CompletableFuture<>();

    /**
     * Creates a fetch.
     *
     * @param stallTimeout the time allowed to receive {@value #MIN_PROGRESS_BYTES} bytes
     */
    RemoteFetch(
            Namespace namespace,
            StoreContext storeContext,
            RemoteStorage storage,
            Location location,
            EntryPath path,
            Entry file,
            Duration stallTimeout) {
        this.stallTimeout = stallTimeout;
        this.namespace = namespace;
        this.storeContext = storeContext;
        this.storage = storage;
        this.location = location;
        this.path = path;
        this.file = file;
        this.bytes = file.getRemoteEntry().getRemoteSize();
        long piece = storeContext.chunkBytes();
        while (bytes / piece >= MAX_PIECES && piece < 1 << 29) piece *= 2;
        this.pieceBytes = (int) piece;
        for (long offset = 0; offset < bytes; offset += pieceBytes) pieces.add(new CompletableFuture<>());
    }

    /** Fetches the whole file. Failures are propagated to waiting readers. */
    void run() {
        Semaphore slots = new Semaphore(MAX_PARALLEL_PIECES);
        try {
            for (int i = 0; i < pieces.size(); i++) {
                int piece = i;
                acquire(slots, 1);
                if (result.isCompletedExceptionally()) break;
                storeContext.threads().execute(() -> {
                    try {
                        List<FileChunk> chunks = fetch(piece);
                        if (!pieces.get(piece).complete(chunks))
                            storeContext.writer().discard(chunks);
                    } catch (IOException | RuntimeException e) {
                        pieces.get(piece).completeExceptionally(e);
                        result.completeExceptionally(e);
                    } finally {
                        slots.release();
                    }
                });
            }
            acquire(slots, MAX_PARALLEL_PIECES);
            finish();
        } catch (InterruptedException e) {
            fail(new InterruptedIOException("filer is shutting down"));
            Thread.currentThread().interrupt();
        } catch (NamespaceException | IOException | RuntimeException e) {
            fail(e);
        }
    }

    private void acquire(Semaphore slots, int count) throws InterruptedException, KelpException {
        long before = received.get();
        while (!slots.tryAcquire(count, stallTimeout.toNanos(), TimeUnit.NANOSECONDS)) {
            long now = received.get();
            if (now - before < MIN_PROGRESS_BYTES) {
                throw KelpException.unavailable(path + ": fetch aborted because " + location.storage() + " sent only "
                        + (now - before) + " bytes in " + stallTimeout.toSeconds() + " seconds");
            }
            before = now;
        }
    }

    private void fail(Exception reason) {
        result.completeExceptionally(reason);
        // Readers of unfetched pieces fall back to reading from remote storage directly.
        pieces.forEach(piece -> piece.completeExceptionally(reason));
        storeContext.writer().discard(chunks(pieces.stream().filter(piece -> !piece.isCompletedExceptionally())));
        LOG.warn("failed to fetch {} from {}: {}", path, location.storage(), reason.getMessage());
    }

    private static List<FileChunk> chunks(Stream<CompletableFuture<List<FileChunk>>> stored) {
        return stored.flatMap(piece -> piece.join().stream()).toList();
    }

    private List<FileChunk> fetch(int piece) throws IOException {
        long offset = (long) piece * pieceBytes;
        long length = Math.min(pieceBytes, bytes - offset);
        WriteSpec spec = WriteSpec.of(file.getAttributes().getMime(), length)
                .at(offset)
                .withTtl(Ttl.NONE)
                .withChunksOf(pieceBytes);
        for (int attempt = 1; ; attempt++) {
            try (InputStream in = counted(openRemote(offset, length))) {
                WrittenContent written = storeContext.writer().store(path, in, spec);
                if (written.bytes() == length) return written.chunks();
                storeContext.writer().discard(written.chunks());
                throw new IOException(location.storage() + " sent " + written.bytes() + " of " + length
                        + " bytes at offset " + offset);
            } catch (IOException e) {
                if (attempt == MAX_ATTEMPTS || result.isCompletedExceptionally()) throw e;
            }
        }
    }

    /** Wraps a stream to count the bytes received and to fail once the fetch is aborted. */
    private InputStream counted(InputStream in) {
        return new BulkFilterStream(in) {

            @Override
            public int read(byte[] to, int offset, int length) throws IOException {
                if (result.isCompletedExceptionally()) throw new IOException("fetch of " + path + " was aborted");
                int count = in.read(to, offset, length);
                received.addAndGet(Math.max(0, count));
                return count;
            }
        };
    }

    private InputStream openRemote(long offset, long length) throws IOException {
        try {
            return storage.open(
                    location.bucket(), location.key(), file.getRemoteEntry().getRemoteETag(), offset, length);
        } catch (IOException e) {
            if (!RemoteStorages.isOutage(e)) throw explained(e);
            KelpException unavailable = KelpException.unavailable(
                    "cannot read " + path + " from " + location.storage() + ": " + e.getMessage());
            unavailable.addSuppressed(e);
            throw unavailable;
        }
    }

    /**
     * Translates a read failure into a clearer error if another application has replaced or deleted the remote object.
     */
    private IOException explained(IOException failed) {
        try {
            Optional<RemoteObject> now = storage.find(location.bucket(), location.key());
            if (now.filter(object -> object.etag().equals(file.getRemoteEntry().getRemoteETag()))
                    .isPresent()) return failed;
            return new ConflictingStateException(
                    "content of " + path + " was " + (now.isEmpty() ? "deleted" : "replaced")
                            + " in remote storage; run remote.meta.sync in weed shell to refresh the metadata");
        } catch (IOException e) {
            return failed;
        }
    }

    private void finish() throws NamespaceException {
        if (result.isCompletedExceptionally()) {
            fail(new IOException("failed to read part of the file", result.exceptionNow()));
            return;
        }
        List<FileChunk> chunks = chunks(pieces.stream());
        try {
            result.complete(namespace
                    .edit(
                            path,
                            current -> {
                                boolean isSame = current.isPresent()
                                        && RemoteFiles.isRemoteOnly(current.get())
                                        && current.get()
                                                .getRemoteEntry()
                                                .getRemoteETag()
                                                .equals(file.getRemoteEntry().getRemoteETag());
                                if (!isSame)
                                    throw new NamespaceException(
                                            Reason.PRECONDITION_FAILED,
                                            path + " was modified while it was being fetched");
                                return with(current.get(), chunks);
                            },
                            WriteOptions.DEFAULT)
                    .entry());
        } catch (IOException e) {
            // The commit may have succeeded, so the chunks must not be deleted.
            result.completeExceptionally(e);
            LOG.warn("outcome of fetching {} from {} is unknown: {}", path, location.storage(), e.getMessage());
        }
    }

    private Entry with(Entry current, List<FileChunk> chunks) {
        Entry.Builder entry = current.toBuilder()
                .addAllChunks(chunks)
                .setRemoteEntry(RemoteEntry.newBuilder(current.getRemoteEntry()).setLastLocalSyncTsNs(nowNanos()));
        String etag = current.getRemoteEntry().getRemoteETag();
        // Store the remote ETag as the MD5 so that the file's ETag does not change.
        if (MD5.matcher(etag).matches())
            entry.getAttributesBuilder()
                    .setMd5(ByteString.copyFrom(HexFormat.of().parseHex(etag)));
        return entry.build();
    }

    private long nowNanos() {
        return EpochNanos.now(storeContext.clock());
    }

    /** Waits for the whole file. */
    Entry await() throws IOException {
        try {
            return result.get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof ConflictingStateException state) throw state;
            if (e.getCause() instanceof KelpException unavailable
                    && unavailable.reason() == KelpException.Reason.UNAVAILABLE) throw unavailable;
            Throwable cause = Objects.requireNonNull(e.getCause());
            throw new IOException("failed to fetch " + path + " from remote storage: " + cause.getMessage(), cause);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for " + path);
        }
    }

    /**
     * Opens a byte range of the file. If its first piece is not stored yet, the range is read directly from remote
     * storage instead of waiting.
     */
    InputStream open(long offset, long length) throws IOException {
        boolean isBehind = offset > 0 && !isStored((int) (offset / pieceBytes));
        return isBehind ? openRemote(offset, length) : new PiecewiseInputStream(offset, length, this::openNext);
    }

    private boolean isStored(int piece) {
        return pieces.get(piece).isDone() && !pieces.get(piece).isCompletedExceptionally();
    }

    /**
     * Opens the next piece. If that piece is not stored within the timeout, reads the rest of the range directly from
     * remote storage.
     */
    private InputStream openNext(long offset, long length) throws IOException {
        int piece = (int) (offset / pieceBytes);
        long end = Math.min(bytes, (piece + 1L) * pieceBytes);
        try {
            List<FileChunk> chunks = pieces.get(piece).get(PIECE_TIMEOUT_SECONDS, TimeUnit.SECONDS);
            return storeContext.reader().open(chunks, offset, Math.min(length, end - offset));
        } catch (ExecutionException | TimeoutException e) {
            return openRemote(offset, length);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for " + path);
        }
    }
}
