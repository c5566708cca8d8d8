package dev.kelpfs.fs;

import com.google.protobuf.ByteString;
import dev.kelpfs.chunks.VisibleChunks;
import dev.kelpfs.chunks.VisibleChunks.Extent;
import dev.kelpfs.wire.filer.Entry;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;

/** Reads ranges of an entry whose chunks may lie on top of inline content, as in an open file. Thread-safe. */
record StoredBytes(FileApi files) {
    private static final int COPY_BUFFER_BYTES = 64 << 10;

    /** Fills a buffer with the bytes from an offset. Those past the file's data are zeros. */
    void read(Entry stored, long offset, ByteBuffer to) throws IOException {
        ByteBuffer range = to.slice();
        ByteString inline = stored.getContent();
        readChunks(
                inline.isEmpty()
                        ? stored
                        : stored.toBuilder().clearContent().clearRemoteEntry().build(),
                offset,
                to);
        long end = Math.min(inline.size(), offset + range.limit());
        if (offset >= end) return;
        // Inline content shows wherever no chunk covers it.
        long at = offset;
        for (Extent covered : VisibleChunks.between(stored.getChunksList(), offset, end)) {
            inline.substring((int) at, (int) covered.start()).copyTo(range.position((int) (at - offset)));
            at = covered.end();
        }
        inline.substring((int) at, (int) end).copyTo(range.position((int) (at - offset)));
    }

    private void readChunks(Entry stored, long offset, ByteBuffer to) throws IOException {
        try (InputStream in = files.open(stored, offset, to.remaining())) {
            byte[] piece = new byte[Math.min(COPY_BUFFER_BYTES, to.remaining())];
            while (to.hasRemaining()) {
                int count = in.read(piece, 0, Math.min(piece.length, to.remaining()));
                if (count < 0)
                    throw new EOFException(stored.getName() + " is truncated: " + to.remaining() + " bytes missing");
                to.put(piece, 0, count);
            }
        }
    }
}
