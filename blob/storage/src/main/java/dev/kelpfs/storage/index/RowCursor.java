package dev.kelpfs.storage.index;

import dev.kelpfs.disk.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;

/** A cursor over the rows of an index file, for comparing them with other data. Not thread-safe. */
public final class RowCursor {
    private static final int CHUNK_ROWS = 4096;

    private final DiskFile file;
    private final long rows;
    private final ByteBuffer chunk;
    private long chunkFrom;
    private long number = -1;

    /** Creates a cursor positioned before the first row. */
    public RowCursor(DiskFile file) throws IOException {
        this.file = file;
        this.rows = file.size() / IndexRow.BYTES;
        this.chunk = ByteBuffer.allocate(Math.clamp(rows, 1, CHUNK_ROWS) * IndexRow.BYTES)
                .limit(0);
    }

    /** Advances to the next row, or returns false if there is none. */
    public boolean next() throws IOException {
        if (number + 1 >= rows) {
            number = rows;
            return false;
        }
        number++;
        if ((number - chunkFrom) * IndexRow.BYTES >= chunk.limit()) {
            chunk.clear().limit((int) Math.min(CHUNK_ROWS, rows - number) * IndexRow.BYTES);
            IndexFile.fill(file, chunk, number * IndexRow.BYTES);
            chunkFrom = number;
        }
        return true;
    }

    /** Returns whether the cursor is positioned on a row, rather than before the first or after the last. */
    public boolean isOnRow() {
        return number >= 0 && number < rows;
    }

    /** Returns the row's zero-based position in the file, or the row count once past the last row. */
    public long number() {
        return number;
    }

    public long keyBits() {
        return IndexRow.keyBits(chunk, at());
    }

    /** Returns the current row's entry; see {@link IndexEntry}. */
    public long entry() {
        return IndexRow.entry(chunk, at());
    }

    private int at() {
        if (!isOnRow()) throw new IllegalStateException("cursor is not positioned on a row");
        return (int) (number - chunkFrom) * IndexRow.BYTES;
    }
}
