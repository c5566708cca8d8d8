package dev.kelpfs.filesystem.open;

import dev.kelpfs.chunks.WriteSpec;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filesystem.FileTree;
import dev.kelpfs.wire.filer.FileChunk;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.jspecify.annotations.Nullable;

/**
 * Coalesces consecutive writes into pieces and stores them as chunks in the background while the next piece fills. Not
 * thread-safe.
 */
final class PieceStore {
    private static final int MAX_PIECE_BYTES = 4 << 20;
    private static final int INITIAL_BYTES = 64 << 10;
    /**
     * Maximum number of pieces in flight to volume servers. Together with the piece being filled, they use at most 12
     * MiB.
     */
    private static final int MAX_IN_FLIGHT = 2;

    private final FileTree files;
    private final List<FileChunk> stored = new ArrayList<>();
    private final Deque<FutureTask<List<FileChunk>>> inFlight = new ArrayDeque<>();
    private byte[] piece = new byte[0];
    private int length;
    private long start;
    /**
     * The error from a failed piece upload. Once set, nothing written since the last {@link #take} can be committed.
     */
    private @Nullable IOException failure;

    PieceStore(FileTree files) {
        this.files = files;
    }

    /** Returns whether nothing has been written since {@link #take}. */
    boolean isEmpty() {
        return length == 0 && inFlight.isEmpty() && stored.isEmpty() && failure == null;
    }

    /**
     * Buffers a write.
     *
     * @param timestamps supplies chunk timestamps; later chunks shadow earlier ones
     */
    void write(EntryPath path, byte[] data, int from, int count, long offset, Clock timestamps) throws IOException {
        int done = 0;
        while (done < count) {
            long at = offset + done - start;
            if (length > 0 && (at < 0 || at > length || at == MAX_PIECE_BYTES)) flush(path, timestamps);
            if (length == 0) start = offset + done;
            int offsetInPiece = (int) (offset + done - start);
            int copied = Math.min(count - done, MAX_PIECE_BYTES - offsetInPiece);
            if (offsetInPiece + copied > piece.length) {
                piece = Arrays.copyOf(
                        piece,
                        Math.min(
                                MAX_PIECE_BYTES,
                                Math.max(INITIAL_BYTES, Math.max(offsetInPiece + copied, piece.length * 2))));
            }
            System.arraycopy(data, from + done, piece, offsetInPiece, copied);
            length = Math.max(length, offsetInPiece + copied);
            done += copied;
        }
    }

    /** Supplies strictly increasing chunk timestamps, in nanoseconds since the epoch. */
    @FunctionalInterface
    interface Clock {
        long next();
    }

    private void flush(EntryPath path, Clock timestamps) throws IOException {
        if (failure != null) throw new IOException(failure.getMessage(), failure);
        if (length == 0) return;
        while (inFlight.size() >= MAX_IN_FLIGHT) collect();
        byte[] data = piece;
        int bytes = length;
        piece = new byte[0];
        length = 0;
        WriteSpec spec = WriteSpec.of("", bytes).at(start).modified(timestamps.next());
        FutureTask<List<FileChunk>> task =
                new FutureTask<>(() -> files.store(path, new ByteArrayInputStream(data, 0, bytes), spec)
                        .chunks());
        inFlight.add(task);
        Thread.ofVirtual().name("kelp-piece").start(task);
    }

    private void collect() throws IOException {
        FutureTask<List<FileChunk>> oldest = inFlight.element();
        try {
            stored.addAll(oldest.get());
            inFlight.remove();
        } catch (ExecutionException e) {
            inFlight.remove();
            Throwable cause = Objects.requireNonNull(e.getCause());
            failure = new IOException("failed to store part of the file: " + cause.getMessage(), cause);
            throw failure;
        } catch (InterruptedException e) {
            // The piece is still in flight. The thread that closes the file waits for it.
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while storing part of the file");
        }
    }

    /**
     * Flushes the remaining data and returns all chunks stored since the last call. The caller must add them to an
     * entry or discard them.
     */
    List<FileChunk> take(EntryPath path, Clock timestamps) throws IOException {
        flush(path, timestamps);
        while (!inFlight.isEmpty()) collect();
        List<FileChunk> taken = List.copyOf(stored);
        stored.clear();
        return taken;
    }

    /** Drops all buffered data and deletes the stored chunks. */
    void discard() throws IOException {
        length = 0;
        while (!inFlight.isEmpty()) {
            try {
                collect();
            } catch (InterruptedIOException e) {
                break;
            } catch (IOException _) {
                // A failed upload leaves no chunks to delete.
            }
        }
        inFlight.clear();
        List<FileChunk> unused = List.copyOf(stored);
        stored.clear();
        failure = null;
        if (!unused.isEmpty()) files.discard(unused);
    }
}
