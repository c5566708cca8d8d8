package dev.kelpfs.mount.data;

import dev.kelpfs.mount.data.DirtySegments.Segment;
import dev.kelpfs.mount.filer.ClusterFiles;
import dev.kelpfs.wire.filer.FileChunk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;

/** An in-flight upload of a file segment to the volume servers. The bytes stay in memory until the upload succeeds. */
final class SegmentUpload {
    final Segment segment;
    private final ClusterFiles remote;
    private final Executor threads;
    private CompletableFuture<FileChunk> chunk;

    private SegmentUpload(Segment segment, ClusterFiles remote, Executor threads, CompletableFuture<FileChunk> chunk) {
        this.segment = segment;
        this.remote = remote;
        this.threads = threads;
        this.chunk = chunk;
    }

    /**
     * Starts an upload.
     *
     * @param path the file's path, which determines data placement
     */
    static SegmentUpload start(String path, Segment segment, boolean synced, ClusterFiles remote, Executor threads) {
        return new SegmentUpload(segment, remote, threads, begin(path, segment, synced, remote, threads));
    }

    private static CompletableFuture<FileChunk> begin(
            String path, Segment segment, boolean synced, ClusterFiles remote, Executor threads) {
        return CompletableFuture.supplyAsync(
                () -> {
                    byte[] content = segment.content.length == segment.length
                            ? segment.content
                            : Arrays.copyOf(segment.content, segment.length);
                    try {
                        return remote.store(path, content, segment.start, synced);
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                },
                threads);
    }

    boolean isStored() {
        return chunk.isDone() && !chunk.isCompletedExceptionally();
    }

    boolean hasFailed() {
        return chunk.isCompletedExceptionally();
    }

    /** Restarts the upload if it has failed. */
    void restart(String path, boolean synced) {
        if (hasFailed()) chunk = begin(path, segment, synced, remote, threads);
    }

    /** Waits for the upload to complete. */
    FileChunk await() throws IOException {
        try {
            return chunk.join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof UncheckedIOException notStored) throw notStored.getCause();
            throw e;
        }
    }
}
