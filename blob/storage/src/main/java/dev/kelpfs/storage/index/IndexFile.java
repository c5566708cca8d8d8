package dev.kelpfs.storage.index;

import dev.kelpfs.disk.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Reads an index file row by row. */
public final class IndexFile {
    private static final int CHUNK_ROWS = 16 * 1024;

    private IndexFile() {}

    /** Called for each row. */
    @FunctionalInterface
    public interface Rows {
        /**
         * Visits a row.
         *
         * @param number the row's zero-based position in the file
         */
        void row(long number, long keyBits, long entry) throws IOException;
    }

    /**
     * Reads complete rows from row {@code first} to the end of the file, skipping a trailing partial row.
     *
     * @return the number of complete rows in the file
     */
    public static long walk(DiskFile file, long first, Rows rows) throws IOException {
        long count = file.size() / IndexRow.BYTES;
        walk(file, first, count, rows);
        return count;
    }

    /** Reads the rows from {@code first} (inclusive) to {@code end} (exclusive), which must exist. */
    public static void walk(DiskFile file, long first, long end, Rows rows) throws IOException {
        ByteBuffer chunk = ByteBuffer.allocateDirect(Math.clamp(end - first, 1, CHUNK_ROWS) * IndexRow.BYTES);
        long at = first;
        while (at < end) {
            chunk.clear().limit((int) Math.min(end - at, CHUNK_ROWS) * IndexRow.BYTES);
            fill(file, chunk, at * IndexRow.BYTES);
            for (int i = 0; i < chunk.limit(); i += IndexRow.BYTES) {
                rows.row(at++, IndexRow.keyBits(chunk, i), IndexRow.entry(chunk, i));
            }
        }
    }

    static void fill(DiskFile file, ByteBuffer chunk, long offset) throws IOException {
        if (!file.fill(chunk, offset + chunk.position())) {
            throw new IOException("index file was truncated while reading at offset " + (offset + chunk.position()));
        }
    }
}
