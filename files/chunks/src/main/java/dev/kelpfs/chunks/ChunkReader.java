package dev.kelpfs.chunks;

import dev.kelpfs.wire.filer.FileChunk;
import java.io.InputStream;
import java.util.List;
import java.util.concurrent.Executor;

/**
 * Reads byte ranges of files that consist of chunks, and prefetches the next chunks. Safe for all threads.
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
     * @param memory shared with others; taken for encrypted chunks, which can only be read as a whole
     * @param threads for prefetching; the tasks block on the network
     */
    public ChunkReader(ChunkStore store, ChunkMemory memory, Executor threads) {
        this.contents = new ChunkContents(store);
        this.manifests = new ChunkManifests(store);
        this.memory = memory;
        this.threads = threads;
    }

    /**
     * Opens a byte range of a file. Holes are read as zeros. No request is sent before the first read.
     *
     * @param chunks of the entry; manifests may be among them
     * @param offset first byte
     * @param length number of bytes; the stream has exactly this many
     * @return for one thread, must be closed; a read fails if a chunk is lost, or shorter than its entry says
     */
    public InputStream open(List<FileChunk> chunks, long offset, long length) {
        if (offset < 0 || length < 0 || offset + length < 0) {
            throw new IllegalArgumentException("invalid file range: " + length + " bytes at offset " + offset);
        }
        FileExtents extents = new FileExtents(manifests, chunks, offset, offset + length);
        return new ChunkInputStream(contents, memory, threads, extents, offset, offset + length, reads.begin(chunks));
    }

    /** The chunks of all streams that are open. */
    public ReadsInProgress reads() {
        return reads;
    }
}
