package dev.kelpfs.chunks;

import dev.kelpfs.client.Placement;
import dev.kelpfs.core.ExpectedChunk;
import dev.kelpfs.core.FileId;
import dev.kelpfs.wire.filer.FileChunk;
import java.io.IOException;
import java.io.InputStream;
import java.util.Collection;
import java.util.Optional;

/**
 * Stores, reads and deletes chunks on volume servers. Implementations retry and fail over between replicas within a
 * bounded time. Thread-safe; all methods block.
 */
public interface ChunkStore {
    /**
     * The stored form of a chunk.
     *
     * @param bytes must not be modified until {@link ChunkStore#put} returns; an abandoned write may read them later
     * @param gzipped whether the bytes are gzipped; readers get the uncompressed content
     * @param synced whether all replicas must sync the chunk before it is acknowledged
     * @param whenUnused lets the owner reuse the bytes; a store may run it before {@link ChunkStore#put} returns, if it
     *     is certain that nothing will read them again
     */
    record StoredForm(byte[] bytes, boolean gzipped, boolean synced, Runnable whenUnused) {
        /** Creates a chunk whose bytes are never reused. */
        public StoredForm(byte[] bytes, boolean gzipped, boolean synced) {
            this(bytes, gzipped, synced, () -> {});
        }
    }

    /**
     * Stores a chunk under a new id.
     *
     * @throws IOException if the chunk could not be stored; any replicas already written are deleted unless their
     *     servers are unreachable
     */
    FileId put(StoredForm chunk, Placement placement) throws IOException;

    /**
     * Like {@link #put}, for a chunk that is not encrypted.
     *
     * @return empty if nothing was sent, because this store accepts only encrypted chunks
     */
    default Optional<FileId> putPlaintext(StoredForm chunk, Placement placement) throws IOException {
        return Optional.of(put(chunk, placement));
    }

    /**
     * Opens a byte range of a chunk. The stream ends early if the chunk is shorter than the range.
     *
     * @param expected see {@link #expected}
     * @param offset offset into the uncompressed chunk, in bytes
     * @param length at least 1
     * @throws IOException if the chunk does not exist or none of its replicas could be read
     */
    InputStream open(FileId id, ExpectedChunk expected, long offset, long length) throws IOException;

    /** Returns what a chunk list records about the file that holds a chunk. */
    static ExpectedChunk expected(FileChunk chunk) {
        // The size of these chunks is not that of their files. They fail to decrypt or parse if they are misread.
        if (chunk.getIsChunkManifest() || !chunk.getCipherKey().isEmpty()) return ExpectedChunk.UNKNOWN;
        // A truncated chunk has no ETag. Its size may equal that of the gzip that a server stored without being asked.
        if (chunk.getETag().isEmpty() && !chunk.getIsCompressed()) return ExpectedChunk.UNKNOWN;
        return new ExpectedChunk(chunk.getSize(), chunk.getIsCompressed());
    }

    /** Deletes unused chunks. Never fails: chunks on unreachable servers remain as garbage. */
    void discard(Collection<FileId> ids);
}
