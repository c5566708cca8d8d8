package dev.kelpfs.filesystem.open;

import dev.kelpfs.wire.filer.FileChunk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Cuts the end off a list of chunks. Pure. */
final class ChunkCut {
    private ChunkCut() {}

    /**
     * The chunks of the first bytes of a file. The last one says that it is shorter than it is, and has no digest any more.
     *
     * @throws IOException if a chunk manifest would have to be cut
     */
    static List<FileChunk> at(List<FileChunk> chunks, long end) throws IOException {
        List<FileChunk> kept = new ArrayList<>(chunks.size());
        for (FileChunk chunk : chunks) {
            if (chunk.getOffset() >= end) continue;
            if (chunk.getOffset() + chunk.getSize() <= end) {
                kept.add(chunk);
            } else if (chunk.getIsChunkManifest()) {
                throw new IOException("a file with this many chunks can be truncated to 0, but not to " + end + " bytes");
            } else {
                kept.add(chunk.toBuilder().setSize(end - chunk.getOffset()).clearETag().build());
            }
        }
        return List.copyOf(kept);
    }
}
