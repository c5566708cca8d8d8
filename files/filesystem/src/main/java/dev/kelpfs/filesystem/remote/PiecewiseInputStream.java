package dev.kelpfs.filesystem.remote;

import dev.kelpfs.core.BulkInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;

/**
 * Reads a file as a sequence of pieces, opening each piece lazily when the previous one is exhausted. Not thread-safe.
 */
final class PiecewiseInputStream extends BulkInputStream {
    /** Opens the piece that starts at an offset. The returned stream yields between 1 and {@code length} bytes. */
    @FunctionalInterface
    interface Pieces {
        InputStream open(long offset, long length) throws IOException;
    }

    private final Pieces pieces;
    private final long end;
    private long position;
    private InputStream piece = InputStream.nullInputStream();

    PiecewiseInputStream(long offset, long length, Pieces pieces) {
        this.position = offset;
        this.end = offset + length;
        this.pieces = pieces;
    }

    @Override
    public int read(byte[] target, int from, int length) throws IOException {
        if (length == 0) return 0;
        if (position == end) return -1;
        int maxBytes = (int) Math.min(length, end - position);
        int bytesRead = piece.read(target, from, maxBytes);
        if (bytesRead < 0) {
            piece.close();
            piece = pieces.open(position, end - position);
            bytesRead = piece.read(target, from, maxBytes);
            if (bytesRead < 0) throw new EOFException("file is truncated: " + (end - position) + " bytes missing");
        }
        position += bytesRead;
        return bytesRead;
    }

    @Override
    public void close() throws IOException {
        piece.close();
    }
}
