package dev.kelpfs.s3.signature;

import dev.kelpfs.http.Request;
import dev.kelpfs.s3.protocol.ObjectAddress;
import dev.kelpfs.s3.protocol.QueryParameters;
import dev.kelpfs.s3.protocol.S3Error;
import dev.kelpfs.s3.protocol.Subresources;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A parsed Signature Version 2, from the header or the URL. Some tools still use it to presign URLs.
 *
 * <p>Source: docs/protocol/s3.md, Signatures.
 *
 * @param accessKeyId the ID of the signing key
 * @param signature the HMAC-SHA1 in Base64
 * @param date the date line of the string to sign: the {@code Date} header, or a URL's expiry
 * @param time the signature's timestamp; for a URL, its expiry
 * @param isInUrl whether the URL is presigned
 */
record V2Signature(String accessKeyId, String signature, String date, Instant time, boolean isInUrl) {
    private static final String SCHEME = "AWS ";
    private static final String KEY_ID = "AWSAccessKeyId";
    private static final String AMAZON = "x-amz-";
    private static final long MAX_EPOCH_SECOND = Instant.MAX.getEpochSecond();
    /** Query parameters that SDKs include in the string to sign. */
    private static final Set<String> SUBRESOURCES = Set.of(
            "accelerate",
            "acl",
            "analytics",
            "cors",
            "defaultObjectAcl",
            "delete",
            "encryption",
            "inventory",
            "lifecycle",
            "location",
            "logging",
            "metrics",
            "notification",
            "object-lock",
            "partNumber",
            "policy",
            "replication",
            "requestPayment",
            "restore",
            "select",
            "select-type",
            "storageClass",
            "tagging",
            "torrent",
            "uploadId",
            "uploads",
            "versionId",
            "versioning",
            "versions",
            "website",
            "response-cache-control",
            "response-content-disposition",
            "response-content-encoding",
            "response-content-language",
            "response-content-type",
            "response-expires");

    /**
     * Parses a request's signature; returns empty if it has no Version 2 signature.
     *
     * @throws dev.kelpfs.s3.protocol.S3Exception if a component is missing or malformed
     */
    static Optional<V2Signature> of(Request request, QueryParameters parameters) {
        if (parameters.has("Signature") || parameters.has(KEY_ID)) return Optional.of(inUrl(parameters));
        String header = request.header("authorization").orElse("");
        if (!header.startsWith(SCHEME)) return Optional.empty();
        int colon = header.lastIndexOf(':');
        if (colon <= SCHEME.length()) {
            throw S3Error.INVALID_ARGUMENT.failure(
                    "AWS authorization header is invalid. Expected AwsAccessKeyId:signature");
        }
        // A client that cannot set Date sends x-amz-date instead, and signs an empty date line.
        Optional<String> amzDate = request.header("x-amz-date");
        String date = request.header("date").orElse("");
        Instant time = SignatureDates.parse(amzDate.orElse(date))
                .filter(each -> !each.isBefore(Instant.EPOCH))
                .orElseThrow(() ->
                        S3Error.ACCESS_DENIED.failure("AWS authentication requires a valid Date or x-amz-date header"));
        return Optional.of(new V2Signature(
                header.substring(SCHEME.length(), colon),
                header.substring(colon + 1),
                amzDate.isPresent() ? "" : date,
                time,
                false));
    }

    private static V2Signature inUrl(QueryParameters parameters) {
        String expires = parameters.text("Expires");
        String signature = parameters.text("Signature");
        String accessKeyId = parameters.text(KEY_ID);
        if (expires.isEmpty() || signature.isEmpty() || accessKeyId.isEmpty()) {
            throw S3Error.ACCESS_DENIED.failure(
                    "Query-string authentication requires the Signature, Expires and AWSAccessKeyId parameters");
        }
        if (!expires.matches("-?[0-9]{1,15}")) {
            throw S3Error.ACCESS_DENIED.failure("Invalid date (should be seconds since epoch): " + expires);
        }
        Instant end = Instant.ofEpochSecond(Math.min(MAX_EPOCH_SECOND, Long.parseLong(expires)));
        return new V2Signature(accessKeyId, signature, expires, end, true);
    }

    /**
     * Returns whether this signature matches the secret and this exact request.
     *
     * @param address the request's target
     */
    boolean matches(String secret, Request request, ObjectAddress address, QueryParameters parameters) {
        String head = request.method().name() + "\n" + value("content-md5", request, parameters) + "\n"
                + value("content-type", request, parameters) + "\n" + date + "\n" + amazonHeaders(request, parameters);
        String resources = subresources(request, parameters);
        // A bucket in the host name is signed as if it were in the path.
        boolean isInHost = !ObjectAddress.of(request.path()).equals(address);
        String path = (isInHost ? "/" + address.bucket() : "") + request.rawPath();
        List<String> paths = new ArrayList<>(List.of(path));
        // The Python SDK signs a bucket path with a trailing slash that it does not send.
        if (path.indexOf('/', 1) < 0) paths.add(path + "/");
        return paths.stream()
                .anyMatch(each -> Hmac.isSame(Hmac.sha1Base64(secret, head + each + resources), signature));
    }

    /** Returns a header's value, which a presigned URL may carry in its query instead. */
    private String value(String header, Request request, QueryParameters parameters) {
        return request.header(header)
                .or(() -> parameters.names().stream()
                        .filter(name -> isInUrl && name.equalsIgnoreCase(header))
                        .findFirst()
                        .map(parameters::text))
                .orElse("")
                .strip();
    }

    private String amazonHeaders(Request request, QueryParameters parameters) {
        TreeMap<String, String> headers = new TreeMap<>();
        for (String name : request.headers().names()) {
            String lower = name.toLowerCase(Locale.ROOT);
            if (lower.startsWith(AMAZON)) {
                headers.put(
                        lower,
                        String.join(
                                ",",
                                request.headers().getAll(name).stream()
                                        .map(String::strip)
                                        .toList()));
            }
        }
        for (String name : isInUrl ? parameters.names() : Set.<String>of()) {
            if (name.startsWith(AMAZON)) headers.putIfAbsent(name, parameters.text(name));
        }
        StringBuilder text = new StringBuilder();
        headers.forEach(
                (name, value) -> text.append(name).append(':').append(value).append('\n'));
        return text.toString();
    }

    /**
     * Returns the subresource part of the string to sign. It includes every parameter that selects an operation, so
     * SDKs that leave one unsigned must use Signature Version 4 for that operation.
     */
    private static String subresources(Request request, QueryParameters parameters) {
        StringBuilder text = new StringBuilder();
        for (String name : new TreeSet<>(parameters.names())) {
            if (!SUBRESOURCES.contains(name) && !Subresources.isSubresource(name, request, parameters)) continue;
            text.append(text.isEmpty() ? '?' : '&').append(name);
            if (!parameters.text(name).isEmpty()) text.append('=').append(parameters.text(name));
        }
        // The string to sign holds one character per byte.
        return new String(text.toString().getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    }
}
