package dev.kelpfs.s3.signature;

import dev.kelpfs.http.Request;
import dev.kelpfs.http.Response;
import dev.kelpfs.s3.protocol.QueryParameters;
import dev.kelpfs.s3.protocol.S3Error;
import dev.kelpfs.s3.protocol.Subresources;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Restores the headers that a presigned URL carries in its query. The JavaScript and Ruby SDKs move upload headers
 * there, such as metadata, the ACL and encryption settings, and the client that uses the URL does not send them again.
 *
 * <p>Source: docs/protocol/s3.md, Signatures.
 */
public final class PresignedHeaders {
    /** Headers that apply only to a particular transfer and are therefore not restored. */
    private static final List<String> TRANSFER_HEADERS = List.of(
            "x-amz-checksum-",
            "x-amz-content-sha256",
            "x-amz-date",
            "x-amz-decoded-content-length",
            "x-amz-sdk-",
            "x-amz-security-token",
            "x-amz-trailer",
            "x-amz-user-agent");

    /**
     * Checksums of empty content, which are ignored. The JavaScript SDK adds one to presigned URLs because the body is
     * unknown at signing time.
     */
    private static final Set<String> EMPTY_CHECKSUMS = Set.of(
            "AAAAAA==", "AAAAAAAAAAA=", "2jmj7l5rSw0yVb/vlWAYkK/YBwk=", "47DEQpj8HBSa+/TImW+5JCeuQeRkm5NMpJWZG3hSuFU=");

    private static final Pattern CHECKSUM = Pattern.compile("x-amz-checksum-(crc32|crc32c|crc64nvme|sha1|sha256)");

    private PresignedHeaders() {}

    /**
     * Adds the query's headers to a request. Must be called after signature verification, which covers the headers as
     * sent.
     *
     * @throws dev.kelpfs.s3.protocol.S3Exception InvalidArgument if a parameter is not a valid header
     */
    public static void apply(Request request, QueryParameters parameters) {
        if (!Subresources.isPresigned(parameters)) return;
        for (String name : parameters.names()) {
            // Content headers chosen by the URL's signer take precedence over those sent by the client that uses it.
            boolean isContentHeader = Subresources.isHeader(name, parameters);
            if (!isContentHeader
                    && (!isAmzHeader(name, parameters.text(name))
                            || request.headers().contains(name))) continue;
            // Header strings hold one character per byte.
            String value =
                    new String(parameters.text(name).getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
            if (!Response.isHeaderName(name)
                    || value.chars().anyMatch(character -> character < ' ' || character == 0x7f)) {
                throw S3Error.INVALID_ARGUMENT.failure("parameter " + name + " is not a valid header");
            }
            request.headers().set(name, value);
        }
    }

    private static boolean isAmzHeader(String name, String value) {
        // Match case-sensitively to exclude the X-Amz- signature parameters.
        if (!name.startsWith("x-amz-")) return false;
        return CHECKSUM.matcher(name).matches()
                ? !EMPTY_CHECKSUMS.contains(value)
                : TRANSFER_HEADERS.stream().noneMatch(name::startsWith);
    }
}
