package dev.kelpfs.mount.data;

import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;

/**
 * Finds the chunks for a part of a file, so that a read of a large one does not look at all of its thousands of chunks. Immutable.
 *
 * @param isOrdered whether the chunks lie one behind the other
 */
record ChunksByPlace(Entry file, boolean isOrdered) {
    /** For so few, a search saves nothing. */
    private static final int FEW = 8;

    static ChunksByPlace of(Entry file) {
        long end = 0;
        boolean isOrdered = file.getChunksCount() > FEW;
        for (int i = 0; isOrdered && i < file.getChunksCount(); i++) {
            FileChunk chunk = file.getChunks(i);
            isOrdered = chunk.getOffset() >= end && chunk.getSize() > 0;
            end = chunk.getOffset() + chunk.getSize();
        }
        return new ChunksByPlace(file, isOrdered && end > 0);
    }

    /** The file with at least the chunks that have bytes of a range. */
    Entry between(long from, long to) {
        if (!isOrdered) return file;
        int first = 0;
        for (int behind = file.getChunksCount(); first < behind; ) {
            int middle = (first + behind) >>> 1;
            FileChunk chunk = file.getChunks(middle);
            if (chunk.getOffset() + chunk.getSize() <= from) first = middle + 1;
            else behind = middle;
        }
        Entry.Builder part = Entry.newBuilder().setName(file.getName());
        for (int i = first; i < file.getChunksCount() && file.getChunks(i).getOffset() < to; i++) part.addChunks(file.getChunks(i));
        return part.build();
    }
}
