package dev.kelpfs.s3.body;

import dev.kelpfs.core.BulkFilterStream;
import dev.kelpfs.s3.protocol.S3Error;
import io.netty.handler.codec.http.HttpHeaders;
import java.io.IOException;
import java.io.InputStream;
import java.util.Base64;
import java.util.Optional;

/** Computes the checksum of a stream as it is read, and optionally verifies it at the end. Not thread-safe. */
public final class ChecksumStream extends BulkFilterStream {
    private final Optional<ChecksumAlgorithm> algorithm;
    private final Optional<ChecksumAlgorithm.Sum> sum;
    private final String expected;
    private Optional<ObjectChecksum> checksum = Optional.empty();

    /**
     * Creates a stream that only computes the checksum.
     *
     * @param algorithm empty for no checksum
     */
    public ChecksumStream(InputStream in, Optional<ChecksumAlgorithm> algorithm) {
        this(in, algorithm, "");
    }

    /**
     * Creates a stream whose final read throws an {@link dev.kelpfs.s3.protocol.S3Exception} on a checksum mismatch.
     *
     * @param expected the checksum in Base64; empty to skip verification
     * @throws dev.kelpfs.s3.protocol.S3Exception if {@code expected} is malformed for this algorithm
     */
    public ChecksumStream(InputStream in, Optional<ChecksumAlgorithm> algorithm, String expected) {
        super(in);
        if (!expected.isEmpty()) algorithm.orElseThrow().requireWellFormed(expected);
        this.expected = expected;
        this.algorithm = algorithm;
        this.sum = algorithm.map(ChecksumAlgorithm::start);
    }

    /**
     * Returns a stream that computes the checksum requested by the headers, and verifies it if they include a value.
     * Also verifies {@code Content-MD5}.
     *
     * @throws dev.kelpfs.s3.protocol.S3Exception InvalidRequest if the checksum is malformed or there is more than one
     */
    public static ChecksumStream expecting(InputStream in, HttpHeaders headers) {
        Optional<ChecksumAlgorithm> sent = ExpectedContent.single(headers);
        Optional<ChecksumAlgorithm> named =
                Optional.ofNullable(headers.get("x-amz-checksum-algorithm")).map(ExpectedContent::algorithm);
        if (sent.isPresent() && named.isPresent()) ExpectedContent.requireSame(named.get(), sent.get());
        String expected = sent.map(each -> headers.get(each.header()).strip()).orElse("");
        return new ChecksumStream(Md5Stream.expecting(in, headers), sent.or(() -> named), expected);
    }

    /** Returns the checksum of the whole stream, or empty before the end is reached. */
    public Optional<ObjectChecksum> checksum() {
        return checksum;
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        int count = in.read(target, offset, length);
        if (count > 0) {
            sum.ifPresent(each -> each.update(target, offset, count));
        } else if (count < 0 && checksum.isEmpty() && sum.isPresent()) {
            String value = Base64.getEncoder().encodeToString(sum.get().value());
            if (!expected.isEmpty() && !expected.equals(value)) {
                throw S3Error.BAD_DIGEST.failure(
                        "The " + algorithm.orElseThrow() + " you specified did not match the calculated checksum.");
            }
            checksum = Optional.of(new ObjectChecksum(algorithm.orElseThrow(), value, false));
        }
        return count;
    }

    @Override
    public boolean markSupported() {
        return false;
    }
}
