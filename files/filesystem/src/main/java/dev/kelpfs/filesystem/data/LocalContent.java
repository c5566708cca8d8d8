package dev.kelpfs.filesystem.data;

import dev.kelpfs.chunks.ChunkStore;
import dev.kelpfs.chunks.ReadsInProgress;
import dev.kelpfs.chunks.VisibleChunks;
import dev.kelpfs.chunks.VisibleChunks.Extent;
import dev.kelpfs.content.ContentSource;
import dev.kelpfs.core.FileId;
import dev.kelpfs.entry.ChunkIds;
import dev.kelpfs.http.BodySink;
import dev.kelpfs.wire.filer.FileChunk;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * File content that is sent with zero-copy I/O for chunks on the in-process volume server.
 *
 * @param chunks the chunks, without manifests
 * @param fallback sends holes, encrypted chunks and chunks on other servers
 * @param reads prevents the chunks from being deleted while they are sent
 */
public record LocalContent(List<FileChunk> chunks, LocalVolumes local, ContentSource fallback, ReadsInProgress reads)
        implements ContentSource {
    /** Files up to this size are held in memory while they are sent. */
    private static final int SMALL_BYTES = 64 << 10;

    /**
     * Returns the id of the single chunk that holds a small file's entire content, or empty for any other file.
     *
     * @param bytes the file length
     */
    public static Optional<FileId> onlyChunk(List<FileChunk> chunks, long bytes) {
        if (chunks.size() != 1) return Optional.empty();
        FileChunk chunk = chunks.getFirst();
        boolean isPlain = chunk.getOffset() == 0
                && !chunk.getIsChunkManifest()
                && !chunk.getIsCompressed()
                && chunk.getCipherKey().isEmpty();
        boolean isSmall = chunk.getSize() > 0 && chunk.getSize() <= SMALL_BYTES;
        return isPlain && isSmall && bytes == chunk.getSize() ? ChunkIds.of(chunk) : Optional.empty();
    }

    @Override
    public long bytes() {
        return fallback.bytes();
    }

    @Override
    public void writeTo(BodySink sink, long from, long count) throws IOException, InterruptedException {
        try (ReadsInProgress.ReadHandle _ = reads.begin(chunks)) {
            send(sink, from, from + count);
        }
    }

    private void send(BodySink sink, long from, long end) throws IOException, InterruptedException {
        long sent = from;
        for (Extent extent : VisibleChunks.between(chunks, from, end)) {
            Optional<FileId> id =
                    extent.chunk().getCipherKey().isEmpty() ? ChunkIds.of(extent.chunk()) : Optional.empty();
            if (id.isEmpty()) continue;
            if (sent < extent.start()) fallback.writeTo(sink, sent, extent.start() - sent);
            sent = extent.start()
                    + local.send(
                            id.get(),
                            ChunkStore.expected(extent.chunk()),
                            extent.offsetInChunk(),
                            extent.length(),
                            sink);
        }
        if (sent < end) fallback.writeTo(sink, sent, end - sent);
    }

    @Override
    public void close() {
        fallback.close();
    }
}
