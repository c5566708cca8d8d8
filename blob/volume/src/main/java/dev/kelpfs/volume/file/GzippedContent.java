package dev.kelpfs.volume.file;

import dev.kelpfs.content.gzip.Gzip;
import dev.kelpfs.http.BodySink;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;

/**
 * Content that is stored gzipped and inflated on read. Every call starts inflating from the beginning.
 *
 * @param onClose runs when the content is closed
 */
record GzippedContent(NeedleContent file, Runnable onClose) implements UncompressedContent {
    @Override
    public long writeTo(BodySink sink, long from, long count) throws IOException, InterruptedException {
        long sent = 0;
        try (InputStream in = open(from)) {
            byte[] buffer = new byte[(int) Math.min(count, sink.pieceBytes())];
            while (sent < count) {
                int bytesRead = in.readNBytes(buffer, 0, (int) Math.min(count - sent, buffer.length));
                if (bytesRead == 0) break;
                sink.write(ByteBuffer.wrap(buffer, 0, bytesRead));
                sent += bytesRead;
            }
        }
        return sent;
    }

    @Override
    public InputStream open(long from) throws IOException {
        InputStream in = Gzip.inflating(file.open(0));
        boolean isOpen = false;
        try {
            in.skip(from);
            isOpen = true;
            return in;
        } finally {
            if (!isOpen) in.close();
        }
    }

    @Override
    public void close() {
        file.close();
        onClose.run();
    }
}
