package dev.kelpfs.mount.data;

import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import java.util.List;

/** Computes a file's chunk list after applying uncommitted changes. Stateless. */
final class ChangedChunks {
    private ChangedChunks() {}

    /**
     * Truncates a file, then adds chunks; later chunks override earlier ones where they overlap.
     *
     * @param truncateTo the length to truncate the existing content to; pass a value larger than the file size to skip
     *     truncation
     */
    static Entry apply(Entry entry, long truncateTo, List<FileChunk> added) {
        Entry.Builder all = entry.toBuilder().clearChunks();
        long latest = 0;
        for (FileChunk chunk : entry.getChunksList()) {
            latest = Math.max(latest, chunk.getModifiedTsNs());
            if (chunk.getOffset() >= truncateTo) continue;
            all.addChunks(
                    chunk.getOffset() + chunk.getSize() <= truncateTo
                            ? chunk
                            : chunk.toBuilder()
                                    .setSize(truncateTo - chunk.getOffset())
                                    .build());
        }
        for (FileChunk chunk : added) {
            latest = Math.max(latest + 1, chunk.getModifiedTsNs());
            all.addChunks(chunk.toBuilder().setModifiedTsNs(latest));
        }
        return all.build();
    }
}
