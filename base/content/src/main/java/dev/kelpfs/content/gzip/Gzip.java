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

/**
 * Gzip utilities: compresses files, and determines which media types are compressible and whether a client accepts
 * gzip.
 */
public final class Gzip {
    /** Number of bytes that {@link #hasMagic} needs. */
    public static final int MAGIC_BYTES = 2;

    /** Maximum inflated size. Protects against gzip bombs, where a small file could take hours to inflate. */
    public static final long MAX_PLAIN_BYTES = 4L << 30;

    private static final int COPY_BYTES = 16 << 10;
    private static final int FIRST_MAGIC = 0x1f;
    private static final int SECOND_MAGIC = 0x8b;
    /** Matches a q-value of 0, which means "not acceptable". SeaweedFS ignores q-values. */
    private static final Pattern ZERO_QVALUE =
            Pattern.compile("gzip\\s*;\\s*q=0(\\.0*)?\\s*(,|$)", Pattern.CASE_INSENSITIVE);

    private Gzip() {}

    /** Returns whether the client accepts {@code Content-Encoding: gzip}. */
    public static boolean isAcceptedBy(Request request) {
        String accepted = request.headers().get(HttpHeaderNames.ACCEPT_ENCODING);
        if (accepted == null) return false;
        int gzip = accepted.indexOf("gzip");
        return gzip >= 0
                && !(accepted.indexOf(';', gzip) > 0
                        && ZERO_QVALUE
                                .matcher(accepted)
                                .region(gzip, accepted.length())
                                .lookingAt());
    }

    /** Returns whether files of this type should be compressed. Matches against the full type, including parameters. */
    public static boolean isCompressibleType(String mime) {
        return mime.startsWith("text/")
                || (mime.startsWith("application/") && (mime.endsWith("xml") || mime.endsWith("script")))
                || mime.equals("audio/wave")
                || mime.equals("audio/wav")
                || mime.equals("audio/x-wav")
                || mime.equals("audio/x-pn-wav");
    }

    /** Returns whether the compressed form is worth keeping, i.e. is under 90% of the original size. */
    static boolean isWorthKeeping(long compressedBytes, long plainBytes) {
        return compressedBytes * 10 < plainBytes * 9;
    }

    /** Returns whether the data starts with the gzip magic number. */
    public static boolean hasMagic(ByteBuffer data) {
        return data.remaining() >= MAGIC_BYTES
                && (data.get(data.position()) & 0xff) == FIRST_MAGIC
                && (data.get(data.position() + 1) & 0xff) == SECOND_MAGIC;
    }

    /**
     * Compresses the remaining bytes of the buffers without changing their positions. To save memory, stops as soon as
     * the output is too large to be worth keeping. Intended for virtual threads.
     *
     * @return the compressed data in segments, or empty if it did not shrink enough
     */
    public static Optional<List<ByteBuffer>> compress(List<ByteBuffer> data) {
        long plainBytes = data.stream().mapToLong(ByteBuffer::remaining).sum();
        SegmentedOutputStream compressed = new SegmentedOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(compressed, COPY_BYTES)) {
            byte[] copy = new byte[COPY_BYTES];
            for (ByteBuffer part : data) {
                ByteBuffer rest = part.duplicate();
                while (rest.hasRemaining()) {
                    int count = Math.min(copy.length, rest.remaining());
                    rest.get(copy, 0, count);
                    out.write(copy, 0, count);
                    if (!isWorthKeeping(compressed.bytes(), plainBytes)) return Optional.empty();
                    // Lets other virtual threads run.
                    Thread.yield();
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return isWorthKeeping(compressed.bytes(), plainBytes) ? Optional.of(compressed.pieces()) : Optional.empty();
    }

    /** Decompresses gzip data. */
    public static InputStream inflating(InputStream compressed) throws IOException {
        return new GZIPInputStream(compressed, COPY_BYTES);
    }

    /**
     * Returns a stream over a buffer. Its {@code available} is exact, because gzip readers rely on it to detect
     * additional members.
     */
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
