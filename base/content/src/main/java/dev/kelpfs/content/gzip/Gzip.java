package dev.kelpfs.content.gzip;

import dev.kelpfs.http.Request;
import io.netty.handler.codec.http.HttpHeaderNames;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/** Compresses files, and decides which types are compressed and which clients accept gzip. */
public final class Gzip {
    /** Number of bytes that {@link #hasMagic} needs. */
    public static final int MAGIC_BYTES = 2;

    /** Larger results are not inflated: a small file could take hours (gzip bomb). */
    public static final long MAX_PLAIN_BYTES = 4L << 30;

    private static final int COPY_BYTES = 16 << 10;
    private static final int FIRST_MAGIC = 0x1f;
    private static final int SECOND_MAGIC = 0x8b;
    /** Weight 0 means "not accepted". (SeaweedFS ignores that.) */
    private static final Pattern REFUSED = Pattern.compile("gzip\\s*;\\s*q=0(\\.0*)?\\s*(,|$)", Pattern.CASE_INSENSITIVE);

    private Gzip() {}

    /** Whether the client accepts {@code Content-Encoding: gzip}. */
    public static boolean isAcceptedBy(Request request) {
        String accepted = request.headers().get(HttpHeaderNames.ACCEPT_ENCODING);
        if (accepted == null) return false;
        int gzip = accepted.indexOf("gzip");
        return gzip >= 0
                && !(accepted.indexOf(';', gzip) > 0 && REFUSED.matcher(accepted).region(gzip, accepted.length()).lookingAt());
    }

    /** Whether files of this type are compressed. The whole type is compared, parameters included. */
    public static boolean isCompressibleType(String mime) {
        return mime.startsWith("text/")
                || (mime.startsWith("application/") && (mime.endsWith("xml") || mime.endsWith("script")))
                || mime.equals("audio/wave") || mime.equals("audio/wav") || mime.equals("audio/x-wav")
                || mime.equals("audio/x-pn-wav");
    }

    /** Whether the compressed form is used: only if it is smaller than 90 % of the original. */
    static boolean isWorthKeeping(long compressedBytes, long plainBytes) {
        return compressedBytes * 10 < plainBytes * 9;
    }

    /** Whether the data starts with the magic number of gzip. */
    public static boolean hasMagic(ByteBuffer data) {
        return data.remaining() >= MAGIC_BYTES
                && (data.get(data.position()) & 0xff) == FIRST_MAGIC
                && (data.get(data.position() + 1) & 0xff) == SECOND_MAGIC;
    }

    /**
     * Compresses the remaining bytes of the buffers, without changing their positions. Stops as soon as the result is
     * too large to be used, to save memory. For virtual threads.
     *
     * @return the pieces of the compressed data; empty if it did not shrink enough
     */
    public static Optional<List<ByteBuffer>> compress(List<ByteBuffer> data) {
        long plainBytes = data.stream().mapToLong(ByteBuffer::remaining).sum();
        SegmentedOutputStream packed = new SegmentedOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(packed, COPY_BYTES)) {
            byte[] copy = new byte[COPY_BYTES];
            for (ByteBuffer part : data) {
                ByteBuffer rest = part.duplicate();
                while (rest.hasRemaining()) {
                    int count = Math.min(copy.length, rest.remaining());
                    rest.get(copy, 0, count);
                    out.write(copy, 0, count);
                    if (!isWorthKeeping(packed.bytes(), plainBytes)) return Optional.empty();
                    // Lets other virtual threads run.
                    Thread.yield();
                }
            }
        } catch (IOException impossibleInMemory) {
            throw new UncheckedIOException(impossibleInMemory);
        }
        return isWorthKeeping(packed.bytes(), plainBytes) ? Optional.of(packed.pieces()) : Optional.empty();
    }

    /** Decompresses gzip data. */
    public static InputStream inflating(InputStream packed) throws IOException {
        return new GZIPInputStream(packed, COPY_BYTES);
    }

    /** A stream of the bytes in a buffer. Its {@code available} is exact, because gzip readers use it to find further members. */
    public static InputStream stream(ByteBuffer data) {
        ByteBuffer rest = data.duplicate();
        return new InputStream() {
            @Override
            public int read() {
                return rest.hasRemaining() ? rest.get() & 0xff : -1;
            }

            @Override
            public int read(byte[] target, int offset, int length) {
                if (length == 0) return 0;
                if (!rest.hasRemaining()) return -1;
                int count = Math.min(length, rest.remaining());
                rest.get(target, offset, count);
                return count;
            }

            @Override
            public int available() {
                return rest.remaining();
            }
        };
    }
}
