package dev.kelpfs.s3.encryption;

import dev.kelpfs.chunks.CounterMode;
import dev.kelpfs.core.Md5;
import dev.kelpfs.s3.protocol.S3Error;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.util.AsciiString;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.Optional;

/**
 * A customer-provided key (SSE-C), sent with each request and never stored.
 *
 * @param bytes the 32-byte key
 * @param md5 the key's digest in Base64, which is stored to recognize the key
 */
record CustomerKey(byte[] bytes, String md5) {
    /** SSE-C header names for the request's target object. */
    static final HeaderSet OBJECT_HEADERS = HeaderSet.startingWith("x-amz-server-side-encryption-customer-");
    /** SSE-C header names for the source of a copy. */
    static final HeaderSet COPY_SOURCE_HEADERS =
            HeaderSet.startingWith("x-amz-copy-source-server-side-encryption-customer-");

    static final String ALGORITHM = "AES256";
    private static final String ERROR_PREFIX =
            "Requests specifying Server Side Encryption with Customer provided keys must provide ";

    /** The names of the three SSE-C headers. */
    record HeaderSet(AsciiString algorithm, AsciiString key, AsciiString md5) {
        private static HeaderSet startingWith(String prefix) {
            return new HeaderSet(
                    AsciiString.cached(prefix + "algorithm"),
                    AsciiString.cached(prefix + "key"),
                    AsciiString.cached(prefix + "key-md5"));
        }
    }

    /**
     * Parses the three SSE-C headers; returns empty if none is present.
     *
     * @throws dev.kelpfs.s3.protocol.S3Exception if a header is missing or the headers are inconsistent
     */
    static Optional<CustomerKey> of(HttpHeaders headers, HeaderSet names) {
        String algorithm = headers.get(names.algorithm, "");
        String key = headers.get(names.key, "");
        String md5 = headers.get(names.md5, "");
        if (algorithm.isEmpty() && key.isEmpty() && md5.isEmpty()) return Optional.empty();
        if (algorithm.isEmpty()) throw S3Error.INVALID_ARGUMENT.failure(ERROR_PREFIX + "a valid encryption algorithm.");
        if (!algorithm.equals(ALGORITHM)) throw S3Error.INVALID_ENCRYPTION_ALGORITHM.failure();
        if (key.isEmpty()) throw S3Error.INVALID_ARGUMENT.failure(ERROR_PREFIX + "an appropriate secret key.");
        if (md5.isEmpty())
            throw S3Error.INVALID_ARGUMENT.failure(ERROR_PREFIX + "the client calculated MD5 of the secret key.");
        byte[] bytes = decoded(key);
        if (bytes.length != CounterMode.KEY_BYTES) {
            throw S3Error.INVALID_ARGUMENT.failure("The secret key was invalid for the specified algorithm.");
        }
        if (MessageDigest.isEqual(Md5.of(bytes), decoded(md5))) return Optional.of(new CustomerKey(bytes, md5));
        throw S3Error.INVALID_ARGUMENT.failure(
                "The calculated MD5 hash of the key did not match the hash that was provided.");
    }

    private static byte[] decoded(String text) {
        try {
            return Base64.getDecoder().decode(text);
        } catch (IllegalArgumentException e) {
            return new byte[0];
        }
    }

    /** Omits the key to keep it out of logs. */
    @Override
    public String toString() {
        return "CustomerKey[" + md5 + "]";
    }
}
