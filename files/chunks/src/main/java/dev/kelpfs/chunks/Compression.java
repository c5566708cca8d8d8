package dev.kelpfs.chunks;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Optional;
import java.util.zip.Deflater;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * Decides which chunks to compress, based on the media type, and compresses them. Without a media type, text is always
 * compressed, and other data only if a sample shrinks.
 *
 * <p>Source: docs/protocol/chunks.md, Compression.
 */
final class Compression {
    /**
     * Minimum size for compression. Compressing a smaller chunk would save less than a disk page and take as long as
     * storing it.
     */
    private static final int MIN_BYTES = 2 << 10;

    private static final int MIN_BYTES_TO_SAMPLE = 16 << 10;
    private static final int SAMPLE_BYTES = 4 << 10;
    private static final int TEXT_BYTES = 512;
    private static final int BUFFER_BYTES = 8 << 10;
    /** Magic prefix of PDF files, which look like text but are already compressed. */
    private static final String PDF = "%PDF-";

    private static final String OCTET_STREAM = "application/octet-stream";

    private Compression() {}

    /** Returns the compressed data, or empty if the type is not compressible or the data shrinks by less than 10%. */
    static Optional<byte[]> compress(byte[] content, String mime) {
        if (content.length < MIN_BYTES || !shouldCompress(content, mime.toLowerCase(Locale.ROOT)))
            return Optional.empty();
        return Optional.of(gzip(content, content.length))
                .filter(compressed -> isSmaller(compressed.length, content.length));
    }

    /**
     * Inflates gzip data, up to a number of bytes.
     *
     * @throws IOException if the data is not gzip
     */
    static byte[] inflate(byte[] compressed, int maxBytes) throws IOException {
        try (InputStream uncompressed = new GZIPInputStream(new ByteArrayInputStream(compressed), BUFFER_BYTES)) {
            return uncompressed.readNBytes(maxBytes);
        }
    }

    private static boolean shouldCompress(byte[] content, String mime) {
        if (!mime.isEmpty() && !mime.equals(OCTET_STREAM)) return isCompressible(mime);
        if (isText(content)) return true;
        if (content.length < MIN_BYTES_TO_SAMPLE) return false;
        return isSmaller(gzip(content, SAMPLE_BYTES).length, SAMPLE_BYTES);
    }

    private static boolean isCompressible(String mime) {
        int semicolon = mime.indexOf(';');
        String type = (semicolon < 0 ? mime : mime.substring(0, semicolon)).strip();
        return type.startsWith("text/")
                || (type.startsWith("application/")
                        && (type.endsWith("xml") || type.endsWith("script") || type.endsWith("json")))
                || type.equals("image/svg+xml")
                || (type.startsWith("audio/") && type.contains("wav"));
    }

    /** Returns whether the content looks like text, meaning that its first bytes contain no control characters. */
    private static boolean isText(byte[] content) {
        for (int i = 0; i < Math.min(TEXT_BYTES, content.length); i++) {
            byte b = content[i];
            boolean control = b >= 0 && b < ' ' && b != '\t' && b != '\n' && b != '\r' && b != '\f' && b != 0x1b;
            if (control) return false;
        }
        return !new String(content, 0, PDF.length(), StandardCharsets.ISO_8859_1).equals(PDF);
    }

    private static boolean isSmaller(int compressed, int uncompressed) {
        return compressed * 10L < uncompressed * 9L;
    }

    private static byte[] gzip(byte[] content, int length) {
        ByteArrayOutputStream compressed = new ByteArrayOutputStream(length / 2 + BUFFER_BYTES);
        try (OutputStream out = new FastGzip(compressed)) {
            out.write(content, 0, length);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return compressed.toByteArray();
    }

    /** A gzip stream at the fastest level. Other levels take three times as long and save only a few percent. */
    private static final class FastGzip extends GZIPOutputStream {
        FastGzip(OutputStream to) throws IOException {
            super(to, BUFFER_BYTES);
            def.setLevel(Deflater.BEST_SPEED);
        }
    }
}
