package dev.kelpfs.content.gzip;

import dev.kelpfs.content.ContentSource;
import dev.kelpfs.http.BodySink;
import dev.kelpfs.http.HttpException;
import java.io.IOException;
import java.io.InputStream;
import java.util.function.Supplier;
import java.util.zip.GZIPInputStream;

/**
 * Decompresses gzip data for clients that do not accept gzip. The data is inflated twice: once to determine its length
 * and detect corruption before the first byte is sent, and again to send it. Memory use is small regardless of the
 * length.
 */
public final class InflatedContent implements ContentSource {
    private static final int PIECE_BYTES = 16 << 10;

    private final Supplier<InputStream> compressed;
    private final Runnable onClose;
    private final long bytes;

    private InflatedContent(Supplier<InputStream> compressed, Runnable onClose, long bytes) {
        this.compressed = compressed;
        this.onClose = onClose;
        this.bytes = bytes;
    }

    /**
     * Inflates the data once to determine its length.
     *
     * @param compressed opens a new stream of the compressed bytes on each call
     * @param onClose releases the source behind {@code compressed}; called by {@link #close}, or if this method throws
     * @throws IOException if the data is not a complete gzip stream
     * @throws HttpException 500 if it inflates to more than {@link Gzip#MAX_PLAIN_BYTES}
     */
    public static InflatedContent measure(Supplier<InputStream> compressed, Runnable onClose) throws IOException {
        long bytes = 0;
        boolean measured = false;
        byte[] piece = new byte[PIECE_BYTES];
        try (InputStream plain = new GZIPInputStream(compressed.get(), PIECE_BYTES)) {
            for (int bytesRead = plain.read(piece); bytesRead >= 0; bytesRead = plain.read(piece)) {
                bytes += bytesRead;
                if (bytes > Gzip.MAX_PLAIN_BYTES) {
                    throw new HttpException(
                            500,
                            "the file inflates to more than " + Gzip.MAX_PLAIN_BYTES
                                    + " bytes; send Accept-Encoding: gzip to get the data as stored");
                }
                // Lets other virtual threads run.
                Thread.yield();
            }
            measured = true;
        } finally {
            if (!measured) onClose.run();
        }
        return new InflatedContent(compressed, onClose, bytes);
    }

    @Override
    public long bytes() {
        return bytes;
    }

    @Override
    public byte[] peek(long from, int count) throws IOException {
        try (InputStream plain = new GZIPInputStream(compressed.get(), PIECE_BYTES)) {
            plain.skipNBytes(from);
            return plain.readNBytes(count);
        }
    }

    @Override
    public void writeTo(BodySink sink, long from, long count) throws IOException, InterruptedException {
        try (InputStream plain = new GZIPInputStream(compressed.get(), PIECE_BYTES)) {
            plain.skipNBytes(from);
            sink.copy(plain, count, "inflated data");
        }
    }

    @Override
    public void close() {
        onClose.run();
    }
}
