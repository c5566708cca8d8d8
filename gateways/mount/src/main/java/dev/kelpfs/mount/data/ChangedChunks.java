package dev.kelpfs.mount.data;

import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import java.util.List;

/** Computes a file's chunk list after applying uncommitted changes. Stateless. */
final class ChangedChunks {
    private ChangedChunks() {}

    /**
     * Truncates a file, then adds chunks, each overriding all earlier ones.
     *
     * @param truncateTo the new length of the existing content; larger than the file to keep all of it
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
