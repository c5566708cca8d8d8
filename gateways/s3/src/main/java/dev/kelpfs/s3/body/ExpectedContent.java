package dev.kelpfs.s3.body;

import dev.kelpfs.http.Request;
import dev.kelpfs.s3.protocol.HeaderNames;
import dev.kelpfs.s3.protocol.S3Error;
import dev.kelpfs.s3.protocol.S3Exception;
import dev.kelpfs.s3.signature.Payload;
import io.netty.handler.codec.http.HttpHeaders;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * The length and checksums that an upload's headers declare.
 *
 * @param bytes the length; -1 if unknown
 * @param md5 the 16-byte MD5 digest
 * @param algorithm the checksum algorithm to verify or compute
 * @param checksum the checksum in Base64; empty if it is in the trailer or only needs to be computed
 * @param inTrailer whether the checksum is in the trailer
 */
record ExpectedContent(
        long bytes,
        Optional<byte[]> md5,
        Optional<ChecksumAlgorithm> algorithm,
        Optional<String> checksum,
        boolean inTrailer) {
    private static final int MD5_BYTES = 16;
    private static final String CHECKSUM = "x-amz-checksum-";
    private static final Set<String> CHECKSUM_OPTION_HEADERS =
            Set.of("x-amz-checksum-algorithm", "x-amz-checksum-type", "x-amz-checksum-mode");

    /**
     * Parses the headers without reading the body.
     *
     * @throws dev.kelpfs.s3.protocol.S3Exception if the headers contradict each other
     */
    static ExpectedContent of(Request request, Payload payload, Optional<ChecksumAlgorithm> required) {
        requireKnown(request);
        Optional<ChecksumAlgorithm> sent = single(request.headers());
        Optional<ChecksumAlgorithm> named = request.header("x-amz-sdk-checksum-algorithm")
                .or(() -> request.header("x-amz-checksum-algorithm"))
                .map(ExpectedContent::algorithm);
        boolean hasTrailer = payload instanceof Payload.Chunked chunked && chunked.hasTrailer();
        Optional<ChecksumAlgorithm> trailing =
                hasTrailer ? request.header("x-amz-trailer").flatMap(ChecksumAlgorithm::ofHeader) : Optional.empty();
        Optional<String> value =
                sent.flatMap(algorithm -> request.header(algorithm.header())).map(String::strip);
        if (value.isPresent()) sent.get().requireWellFormed(value.get());
        Optional<ChecksumAlgorithm> specified = sent.or(() -> trailing).or(() -> named);
        if (required.isPresent() && specified.isPresent()) requireSame(required.get(), specified.get());
        return new ExpectedContent(
                length(request, payload),
                request.header("content-md5").map(ExpectedContent::md5),
                specified.or(() -> required),
                value,
                trailing.isPresent());
    }

    /** Rejects unknown checksum headers, since the client would assume that they were verified. */
    private static void requireKnown(Request request) {
        if (!HeaderNames.anyStartsWith(request.headers(), CHECKSUM)
                && !request.headers().contains("x-amz-trailer")) return;
        for (String name : request.headers().names()) {
            String lower = name.toLowerCase(Locale.ROOT);
            boolean isChecksum = lower.startsWith(CHECKSUM) && !CHECKSUM_OPTION_HEADERS.contains(lower);
            if (isChecksum && ChecksumAlgorithm.ofHeader(lower).isEmpty())
                throw unsupported(lower.substring(CHECKSUM.length()));
        }
        String trailer = request.header("x-amz-trailer").orElse("").toLowerCase(Locale.ROOT);
        if (trailer.startsWith(CHECKSUM) && ChecksumAlgorithm.ofHeader(trailer).isEmpty()) {
            throw unsupported(trailer.substring(CHECKSUM.length()));
        }
    }

    /** Like {@link #of}, but ignores the checksum headers. */
    static ExpectedContent withoutChecksum(Request request, Payload payload) {
        return new ExpectedContent(
                length(request, payload),
                request.header("content-md5").map(ExpectedContent::md5),
                Optional.empty(),
                Optional.empty(),
                false);
    }

    /**
     * Returns the algorithm of the checksum header, or empty if there is none.
     *
     * @throws dev.kelpfs.s3.protocol.S3Exception if there is more than one
     */
    static Optional<ChecksumAlgorithm> single(HttpHeaders headers) {
        if (!HeaderNames.anyStartsWith(headers, CHECKSUM)) return Optional.empty();
        List<ChecksumAlgorithm> sent = Arrays.stream(ChecksumAlgorithm.values())
                .filter(each -> headers.contains(each.header()))
                .toList();
        if (sent.size() <= 1) return sent.stream().findFirst();
        throw S3Error.INVALID_REQUEST.failure(
                "Expecting a single x-amz-checksum- header. Multiple checksum Types are not allowed.");
    }

    static void requireSame(ChecksumAlgorithm expected, ChecksumAlgorithm sent) {
        if (expected == sent) return;
        throw S3Error.INVALID_REQUEST.failure("Checksum Type mismatch occurred, expected checksum Type: " + expected
                + ", actual checksum Type: " + sent);
    }

    static ChecksumAlgorithm algorithm(String name) {
        return ChecksumAlgorithm.of(name).orElseThrow(() -> unsupported(name));
    }

    private static S3Exception unsupported(String name) {
        return S3Error.INVALID_REQUEST.failure(
                "Checksum algorithm provided is unsupported. Please try again with any of the valid types: "
                        + "[CRC32, CRC32C, CRC64NVME, SHA1, SHA256]; got " + name);
    }

    /**
     * Decodes a {@code Content-MD5} value.
     *
     * @throws S3Exception InvalidDigest
     */
    static byte[] md5(String text) {
        byte[] digest = decoded(text.strip());
        if (digest.length != MD5_BYTES) throw S3Error.INVALID_DIGEST.failure();
        return digest;
    }

    /** Decodes Base64; returns an empty array if it is invalid. */
    static byte[] decoded(String text) {
        try {
            return Base64.getDecoder().decode(text);
        } catch (IllegalArgumentException e) {
            return new byte[0];
        }
    }

    private static long length(Request request, Payload payload) {
        if (payload instanceof Payload.Chunked) {
            String text =
                    request.header("x-amz-decoded-content-length").orElseThrow(S3Error.MISSING_CONTENT_LENGTH::failure);
            try {
                long length = Long.parseLong(text);
                if (length >= 0) return length;
            } catch (NumberFormatException e) {
                // Rejected below.
            }
            throw S3Error.INVALID_ARGUMENT.failure(
                    "x-amz-decoded-content-length must be a number of bytes, got " + text);
        }
        boolean isMissing = request.contentLength() == 0 && !request.headers().contains("content-length");
        if (isMissing) throw S3Error.MISSING_CONTENT_LENGTH.failure();
        return request.contentLength() == Request.UNKNOWN_LENGTH ? -1 : request.contentLength();
    }
}
