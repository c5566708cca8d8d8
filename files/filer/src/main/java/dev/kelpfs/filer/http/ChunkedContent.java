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
            byte[] buffer = new byte[(int) Math.min(count, sink.pieceBytes())];
            for (long remaining = count; remaining > 0; ) {
                int bytesRead = in.readNBytes(buffer, 0, (int) Math.min(remaining, buffer.length));
                if (bytesRead == 0) throw new EOFException("file is truncated: " + remaining + " bytes missing");
                sink.write(ByteBuffer.wrap(buffer, 0, bytesRead));
                remaining -= bytesRead;
            }
        }
    }

    @Override
    public void close() {
        // No resources are held between calls.
    }
}
