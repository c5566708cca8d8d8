package dev.kelpfs.filer.http;

import dev.kelpfs.content.ContentSource;
import dev.kelpfs.http.BodySink;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;

/** File content stored on volume servers or in remote storage, fetched as it is sent. */
record ChunkedContent(Opener opener, long bytes) implements ContentSource {
    /** Opens a byte range of the file. */
    @FunctionalInterface
    interface Opener {
        InputStream open(long offset, long length) throws IOException;
    }

    @Override
    public void writeTo(BodySink sink, long from, long count) throws IOException, InterruptedException {
        try (InputStream in = opener.open(from, count)) {
            byte[] piece = new byte[(int) Math.min(count, sink.pieceBytes())];
            for (long left = count; left > 0; ) {
                int got = in.readNBytes(piece, 0, (int) Math.min(left, piece.length));
                if (got == 0) throw new EOFException("file is truncated: " + left + " bytes missing");
                sink.write(ByteBuffer.wrap(piece, 0, got));
                left -= got;
            }
        }
    }

    @Override
    public void close() {
        // No resources are held between calls.
    }
}
