package dev.kelpfs.s3.body;

import dev.kelpfs.core.BulkFilterStream;
import dev.kelpfs.s3.protocol.S3Error;
import io.netty.handler.codec.http.HttpHeaders;
import java.io.IOException;
import java.io.InputStream;
import java.security.MessageDigest;
import java.util.Base64;

/** Verifies the MD5 digest that a client sent. The final read throws BadDigest on a mismatch. Not thread-safe. */
final class Md5Stream extends BulkFilterStream {
    private final MessageDigest actual = ChecksumAlgorithm.digest("MD5");
    private final byte[] expected;
    private boolean ended;

    private Md5Stream(InputStream in, byte[] expected) {
        super(in);
        this.expected = expected;
    }

    /**
     * Wraps a stream, or returns it unchanged if there is no {@code Content-MD5} header.
     *
     * @throws dev.kelpfs.s3.protocol.S3Exception InvalidDigest
     */
    static InputStream expecting(InputStream in, HttpHeaders headers) {
        String sent = headers.get("content-md5");
        return sent == null ? in : new Md5Stream(in, ExpectedContent.md5(sent));
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        if (ended) return -1;
        int count = in.read(target, offset, length);
        if (count >= 0) {
            actual.update(target, offset, count);
            return count;
        }
        ended = true;
        byte[] digest = actual.digest();
        if (!MessageDigest.isEqual(digest, expected)) throw mismatch(expected, digest);
        return count;
    }

    static RuntimeException mismatch(byte[] expected, byte[] actual) {
        return S3Error.BAD_DIGEST
                .failure("The Content-MD5 you specified did not match what we received.")
                .with("ExpectedDigest", Base64.getEncoder().encodeToString(expected))
                .with("CalculatedDigest", Base64.getEncoder().encodeToString(actual));
    }

    @Override
    public boolean markSupported() {
        return false;
    }
}
