package dev.kelpfs.chunks;

import dev.kelpfs.wire.filer.FileChunk;
import java.io.InputStream;
import java.util.List;
import java.util.concurrent.Executor;

/**
 * Reads byte ranges of chunked files, prefetching upcoming chunks. Thread-safe.
 *
 * <p>Source: docs/protocol/chunks.md, Reading a chunk.
 */
public final class ChunkReader {
    private final ChunkContents contents;
    private final ChunkManifests manifests;
    private final ChunkMemory memory;
    private final Executor threads;
    private final ReadsInProgress reads = new ReadsInProgress();

    /**
     * Creates a reader.
     *
     * @param memory the shared memory limit; used for encrypted chunks, which must be read in full
     * @param threads runs prefetches, which block on the network
     */
    public ChunkReader(ChunkStore store, ChunkMemory memory, Executor threads) {
        this.contents = new ChunkContents(store);
        this.manifests = new ChunkManifests(store);
        this.memory = memory;
        this.threads = threads;
    }

    /**
     * Opens a byte range of a file. Holes read as zeros. No request is sent until the first read.
     *
     * @param chunks the entry's chunks, which may include manifests
     * @param offset offset of the first byte
     * @param length the exact number of bytes in the stream
     * @return a stream that is not thread-safe and must be closed; reads fail if a chunk is missing or shorter than the
     *     entry declares
     */
    public InputStream open(List<FileChunk> chunks, long offset, long length) {
        if (offset < 0 || length < 0 || offset + length < 0) {
            throw new IllegalArgumentException("invalid file range: " + length + " bytes at offset " + offset);
        }
        FileExtents extents = new FileExtents(manifests, chunks, offset, offset + length);
        return new ChunkInputStream(contents, memory, threads, extents, offset, offset + length, reads.begin(chunks));
    }

    /** Returns the tracker for the chunks of all open streams. */
    public ReadsInProgress reads() {
        return reads;
    }
}
