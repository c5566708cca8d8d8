package dev.kelpfs.chunks;

import dev.kelpfs.chunks.VisibleChunks.Extent;
import dev.kelpfs.wire.filer.FileChunk;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Iterates over the visible extents in a byte range of a file. Manifests are loaded on demand and dropped once passed,
 * so memory use does not grow with file size. Not thread-safe.
 */
final class FileExtents {
    private final ChunkManifests manifests;
    private final List<FileChunk> chunks;
    private final long end;
    private final Deque<Extent> resolved = new ArrayDeque<>();
    /** End offset of the range whose extents have been resolved. */
    private long position;

    FileExtents(ChunkManifests manifests, List<FileChunk> chunks, long start, long end) {
        this.manifests = manifests;
        this.chunks = chunks;
        this.position = start;
        this.end = end;
    }

    /** Returns the next extent, or null if only a hole remains. */
    @Nullable
    Extent next() throws IOException {
        while (resolved.isEmpty() && position < end) {
            long stop = nextBoundary();
            resolved.addAll(VisibleChunks.between(manifests.resolve(chunks, position, stop), position, stop));
            position = stop;
        }
        return resolved.poll();
    }

    /** Returns the next offset at which a manifest begins or ends. */
    private long nextBoundary() {
        long next = end;
        for (FileChunk chunk : chunks) {
            if (!chunk.getIsChunkManifest()) continue;
            if (chunk.getOffset() > position) next = Math.min(next, chunk.getOffset());
            long chunkEnd = VisibleChunks.endOf(chunk);
            if (chunkEnd > position) next = Math.min(next, chunkEnd);
        }
        return next;
    }
}
