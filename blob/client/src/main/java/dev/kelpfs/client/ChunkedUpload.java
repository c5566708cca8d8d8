package dev.kelpfs.client;

import dev.kelpfs.client.FileUploads.Piece;
import dev.kelpfs.core.ChunkManifest;
import dev.kelpfs.core.ChunkManifest.Chunk;
import dev.kelpfs.core.FileId;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Uploads one large file. Reads the chunks sequentially, stores them in parallel under separate ids, and stores the
 * manifest last, so that readers never see a partial file. On failure, deletes the chunks stored so far. Single use;
 * not thread-safe.
 */
final class ChunkedUpload {
    /** Stores the chunk manifest under the file's id. */
    @FunctionalInterface
    interface LastStep {
        StoredFile store(Piece manifest) throws KelpException;
    }

    /** Deletes stored chunks on a best-effort basis. */
    @FunctionalInterface
    interface Discard {
        void files(List<FileId> ids);
    }

    private final FileUploads uploads;
    private final Placement placement;
    private final ClientOptions.Chunks limits;
    private final Executor threads;
    private final Discard discard;
    private final Semaphore permits;
    private final AtomicReference<@Nullable KelpException> failure = new AtomicReference<>();
    private final List<CompletableFuture<@Nullable Chunk>> chunks = new ArrayList<>();

    ChunkedUpload(
            FileUploads uploads, Placement placement, ClientOptions.Chunks limits, Executor threads, Discard discard) {
        this.uploads = uploads;
        this.placement = placement;
        this.limits = limits;
        this.threads = threads;
        this.discard = discard;
        this.permits = new Semaphore(limits.parallel());
    }

    /**
     * Uploads the file.
     *
     * @param prefix the first bytes of the content, already read from the stream
     * @param expectedBytes the content length, or -1 if unknown
     */
    StoredFile store(NewFile file, byte[] prefix, InputStream rest, long expectedBytes, LastStep lastStep)
            throws KelpException {
        try {
            long bytes = storeChunks(file, prefix, rest, expectedBytes);
            if (expectedBytes >= 0 && bytes != expectedBytes) {
                throw new KelpException("the content ended after " + bytes + " bytes, expected " + expectedBytes
                        + "; it must not change during the upload");
            }
            ChunkManifest manifest = ChunkManifest.of(file.name(), file.mime(), stored());
            StoredFile storedManifest = lastStep.store(new Piece(file, new Content.InMemory(manifest.json()), true));
            return new StoredFile(
                    storedManifest.id(),
                    bytes,
                    storedManifest.etag(),
                    storedManifest.url(),
                    manifest.chunks().size());
        } catch (KelpException e) {
            discard.files(
                    stored().stream().flatMap(chunk -> chunk.id().stream()).toList());
            throw e;
        }
    }

    private long storeChunks(NewFile file, byte[] prefix, InputStream rest, long expectedBytes) throws KelpException {
        long offset = 0;
        byte[] next = prefix.length > 0 ? prefix : read(rest, offset, expectedBytes);
        while (next.length > 0 && failure.get() == null) {
            begin(file, next, offset);
            offset += next.length;
            next = read(rest, offset, expectedBytes);
        }
        awaitAll();
        KelpException failed = failure.get();
        if (failed != null) throw failed;
        return offset;
    }

    private void begin(NewFile file, byte[] part, long offset) throws KelpException {
        try {
            permits.acquire();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            awaitAll();
            throw new KelpException("upload of " + file.name() + " was interrupted", e);
        }
        String name = file.name().isEmpty() ? "" : file.name() + "-" + (chunks.size() + 1);
        NewFile chunk = NewFile.of(part).named(name);
        if (file.isSynced()) chunk = chunk.synced();
        Piece piece = new Piece(chunk, new Content.InMemory(part), false);
        chunks.add(CompletableFuture.supplyAsync(() -> store(file, piece, offset), threads));
    }

    private @Nullable Chunk store(NewFile file, Piece piece, long offset) {
        try {
            if (failure.get() != null) return null;
            StoredFile stored = uploads.put(piece, placement, id -> {});
            file.stored(stored.bytes());
            return Chunk.of(stored.id(), offset, stored.bytes());
        } catch (KelpException e) {
            failure.compareAndSet(null, e);
            return null;
        } catch (RuntimeException e) {
            failure.compareAndSet(null, new KelpException("failed to store a chunk: " + e, e));
            return null;
        } finally {
            permits.release();
        }
    }

    private byte[] read(InputStream rest, long offset, long expectedBytes) throws KelpException {
        long chunkBytes = expectedBytes < 0 ? limits.bytes() : Math.min(limits.bytes(), expectedBytes - offset);
        try {
            return rest.readNBytes((int) chunkBytes);
        } catch (IOException e) {
            failure.compareAndSet(null, new KelpException("cannot read the content at byte " + offset + ": " + e, e));
            return new byte[0];
        }
    }

    private void awaitAll() {
        CompletableFuture.allOf(chunks.toArray(CompletableFuture[]::new)).join();
    }

    private List<Chunk> stored() {
        awaitAll();
        List<Chunk> stored = new ArrayList<>();
        for (CompletableFuture<@Nullable Chunk> chunk : chunks) {
            Chunk done = chunk.join();
            if (done != null) stored.add(done);
        }
        return stored;
    }
}
