package dev.kelpfs.chunks;

import dev.kelpfs.chunks.VisibleChunks.Extent;
import dev.kelpfs.core.BulkInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Reads a byte range of a file from the visible extents of its chunks, prefetching upcoming chunks. Not thread-safe.
 */
final class ChunkInputStream extends BulkInputStream {
    /**
     * Maximum number of prefetched chunks. Only small chunks reach this limit; for large chunks, prefetching one is
     * enough.
     */
    private static final int MAX_PREFETCHED = 8;

    private static final long MAX_PREFETCHED_BYTES = 8 << 20;

    /** Slow clients keep their decrypted chunks for as long as they like. */
    private static final Duration MAX_MEMORY_WAIT = Duration.ofMinutes(1);

    private final ChunkContents contents;
    private final ChunkMemory memory;
    private final Executor threads;
    private final FileExtents extents;
    private final long end;
    private final ReadsInProgress.ReadHandle reading;
    private final Deque<Opening> prefetched = new ArrayDeque<>();
    private long prefetchedBytes;
    private long position;
    /** The extent that follows the prefetched extents, if already known. */
    private @Nullable Extent next;

    private @Nullable Extent current;
    private InputStream in = InputStream.nullInputStream();
    private boolean closed;

    /** An extent that is being opened. */
    private record Opening(Extent extent, CompletableFuture<InputStream> stream) {}

    ChunkInputStream(
            ChunkContents contents,
            ChunkMemory memory,
            Executor threads,
            FileExtents extents,
            long start,
            long end,
            ReadsInProgress.ReadHandle reading) {
        this.contents = contents;
        this.memory = memory;
        this.threads = threads;
        this.extents = extents;
        this.position = start;
        this.end = end;
        this.reading = reading;
    }

    @Override
    public int read(byte[] to, int offset, int length) throws IOException {
        Objects.checkFromIndexSize(offset, length, to.length);
        if (closed) throw new IOException("stream is closed");
        if (length == 0) return 0;
        if (position == end) return -1;
        if (current == null || position == current.end()) current = openNext();
        long dataStart = current == null ? end : current.start();
        int count = current == null || position < dataStart
                ? zeros(to, offset, (int) Math.min(length, dataStart - position))
                : data(current, to, offset, length);
        position += count;
        return count;
    }

    @Override
    public void close() throws IOException {
        // A second call would release pooled buffers that belong to another reader by then.
        if (closed) return;
        closed = true;
        reading.close();
        prefetched.forEach(opening -> opening.stream.thenAccept(ChunkInputStream::abandon));
        prefetched.clear();
        in.close();
    }

    private static int zeros(byte[] to, int offset, int count) {
        Arrays.fill(to, offset, offset + count, (byte) 0);
        return count;
    }

    private int data(Extent extent, byte[] to, int offset, int length) throws IOException {
        int count = in.read(to, offset, (int) Math.min(length, extent.end() - position));
        if (count < 0) {
            throw new IOException("chunk " + extent.chunk().getFileId() + " is truncated: ended after "
                    + (position - extent.chunk().getOffset()) + " of "
                    + extent.chunk().getSize() + " bytes");
        }
        return count;
    }

    /** Opens the next extent, or returns null if only a hole remains. */
    private @Nullable Extent openNext() throws IOException {
        in.close();
        in = InputStream.nullInputStream();
        Opening opening = prefetched.poll();
        if (opening != null) {
            prefetchedBytes -= opening.extent.length();
            prefetch();
            in = await(opening.stream);
            return opening.extent;
        }
        Extent extent = next == null ? extents.next() : next;
        next = null;
        if (extent == null) return null;
        // No chunk is open, so waiting for memory cannot deadlock.
        ChunkMemory.Reservation reservation =
                memory.acquireRead(ChunkContents.memoryFor(extent.chunk()), MAX_MEMORY_WAIT);
        // Open this chunk before prefetching: a server may limit in-flight reads, and prefetched chunks could hold the
        // entire quota while this read waits for it.
        in = open(extent, reservation);
        prefetch();
        return extent;
    }

    private void prefetch() throws IOException {
        while (prefetched.size() < MAX_PREFETCHED && prefetchedBytes < MAX_PREFETCHED_BYTES) {
            if (next == null) next = extents.next();
            if (next == null) return;
            Extent extent = next;
            ChunkMemory.Reservation reservation = memory.emptyReadReservation();
            if (!reservation.tryGrow(ChunkContents.memoryFor(extent.chunk()))) return;
            prefetched.add(new Opening(
                    extent, CompletableFuture.supplyAsync(() -> openUnchecked(extent, reservation), threads)));
            prefetchedBytes += extent.length();
            next = null;
        }
    }

    private InputStream open(Extent extent, ChunkMemory.Reservation reservation) throws IOException {
        return contents.open(extent.chunk(), extent.offsetInChunk(), extent.length(), reservation);
    }

    private InputStream openUnchecked(Extent extent, ChunkMemory.Reservation reservation) {
        try {
            return open(extent, reservation);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static InputStream await(CompletableFuture<InputStream> stream) throws IOException {
        try {
            return stream.join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof UncheckedIOException openFailure) throw openFailure.getCause();
            throw e;
        }
    }

    private static void abandon(InputStream opened) {
        try {
            opened.close();
        } catch (IOException ignored) {
            // The stream is no longer needed.
        }
    }
}
