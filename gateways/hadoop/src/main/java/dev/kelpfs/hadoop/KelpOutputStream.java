package dev.kelpfs.hadoop;

import com.google.protobuf.ByteString;
import dev.kelpfs.core.Rejection;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.entry.ChunkIds;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.kelp.ContentPiece;
import dev.kelpfs.wire.kelp.ContentWrite;
import dev.kelpfs.wire.kelp.EntryOutcome;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.hadoop.fs.StreamCapabilities;
import org.apache.hadoop.fs.Syncable;
import org.apache.hadoop.fs.statistics.IOStatistics;
import org.apache.hadoop.fs.statistics.IOStatisticsSource;
import org.jspecify.annotations.Nullable;

/**
 * Writes one file. Full blocks are uploaded in the background while the next one fills, and readers see the bytes after
 * a flush. The buffer grows as needed.
 *
 * <p>This stream is the file's exclusive writer: if another client opens the file for writing, renames or deletes it,
 * or recovers its lease, the next flush fails and nothing is written to the old path. Thread-safe.
 */
final class KelpOutputStream extends OutputStream implements Syncable, StreamCapabilities, IOStatisticsSource {
    private static final byte[] NONE = new byte[0];
    private static final int INITIAL_BYTES = 4 << 10;
    private static final int MAX_UPLOADS = 4;
    /**
     * Maximum size of a piece sent inline through the filer. Larger pieces are uploaded directly to the volume servers.
     */
    private static final int MAX_PIECE_BYTES = 256 << 10;
    /**
     * Maximum number of uploaded but uncommitted chunks. At this limit they are committed to the file without waiting
     * for a flush.
     */
    private static final int MAX_UNCOMMITTED = 256;

    private final Filer filer;
    private final String path;
    private final ByteString writer;
    private final StreamStatistics statistics;
    private final int blockBytes;
    private final long start;
    private final FlushedPieces flushed = new FlushedPieces();
    private final Deque<Upload> uploads = new ArrayDeque<>();
    /** Chunks that have been uploaded but not yet added to the file. */
    private final List<FileChunk> stored = new ArrayList<>();
    /** Volumes that hold unsynced data. */
    private final Set<VolumeId> volumes = new HashSet<>();

    private byte[] block = NONE;
    /**
     * The buffer of a finished upload, reused for the next block because arrays of this size are costly to
     * garbage-collect.
     */
    private byte[] spare = NONE;

    private int length;
    private long blockStart;
    /** Set by the first {@link #hsync}. From then on, every upload waits for an fsync on all replicas. */
    private boolean synced;

    private @Nullable IOException failure;
    private boolean closed;

    /** An in-flight upload of a full block. */
    private record Upload(byte[] block, CompletableFuture<FileChunk> chunk) {}

    /**
     * Creates a stream.
     *
     * @param writer the value of the file's {@link EntryAttributes#WRITER_KEY} extended attribute
     * @param start the current file length
     */
    KelpOutputStream(Filer filer, String path, ByteString writer, long start, StreamStatistics statistics) {
        this.filer = filer;
        this.path = path;
        this.writer = writer;
        this.start = start;
        this.blockStart = start;
        this.statistics = statistics;
        this.blockBytes = filer.chunkBytes();
    }

    @Override
    public synchronized void write(int one) throws IOException {
        write(new byte[] {(byte) one}, 0, 1);
    }

    @Override
    public synchronized void write(byte[] from, int offset, int count) throws IOException {
        Objects.checkFromIndexSize(offset, count, from.length);
        requireOpen();
        int done = 0;
        while (done < count) {
            int part = Math.min(count - done, blockBytes - length);
            reserve(length + part);
            System.arraycopy(from, offset + done, block, length, part);
            length += part;
            done += part;
            if (length == blockBytes) storeBlock();
        }
        statistics.add(count);
    }

    /** Does nothing, because each flush would cost a request. Use {@link #hflush} to make data visible to readers. */
    @Override
    public void flush() {}

    @Override
    public synchronized void hflush() throws IOException {
        requireOpen();
        attempt(() -> addAll(false, false));
    }

    @Override
    public synchronized void hsync() throws IOException {
        requireOpen();
        attempt(() -> {
            if (!synced) syncEarlier();
            addAll(false, true);
        });
    }

    @Override
    public synchronized void close() throws IOException {
        if (closed) return;
        closed = true;
        try {
            if (failure != null) throw earlierFailure(failure);
            addAll(true, synced);
        } catch (IOException e) {
            if (failure == null) discardUnused(e);
            throw e;
        } finally {
            block = NONE;
            spare = NONE;
        }
    }

    @Override
    public boolean hasCapability(String capability) {
        return switch (capability.toLowerCase(Locale.ROOT)) {
            case "hflush", StreamCapabilities.HSYNC, StreamCapabilities.IOSTATISTICS -> true;
            default -> false;
        };
    }

    @Override
    public IOStatistics getIOStatistics() {
        return statistics.own();
    }

    private void reserve(int bytes) {
        if (bytes <= block.length) return;
        int larger = Math.max(INITIAL_BYTES, Math.max(bytes, 2 * block.length));
        if (length == 0 && spare.length > 0) {
            block = spare;
            spare = NONE;
            return;
        }
        // A writer that has filled one block is likely to fill the next, so allocate it in full.
        block = Arrays.copyOf(block, blockStart > start ? blockBytes : Math.min(blockBytes, larger));
    }

    /** Uploads the full block in the background, as one chunk that supersedes the flushed pieces. */
    private void storeBlock() throws IOException {
        attempt(() -> {
            awaitUploads(MAX_UPLOADS - 1);
            uploads.add(new Upload(block, filer.storeAsync(path, block, blockStart, synced)));
            blockStart += length;
            block = NONE;
            length = 0;
            flushed.clear();
            if (stored.size() >= MAX_UNCOMMITTED) commit(false, false, ContentPiece.getDefaultInstance());
        });
    }

    /** Adds everything written so far to the file. */
    private void addAll(boolean last, boolean durable) throws IOException {
        if (length == flushed.end()) {
            commit(last, durable, ContentPiece.getDefaultInstance());
            return;
        }
        int from = flushed.flush(length);
        byte[] bytes = Arrays.copyOfRange(block, from, length);
        if (bytes.length <= MAX_PIECE_BYTES) {
            commit(last, durable, filer.piece(bytes, blockStart + from, synced));
        } else {
            add(filer.store(path, bytes, blockStart + from, synced));
            commit(last, durable, ContentPiece.getDefaultInstance());
        }
    }

    /** Syncs the data uploaded before the first hsync, which may exist only in the volume servers' memory. */
    private void syncEarlier() throws IOException {
        awaitUploads(0);
        synced = true;
        try {
            filer.sync(path, volumes);
        } catch (IOException e) {
            rewriteSynced();
        }
    }

    /** Rewrites the data with sync enabled, as a fallback for volumes that have become read-only. */
    private void rewriteSynced() throws IOException {
        flushed.clear();
        if (blockStart == start) return;
        commit(false, false, ContentPiece.getDefaultInstance());
        Entry file = filer.find(path).orElseThrow(() -> new FileNotFoundException(path + " was moved or deleted"));
        stored.addAll(filer.copy(path, file, start, blockStart, true));
    }

    /**
     * Adds all uploaded chunks to the file.
     *
     * @param piece data for the filer to store in the same request; may be empty
     */
    private void commit(boolean last, boolean durable, ContentPiece piece) throws IOException {
        awaitUploads(0);
        if (stored.isEmpty() && piece.getContent().isEmpty() && !last && !durable) return;
        EntryOutcome outcome = filer.write(ContentWrite.newBuilder()
                .setPath(path)
                .setWriter(writer)
                .addAllChunks(stored)
                .setPiece(piece)
                .setLast(last)
                .setDurable(durable)
                .build());
        stored.clear();
        if (outcome.hasStored()) trackVolume(outcome.getStored());
    }

    /** Waits until no more than the given number of uploads are in flight. */
    private void awaitUploads(int maxInFlight) throws IOException {
        while (uploads.size() > maxInFlight) {
            Upload first = uploads.remove();
            add(Filer.await(first.chunk));
            spare = first.block;
        }
    }

    private void add(FileChunk chunk) {
        stored.add(chunk);
        trackVolume(chunk);
    }

    private void trackVolume(FileChunk chunk) {
        if (!synced) ChunkIds.of(chunk).ifPresent(id -> volumes.add(id.volume()));
    }

    private void requireOpen() throws IOException {
        if (closed) throw new IOException(path + ": stream is closed");
        if (failure != null) throw earlierFailure(failure);
    }

    /** A write operation. If it fails, the stream becomes unusable, because bytes may be missing from the file. */
    @FunctionalInterface
    private interface Attempt {
        void run() throws IOException;
    }

    private void attempt(Attempt attempt) throws IOException {
        boolean isDone = false;
        try {
            attempt.run();
            isDone = true;
        } catch (IOException e) {
            failure = e;
            discardUnused(e);
            throw e;
        } finally {
            if (!isDone) {
                // Record unchecked exceptions too, so that a later close cannot report success after data was lost.
                if (failure == null)
                    failure = new IOException("unexpected error; see the exception thrown by the earlier call");
                statistics.addFailure();
            }
        }
    }

    /** Deletes uploaded chunks that can no longer be committed, for example because the file was deleted. */
    private void discardUnused(IOException failed) {
        boolean isCertain = failed instanceof FileNotFoundException
                || (failed instanceof Rejection rejection && rejection.changedNothing());
        while (!uploads.isEmpty()) {
            try {
                stored.add(Filer.await(uploads.remove().chunk));
            } catch (IOException | RuntimeException e) {
                failed.addSuppressed(e);
            }
        }
        try {
            if (isCertain && !stored.isEmpty()) filer.discard(stored);
        } catch (IOException | RuntimeException e) {
            // volume.fsck will find the orphaned data.
            failed.addSuppressed(e);
        }
        stored.clear();
    }

    private IOException earlierFailure(IOException first) {
        String reason = path + ": an earlier write failed: " + first.getMessage();
        IOException repeated =
                first instanceof FileNotFoundException ? new FileNotFoundException(reason) : new IOException(reason);
        repeated.initCause(first);
        return repeated;
    }
}
