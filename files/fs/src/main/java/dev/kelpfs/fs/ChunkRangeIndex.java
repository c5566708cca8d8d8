package dev.kelpfs.fs;

import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;

/**
 * Finds the chunks for a byte range, so that a read from a large file does not scan thousands of chunks. Immutable.
 *
 * @param isOrdered whether the chunks are sorted and non-overlapping
 */
record ChunkRangeIndex(Entry file, boolean isOrdered) {
    /** Chunk count up to which a linear scan is used instead of a binary search. */
    private static final int LINEAR_SCAN_LIMIT = 8;

    static ChunkRangeIndex of(Entry file) {
        long end = 0;
        boolean isOrdered =
                file.getChunksCount() > LINEAR_SCAN_LIMIT && file.getContent().isEmpty();
        for (int i = 0; isOrdered && i < file.getChunksCount(); i++) {
            FileChunk chunk = file.getChunks(i);
            isOrdered = chunk.getOffset() >= end && chunk.getSize() > 0;
            end = chunk.getOffset() + chunk.getSize();
        }
        return new ChunkRangeIndex(file, isOrdered && end > 0);
    }

    /** Returns an entry that contains at least the chunks overlapping a range. */
    Entry between(long from, long to) {
        if (!isOrdered) return file;
        int first = 0;
        for (int high = file.getChunksCount(); first < high; ) {
            int middle = (first + high) >>> 1;
            FileChunk chunk = file.getChunks(middle);
            if (chunk.getOffset() + chunk.getSize() <= from) first = middle + 1;
            else high = middle;
        }
        Entry.Builder part = Entry.newBuilder().setName(file.getName()).putAllExtended(file.getExtendedMap());
        for (int i = first; i < file.getChunksCount() && file.getChunks(i).getOffset() < to; i++)
            part.addChunks(file.getChunks(i));
        return part.build();
    }
}
