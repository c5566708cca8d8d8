package dev.kelpfs.s3.signature;

import dev.kelpfs.core.Hashes;
import dev.kelpfs.s3.protocol.S3Error;
import java.security.MessageDigest;
import java.util.HexFormat;

/**
 * Verifies the chunk signatures of one body. Each signature covers the previous one, so chunks cannot be removed or
 * reordered. Not thread-safe.
 *
 * <p>Source: docs/protocol/s3.md, Chunked payloads.
 */
public final class ChunkSignatures {
    private static final String EMPTY_HASH = Hmac.sha256Hex("");

    private final byte[] key;
    private final String dateAndScope;
    private final MessageDigest hash = Hashes.sha256();
    private String previous;

    /**
     * Creates a verifier.
     *
     * @param key the scope's signing key
     * @param time the signature's timestamp
     * @param scope a scope such as {@code 20261220/us-east-1/s3/aws4_request}
     * @param seed the signature of the request headers
     */
    public ChunkSignatures(byte[] key, String time, String scope, String seed) {
        this.key = key;
        this.dateAndScope = "\n" + time + "\n" + scope + "\n";
        this.previous = seed;
    }

    /** Adds data from the current chunk, or trailer lines. */
    public void update(byte[] bytes, int offset, int length) {
        hash.update(bytes, offset, length);
    }

    /**
     * Ends a chunk.
     *
     * @throws dev.kelpfs.s3.protocol.S3Exception SignatureDoesNotMatch if the signature is invalid
     */
    public void endChunk(String signature) {
        check("AWS4-HMAC-SHA256-PAYLOAD" + dateAndScope + previous + "\n" + EMPTY_HASH + "\n" + digest(), signature);
    }

    /**
     * Ends the trailer.
     *
     * @throws dev.kelpfs.s3.protocol.S3Exception SignatureDoesNotMatch if the signature is invalid
     */
    public void endTrailer(String signature) {
        check("AWS4-HMAC-SHA256-TRAILER" + dateAndScope + previous + "\n" + digest(), signature);
    }

    private String digest() {
        return HexFormat.of().formatHex(hash.digest());
    }

    private void check(String text, String signature) {
        String expected = Hmac.hex(key, text);
        if (!Hmac.isSame(expected, signature)) {
            throw S3Error.SIGNATURE_DOES_NOT_MATCH.failure("a body chunk does not match its signature");
        }
        previous = expected;
    }
}
