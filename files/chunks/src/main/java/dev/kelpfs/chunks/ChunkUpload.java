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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/**
 * Uploads one stream as chunks. The calling thread reads the stream and stores the last chunk, while background threads
 * hash the stream and store the earlier chunks. Single-use and not thread-safe.
 */
final class ChunkUpload {
    private static final int MAX_PARALLEL_CHUNKS = 4;

    /** A smaller chunk is hashed without a handoff, which would cost more than it saves. */
    private static final int MIN_OVERLAPPED_BYTES = 1 << 20;

    private final ChunkWriter writer;
    private final ChunkMemory memory;
    private final Executor threads;
    private final WritePlan plan;
    private final Semaphore permits = new Semaphore(MAX_PARALLEL_CHUNKS);
    private final List<CompletableFuture<FileChunk>> chunks = new ArrayList<>();
    private final MessageDigest md5 = Md5.start();
    private long bytes;

    /** Completes with the digest of the chunks read so far. Each chunk is hashed when this has completed for the previous one. */
    private CompletableFuture<byte[]> hashed = CompletableFuture.completedFuture(new byte[0]);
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
            ChunkSplitter splitter = new ChunkSplitter(in, memory, plan.format().chunkBytes(), plan.expectedBytes());
            while (!splitter.hasEnded() && !failed) store(splitter.next(), splitter.hasEnded());
            List<FileChunk> stored = new ArrayList<>(chunks.size());
            for (CompletableFuture<FileChunk> chunk : chunks) stored.add(await(chunk));
            return new WrittenContent(stored, bytes, ByteString.copyFrom(md5.digest()));
        } catch (IOException | RuntimeException e) {
            writer.discard(stored());
            throw e;
        }
    }

    /** Starts to store a chunk, and closes the buffer when that is done. */
    private void store(ChunkBuffer buffer, boolean isLast) throws IOException {
        if (buffer.length == 0) {
            buffer.close();
            return;
        }
        ChunkMemory.Reservation write = awaitTurn(buffer);
        long offset = plan.offset() + bytes;
        bytes += buffer.length;
        boolean isFirst = chunks.isEmpty();
        boolean isSmall = buffer.length < MIN_OVERLAPPED_BYTES;
        CompletableFuture<byte[]> digest =
                hashed.thenApplyAsync(previous -> hash(buffer), isSmall ? Runnable::run : threads);
        hashed = digest;
        // For the first chunk, the digest of the stream so far is the chunk's own.
        Supplier<byte[]> tag = isFirst || plan.runningDigests() ? digest::join : () -> Md5.of(buffer.bytes);
        CompletableFuture<FileChunk> stored = storeOn(buffer, offset, tag, isLast ? Runnable::run : threads);
        chunks.add(CompletableFuture.allOf(digest, stored)
                .whenComplete((done, failure) -> {
                    if (failure != null) failed = true;
                    buffer.close();
                    write.close();
                    permits.release();
                })
                .thenCompose(done -> stored));
    }

    /** Waits until both the stream and the process may store another chunk. Closes the buffer on failure. */
    private ChunkMemory.Reservation awaitTurn(ChunkBuffer buffer) throws InterruptedIOException {
        try {
            permits.acquire();
            return memory.acquireWrite(buffer.length);
        } catch (InterruptedException | InterruptedIOException e) {
            buffer.close();
            throw Interrupts.asIoException("upload interrupted");
        }
    }

    private CompletableFuture<FileChunk> storeOn(
            ChunkBuffer buffer, long offset, Supplier<byte[]> tag, Executor thread) {
        // Unlike supplyAsync, this reports an executor that has been shut down through the future.
        return CompletableFuture.completedFuture(buffer)
                .thenApplyAsync(
                        ready -> {
                            try {
                                return writer.store(buffer.bytes, buffer::markReusable, tag, offset, plan);
                            } catch (IOException e) {
                                throw new UncheckedIOException(e);
                            }
                        },
                        thread);
    }

    /** Adds a chunk to the digest of the stream, and returns the digest so far. */
    private byte[] hash(ChunkBuffer buffer) {
        md5.update(buffer.bytes);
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
            if (e.getCause() instanceof RuntimeException unexpected) throw unexpected;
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
