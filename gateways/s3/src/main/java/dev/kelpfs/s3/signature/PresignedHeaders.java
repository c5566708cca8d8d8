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
 * The headers that a presigned URL has in its query. The SDKs for JavaScript and Ruby put headers of an upload there, such as its metadata,
 * access control list or encryption. The client that uses the URL does not send them again.
 *
 * <p>Source: docs/protocol/s3.md, Signatures.
 */
public final class PresignedHeaders {
    /** These are about one transfer. */
    private static final List<String> OF_TRANSFERS = List.of(
            "x-amz-checksum-", "x-amz-content-sha256", "x-amz-date", "x-amz-decoded-content-length", "x-amz-sdk-", "x-amz-security-token",
            "x-amz-trailer", "x-amz-user-agent");

    /** Checksums of no bytes. The SDK for JavaScript signs one, because it does not know the body. */
    private static final Set<String> OF_NOTHING = Set.of(
            "AAAAAA==", "AAAAAAAAAAA=", "2jmj7l5rSw0yVb/vlWAYkK/YBwk=", "47DEQpj8HBSa+/TImW+5JCeuQeRkm5NMpJWZG3hSuFU=");
    private static final Pattern CHECKSUM = Pattern.compile("x-amz-checksum-(crc32|crc32c|crc64nvme|sha1|sha256)");

    private PresignedHeaders() {}

    /**
     * Adds them to the headers of a request after its signature was checked, because that is for the headers that were sent.
     *
     * @throws dev.kelpfs.s3.protocol.S3Exception InvalidArgument if a parameter cannot be a header
     */
    public static void apply(Request request, QueryParameters parameters) {
        if (!Subresources.isPresigned(parameters)) return;
        for (String name : parameters.names()) {
            // What whoever signed the URL said about the content counts, and not what the program sends that uses it.
            boolean isOfContent = Subresources.isHeader(name, parameters);
            if (!isOfContent && (!isAmazons(name, parameters.text(name)) || request.headers().contains(name))) continue;
            // Headers have one character for each byte.
            String value = new String(parameters.text(name).getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
            if (!Response.isHeaderName(name) || value.chars().anyMatch(character -> character < ' ' || character == 0x7f)) {
                throw S3Error.INVALID_ARGUMENT.failure("parameter " + name + " is not a valid header");
            }
            request.headers().set(name, value);
        }
    }

    private static boolean isAmazons(String name, String value) {
        // The parameters of the signature itself begin with a capital letter.
        if (!name.startsWith("x-amz-")) return false;
        return CHECKSUM.matcher(name).matches() ? !OF_NOTHING.contains(value) : OF_TRANSFERS.stream().noneMatch(name::startsWith);
    }
}
