package dev.kelpfs.s3.body;

import dev.kelpfs.core.BulkInputStream;
import dev.kelpfs.s3.protocol.S3Error;
import dev.kelpfs.s3.protocol.S3Exception;
import dev.kelpfs.s3.signature.ChunkSignatures;
import dev.kelpfs.s3.signature.Payload;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Decodes an {@code aws-chunked} body. Each chunk is {@code <length in hex>[;chunk-signature=<hex>] CRLF <bytes> CRLF};
 * the last has length 0 and may be followed by trailers. End of stream is reported only if the body is complete and its
 * signatures are valid. Not thread-safe.
 *
 * <p>Source: docs/protocol/s3.md, Chunked payloads.
 */
final class AwsChunkedStream extends BulkInputStream {
    private static final int MAX_LINE_BYTES = 4096;
    private static final int MAX_TRAILERS = 16;
    private static final int MAX_EMPTY_LINES = 2;
    private static final String SIGNATURE = "chunk-signature=";
    private static final String TRAILER_SIGNATURE = "x-amz-trailer-signature";

    private final InputStream body;
    private final @Nullable ChunkSignatures signatures;
    private final boolean hasTrailer;
    private final Map<String, String> trailer = new HashMap<>();
    private final byte[] buffer = new byte[MAX_LINE_BYTES];
    private int from;
    private int to;
    private long remainingInChunk;
    private String signature = "";
    private boolean inChunk;
    private boolean ended;

    AwsChunkedStream(InputStream body, Payload.Chunked frame) {
        this.body = body;
        this.signatures = frame.signatures().orElse(null);
        this.hasTrailer = frame.hasTrailer();
    }

    /** Returns the trailers, with lowercase names. Complete only after the end of the stream. */
    Map<String, String> trailer() {
        return Map.copyOf(trailer);
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        if (length == 0) return 0;
        while (!ended && remainingInChunk == 0) nextChunk();
        if (ended) return -1;
        int toRead = (int) Math.min(length, remainingInChunk);
        int count;
        if (from < to) {
            count = Math.min(toRead, to - from);
            System.arraycopy(buffer, from, target, offset, count);
            from += count;
        } else {
            count = body.read(target, offset, toRead);
            if (count < 0) throw incompleteBody();
        }
        remainingInChunk -= count;
        if (signatures != null) signatures.update(target, offset, count);
        return count;
    }

    private void nextChunk() throws IOException {
        if (inChunk) {
            if (!line().isEmpty())
                throw S3Error.INCOMPLETE_BODY.failure("a body chunk is longer than its header declares");
            if (signatures != null) signatures.endChunk(signature);
        }
        inChunk = true;
        String head = line();
        int semicolon = head.indexOf(';');
        remainingInChunk = length(semicolon < 0 ? head : head.substring(0, semicolon));
        signature = semicolon >= 0 && head.startsWith(SIGNATURE, semicolon + 1)
                ? head.substring(semicolon + 1 + SIGNATURE.length())
                : "";
        if (remainingInChunk == 0) end();
    }

    private void end() throws IOException {
        if (signatures != null) signatures.endChunk(signature);
        if (hasTrailer) readTrailer();
        else if (hasMore() && !line().isEmpty()) throw trailingData();
        if (hasMore()) throw trailingData();
        ended = true;
    }

    /**
     * Reads the trailers leniently: MinIO clients end lines with a bare LF, and send an empty line before the signature
     * or an extra one at the end.
     */
    private void readTrailer() throws IOException {
        String signed = "";
        int empty = 0;
        while (hasMore()) {
            String line = anyLine().stripTrailing();
            if (line.isEmpty()) {
                if (++empty > MAX_EMPTY_LINES) throw trailingData();
                continue;
            }
            int colon = line.indexOf(':');
            if (colon < 1 || trailer.size() == MAX_TRAILERS)
                throw S3Error.INCOMPLETE_BODY.failure("the body trailer is malformed");
            String name = line.substring(0, colon).strip().toLowerCase(Locale.ROOT);
            String value = line.substring(colon + 1).strip();
            if (name.equals(TRAILER_SIGNATURE)) {
                signed = value;
                continue;
            }
            trailer.put(name, value);
            if (signatures == null) continue;
            byte[] text = (name + ":" + value + "\n").getBytes(StandardCharsets.ISO_8859_1);
            signatures.update(text, 0, text.length);
        }
        if (signatures != null) signatures.endTrailer(signed);
    }

    private static long length(String hex) {
        if (hex.isEmpty() || hex.length() > 15 || !hex.chars().allMatch(c -> Character.digit(c, 16) >= 0)) {
            throw S3Error.INCOMPLETE_BODY.failure(
                    "a body chunk must start with its length in hex, got \"" + hex + "\"");
        }
        return Long.parseLong(hex, 16);
    }

    private boolean hasMore() throws IOException {
        if (from < to) return true;
        from = 0;
        to = Math.max(0, body.read(buffer, 0, buffer.length));
        return to > 0;
    }

    /** Reads a line and strips the CRLF. */
    private String line() throws IOException {
        String line = anyLine();
        if (line.endsWith("\r")) return line.substring(0, line.length() - 1);
        throw S3Error.INCOMPLETE_BODY.failure("chunk framing lines must end with CRLF");
    }

    /** Reads a line and strips the LF. */
    private String anyLine() throws IOException {
        StringBuilder line = new StringBuilder(96);
        while (true) {
            if (!hasMore()) throw incompleteBody();
            char c = (char) (buffer[from++] & 0xff);
            if (c == '\n') return line.toString();
            if (line.length() == MAX_LINE_BYTES)
                throw S3Error.INCOMPLETE_BODY.failure("a chunk framing line is too long");
            line.append(c);
        }
    }

    private static S3Exception incompleteBody() {
        return S3Error.INCOMPLETE_BODY.failure("the body ended before the final chunk");
    }

    private static S3Exception trailingData() {
        return S3Error.INCOMPLETE_BODY.failure("unexpected data after the final chunk");
    }
}
