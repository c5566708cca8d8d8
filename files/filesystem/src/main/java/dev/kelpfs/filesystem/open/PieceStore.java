package dev.kelpfs.filesystem.open;

import dev.kelpfs.chunks.WriteTerms;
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
 * Collects writes that follow each other into pieces, and stores these as chunks while the next ones are collected. For one thread at a
 * time.
 */
final class PieceStore {
    private static final int MOST_BYTES = 4 << 20;
    private static final int FIRST_BYTES = 64 << 10;
    /** Pieces that are on their way to volume servers. With the one that is collected they take at most 12 MiB. */
    private static final int MOST_STORING = 2;

    private final FileTree files;
    private final List<FileChunk> stored = new ArrayList<>();
    private final Deque<FutureTask<List<FileChunk>>> storing = new ArrayDeque<>();
    private byte[] piece = new byte[0];
    private int length;
    private long start;
    /** Why a piece is missing. Nothing that was written since {@link #take} can become a file then. */
    private @Nullable IOException failure;

    PieceStore(FileTree files) {
        this.files = files;
    }

    /** Whether nothing was written since {@link #take}. */
    boolean isEmpty() {
        return length == 0 && storing.isEmpty() && stored.isEmpty() && failure == null;
    }

    /** @param newest time of the newest chunk; later ones hide it */
    void write(EntryPath path, byte[] data, int from, int count, long offset, Clock newest) throws IOException {
        int done = 0;
        while (done < count) {
            long at = offset + done - start;
            if (length > 0 && (at < 0 || at > length || at == MOST_BYTES)) flush(path, newest);
            if (length == 0) start = offset + done;
            int place = (int) (offset + done - start);
            int copied = Math.min(count - done, MOST_BYTES - place);
            if (place + copied > piece.length) {
                piece = Arrays.copyOf(piece, Math.min(MOST_BYTES, Math.max(FIRST_BYTES, Math.max(place + copied, piece.length * 2))));
            }
            System.arraycopy(data, from + done, piece, place, copied);
            length = Math.max(length, place + copied);
            done += copied;
        }
    }

    /** Gives each chunk a later time than all before it, in nanoseconds since 1970. */
    @FunctionalInterface
    interface Clock {
        long next();
    }

    private void flush(EntryPath path, Clock newest) throws IOException {
        if (failure != null) throw new IOException(failure.getMessage(), failure);
        if (length == 0) return;
        while (storing.size() >= MOST_STORING) collect();
        byte[] data = piece;
        int bytes = length;
        piece = new byte[0];
        length = 0;
        WriteTerms terms = WriteTerms.of("", bytes).at(start).modified(newest.next());
        FutureTask<List<FileChunk>> task =
                new FutureTask<>(() -> files.store(path, new ByteArrayInputStream(data, 0, bytes), terms).chunks());
        storing.add(task);
        Thread.ofVirtual().name("kelp-piece").start(task);
    }

    private void collect() throws IOException {
        FutureTask<List<FileChunk>> oldest = storing.element();
        try {
            stored.addAll(oldest.get());
            storing.remove();
        } catch (ExecutionException failed) {
            storing.remove();
            Throwable cause = Objects.requireNonNull(failed.getCause());
            failure = new IOException("failed to store part of the file: " + cause.getMessage(), cause);
            throw failure;
        } catch (InterruptedException interrupted) {
            // The piece is still on its way. Whoever closes the file waits for it.
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while storing part of the file");
        }
    }

    /** Stores what is left and returns all chunks since the last call. The caller must put them into an entry or discard them. */
    List<FileChunk> take(EntryPath path, Clock newest) throws IOException {
        flush(path, newest);
        while (!storing.isEmpty()) collect();
        List<FileChunk> taken = List.copyOf(stored);
        stored.clear();
        return taken;
    }

    /** Forgets everything, and deletes what was stored. */
    void discard() throws IOException {
        length = 0;
        while (!storing.isEmpty()) {
            try {
                collect();
            } catch (InterruptedIOException stopping) {
                break;
            } catch (IOException _) {
                // A piece that failed has left nothing behind.
            }
        }
        storing.clear();
        List<FileChunk> unused = List.copyOf(stored);
        stored.clear();
        failure = null;
        if (!unused.isEmpty()) files.discard(unused);
    }
}
