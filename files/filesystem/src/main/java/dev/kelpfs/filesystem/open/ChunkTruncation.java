package dev.kelpfs.filesystem.open;

import dev.kelpfs.wire.filer.FileChunk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Truncates a list of chunks. Stateless. */
final class ChunkTruncation {
    private ChunkTruncation() {}

    /**
     * Returns the chunks that cover the file up to offset {@code end}. A chunk that straddles the offset is shortened
     * and loses its ETag.
     *
     * @throws IOException if a chunk manifest would have to be split
     */
    static List<FileChunk> at(List<FileChunk> chunks, long end) throws IOException {
        List<FileChunk> kept = new ArrayList<>(chunks.size());
        for (FileChunk chunk : chunks) {
            if (chunk.getOffset() >= end) continue;
            if (chunk.getOffset() + chunk.getSize() <= end) {
                kept.add(chunk);
            } else if (chunk.getIsChunkManifest()) {
                throw new IOException(
                        "a file with this many chunks can be truncated to 0, but not to " + end + " bytes");
            } else {
                kept.add(chunk.toBuilder()
                        .setSize(end - chunk.getOffset())
                        .clearETag()
                        .build());
            }
        }
        return List.copyOf(kept);
    }
}
