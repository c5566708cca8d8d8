package dev.kelpfs.chunks;

import com.google.protobuf.ByteString;
import dev.kelpfs.core.Interrupts;
import dev.kelpfs.core.Md5;
import dev.kelpfs.wire.filer.FileChunk;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;

/**
 * Uploads one stream as chunks. The calling thread reads the stream and stores the last chunk, while background threads
 * store the earlier chunks. Single-use and not thread-safe.
 */
final class ChunkUpload {
    private static final int MAX_PARALLEL_CHUNKS = 4;

    private final ChunkWriter writer;
    private final ChunkMemory memory;
    private final Executor threads;
    private final WritePlan plan;
    private final Semaphore permits = new Semaphore(MAX_PARALLEL_CHUNKS);
    private final List<CompletableFuture<FileChunk>> chunks = new ArrayList<>();
    private final MessageDigest md5 = Md5.start();
    private long bytes;
    /** Set when a chunk fails to store, which stops further reading. */
    private volatile boolean failed;

    ChunkUpload(ChunkWriter writer, ChunkMemory memory, Executor threads, WritePlan plan) {
        this.writer = writer;
        this.memory = memory;
        this.threads = threads;
        this.plan = plan;
    }

    WrittenContent run(InputStream in) throws IOException {
        try {
            boolean ended = false;
            while (!ended && !failed) ended = storeNext(in);
            List<FileChunk> stored = new ArrayList<>(chunks.size());
            for (CompletableFuture<FileChunk> chunk : chunks) stored.add(await(chunk));
            return new WrittenContent(stored, bytes, ByteString.copyFrom(md5.digest()));
        } catch (IOException | RuntimeException e) {
            writer.discard(stored());
            throw e;
        }
    }

    /**
     * Reads and stores the next chunk.
     *
     * @return true if the stream has ended
     */
    private boolean storeNext(InputStream in) throws IOException {
        long remaining = plan.expectedBytes() < 0 ? -1 : Math.max(0, plan.expectedBytes() - bytes);
        ChunkBuffer buffer = new ChunkBuffer(memory, plan.format().chunkBytes(), remaining);
        boolean handedOver = false;
        try {
            boolean ended = buffer.fill(in);
            if (buffer.length() == 0) return ended;
            long offset = plan.offset() + bytes;
            bytes += buffer.length();
            md5.update(buffer.content());
            // For the first chunk, reuse the running MD5 of the stream, which at this point equals the chunk's MD5.
            Optional<byte[]> digest = chunks.isEmpty() ? Optional.of(digestSoFar()) : Optional.empty();
            if (ended) {
                chunks.add(CompletableFuture.completedFuture(writer.store(buffer.content(), digest, offset, plan)));
                return true;
            }
            acquirePermit();
            chunks.add(CompletableFuture.supplyAsync(() -> store(buffer, digest, offset), threads));
            handedOver = true;
            return false;
        } finally {
            if (!handedOver) buffer.close();
        }
    }

    private FileChunk store(ChunkBuffer buffer, Optional<byte[]> md5, long offset) {
        try (buffer) {
            return writer.store(buffer.content(), md5, offset, plan);
        } catch (IOException e) {
            failed = true;
            throw new UncheckedIOException(e);
        } finally {
            permits.release();
        }
    }

    private void acquirePermit() throws InterruptedIOException {
        try {
            permits.acquire();
        } catch (InterruptedException e) {
            throw Interrupts.asIoException("upload interrupted");
        }
    }

    private byte[] digestSoFar() {
        try {
            return ((MessageDigest) md5.clone()).digest();
        } catch (CloneNotSupportedException e) {
            throw new IllegalStateException("this Java runtime's MD5 digest is not cloneable", e);
        }
    }

    private static FileChunk await(CompletableFuture<FileChunk> chunk) throws IOException {
        try {
            return chunk.join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof UncheckedIOException notStored) throw notStored.getCause();
            throw e;
        }
    }

    /** Waits for all pending uploads and returns the chunks that were stored successfully. */
    private List<FileChunk> stored() {
        List<FileChunk> stored = new ArrayList<>();
        for (CompletableFuture<FileChunk> chunk : chunks) {
            chunk.handle((done, failure) -> failure == null ? stored.add(done) : null)
                    .join();
        }
        return stored;
    }
}
