package dev.kelpfs.image;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;

/**
 * Locates the EXIF metadata in a PNG or WebP file, which is a TIFF directory in a dedicated chunk. Stateless.
 *
 * <p>Source: https://www.w3.org/TR/png-3/#eXIf; RFC 9649, section 2.7.1.5.
 */
final class ExifChunk {
    private static final int PNG_HEAD_BYTES = 8;
    private static final int WEBP_HEAD_BYTES = 12;
    private static final int CHUNK_HEAD_BYTES = 8;
    private static final int PNG_CHECKSUM_BYTES = 4;
    /** The JPEG EXIF marker, which some applications prepend to the directory. */
    private static final String JPEG_MARKER = "Exif\0\0";

    private ExifChunk() {}

    /** Returns the TIFF directory, or an empty buffer if there is none or the file has another format. */
    static ByteBuffer of(byte[] file) {
        if (text(file, 1, 3).equals("PNG")) return png(file);
        if (text(file, 0, 4).equals("RIFF") && text(file, 8, 4).equals("WEBP")) return webp(file);
        return ByteBuffer.allocate(0);
    }

    private static ByteBuffer png(byte[] file) {
        ByteBuffer in = ByteBuffer.wrap(file);
        for (long at = PNG_HEAD_BYTES; at + CHUNK_HEAD_BYTES <= file.length; ) {
            long bytes = Integer.toUnsignedLong(in.getInt((int) at));
            if (text(file, (int) at + Integer.BYTES, 4).equals("eXIf"))
                return slice(file, at + CHUNK_HEAD_BYTES, bytes);
            at += CHUNK_HEAD_BYTES + bytes + PNG_CHECKSUM_BYTES;
        }
        return ByteBuffer.allocate(0);
    }

    private static ByteBuffer webp(byte[] file) {
        ByteBuffer in = ByteBuffer.wrap(file).order(ByteOrder.LITTLE_ENDIAN);
        for (long at = WEBP_HEAD_BYTES; at + CHUNK_HEAD_BYTES <= file.length; ) {
            long bytes = Integer.toUnsignedLong(in.getInt((int) at + Integer.BYTES));
            if (text(file, (int) at, 4).equals("EXIF")) return slice(file, at + CHUNK_HEAD_BYTES, bytes);
            // Chunks are aligned to even offsets.
            at += CHUNK_HEAD_BYTES + bytes + bytes % 2;
        }
        return ByteBuffer.allocate(0);
    }

    private static ByteBuffer slice(byte[] file, long at, long bytes) {
        if (at + bytes > file.length) return ByteBuffer.allocate(0);
        int marker = text(file, (int) at, JPEG_MARKER.length()).equals(JPEG_MARKER) ? JPEG_MARKER.length() : 0;
        return ByteBuffer.wrap(file, (int) at + marker, (int) bytes - marker).slice();
    }

    private static String text(byte[] file, int at, int bytes) {
        return at + bytes > file.length ? "" : new String(file, at, bytes, StandardCharsets.ISO_8859_1);
    }
}
