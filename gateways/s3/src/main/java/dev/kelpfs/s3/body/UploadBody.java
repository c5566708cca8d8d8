package dev.kelpfs.s3.body;

import dev.kelpfs.core.BulkInputStream;
import dev.kelpfs.http.BodyInputStream;
import dev.kelpfs.http.Request;
import dev.kelpfs.s3.protocol.S3Error;
import dev.kelpfs.s3.signature.Payload;
import java.io.IOException;
import java.io.InputStream;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The verified content of an upload. End of stream is reported only if the length, digests, checksums and signatures
 * are correct; otherwise the final read throws an {@link dev.kelpfs.s3.protocol.S3Exception} and the stored content
 * must be discarded. Not thread-safe.
 */
public final class UploadBody extends BulkInputStream {
    private final ExpectedContent expected;
    private final InputStream content;
    private final @Nullable AwsChunkedStream chunks;
    private final @Nullable MessageDigest md5;
    private final @Nullable MessageDigest sha256;
    private final String signedHash;
    private final ChecksumAlgorithm.@Nullable Sum sum;
    private long bytes;
    private boolean ended;
    private Optional<ObjectChecksum> checksum = Optional.empty();

    private UploadBody(Request request, Payload payload, ExpectedContent expected) {
        this.expected = expected;
        InputStream body = new BodyInputStream(request.body());
        this.chunks = payload instanceof Payload.Chunked frame ? new AwsChunkedStream(body, frame) : null;
        this.content = chunks == null ? body : chunks;
        this.signedHash = payload instanceof Payload.Plain(Optional<String> hash) ? hash.orElse("") : "";
        this.sha256 = signedHash.isEmpty() ? null : ChecksumAlgorithm.digest("SHA-256");
        this.md5 = expected.md5().isPresent() ? ChecksumAlgorithm.digest("MD5") : null;
        this.sum = expected.algorithm().map(ChecksumAlgorithm::start).orElse(null);
    }

    /**
     * Opens a request body.
     *
     * @param payload the body's encoding and signing mode
     * @throws dev.kelpfs.s3.protocol.S3Exception if the headers are invalid, in which case the body has not been read
     */
    public static UploadBody open(Request request, Payload payload) {
        return open(request, payload, Optional.empty());
    }

    /**
     * Like {@link #open(Request, Payload)}, but with a required checksum algorithm.
     *
     * @param required the algorithm to use; any checksum that the client sends must use it too
     */
    public static UploadBody open(Request request, Payload payload, Optional<ChecksumAlgorithm> required) {
        return new UploadBody(request, payload, ExpectedContent.of(request, payload, required));
    }

    /**
     * Reads the whole body as a document.
     *
     * @param hasChecksum whether a checksum header applies to the body rather than to an object
     * @throws dev.kelpfs.s3.protocol.S3Exception EntityTooLarge
     */
    public static byte[] document(Request request, Payload payload, int maxBytes, boolean hasChecksum)
            throws IOException {
        UploadBody body = hasChecksum
                ? open(request, payload)
                : new UploadBody(request, payload, ExpectedContent.withoutChecksum(request, payload));
        if (body.expectedBytes() > maxBytes) throw tooLarge(maxBytes);
        byte[] all = body.readNBytes(maxBytes + 1);
        if (all.length > maxBytes) throw tooLarge(maxBytes);
        return all;
    }

    private static RuntimeException tooLarge(int maxBytes) {
        return S3Error.ENTITY_TOO_LARGE.failure("the request document is limited to " + maxBytes + " bytes");
    }

    /** Returns the declared content length, or -1 if unknown. */
    public long expectedBytes() {
        return expected.bytes();
    }

    /** Returns the checksum that the client sent or requested. Available after the end of the stream. */
    public Optional<ObjectChecksum> checksum() {
        return checksum;
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        if (ended) return -1;
        int count = content.read(target, offset, length);
        if (count < 0) {
            end();
            ended = true;
            return -1;
        }
        bytes += count;
        if (expected.bytes() >= 0 && bytes > expected.bytes()) throw wrongLength();
        if (sha256 != null) sha256.update(target, offset, count);
        if (md5 != null) md5.update(target, offset, count);
        if (sum != null) sum.update(target, offset, count);
        return count;
    }

    private void end() {
        if (expected.bytes() >= 0 && bytes != expected.bytes()) throw wrongLength();
        String hash = sha256 == null ? signedHash : HexFormat.of().formatHex(sha256.digest());
        if (!hash.equals(signedHash)) {
            throw S3Error.CONTENT_HASH_MISMATCH
                    .failure()
                    .with("ClientComputedContentSHA256", signedHash)
                    .with("S3ComputedContentSHA256", hash);
        }
        byte[] digest = md5 == null ? new byte[0] : md5.digest();
        if (md5 != null && !MessageDigest.isEqual(digest, expected.md5().orElseThrow())) {
            throw Md5Stream.mismatch(expected.md5().orElseThrow(), digest);
        }
        if (sum != null)
            verifyChecksum(
                    expected.algorithm().orElseThrow(), Base64.getEncoder().encodeToString(sum.value()));
    }

    private void verifyChecksum(ChecksumAlgorithm algorithm, String actual) {
        Optional<String> sent = expected.checksum();
        if (expected.inTrailer() && chunks != null) {
            String name = algorithm.header().toLowerCase(Locale.ROOT);
            sent = Optional.ofNullable(chunks.trailer().get(name));
            if (sent.isEmpty())
                throw S3Error.INCOMPLETE_BODY.failure("trailer " + name + " was declared but is missing");
            algorithm.requireWellFormed(sent.get());
        }
        if (sent.isPresent() && !sent.get().equals(actual)) {
            throw S3Error.BAD_DIGEST.failure(
                    "The " + algorithm + " you specified did not match the calculated checksum.");
        }
        checksum = Optional.of(new ObjectChecksum(algorithm, actual, false));
    }

    private RuntimeException wrongLength() {
        return S3Error.INCOMPLETE_BODY.failure("expected a body of " + expected.bytes() + " bytes, got " + bytes);
    }
}
