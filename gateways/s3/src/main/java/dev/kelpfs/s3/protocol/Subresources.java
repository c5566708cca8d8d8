package dev.kelpfs.s3.protocol;

import dev.kelpfs.http.Request;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * Identifies the query parameters that select an operation, such as {@code acl}. Operation routing and signature
 * verification share this list, so an unsigned parameter can never select an operation. Stateless.
 */
public final class Subresources {
    /** Ordinary parameters, in lower case; all others are subresources. */
    private static final Set<String> ORDINARY_PARAMETERS = Set.of(
            "versionid",
            "partnumber",
            "x-id",
            "prefix",
            "suffix",
            "delimiter",
            "marker",
            "max-keys",
            "encoding-type",
            "list-type",
            "continuation-token",
            "start-after",
            "fetch-owner",
            "expected-bucket-owner",
            "allow-unordered",
            "key-marker",
            "upload-id-marker",
            "version-id-marker",
            "max-uploads",
            "max-parts",
            "part-number-marker",
            "max-buckets",
            "bucket-region",
            "awsaccesskeyid",
            "signature",
            "expires");

    private static final List<String> ORDINARY_PREFIXES = List.of("x-amz-", "response-");
    /** Lowercase upload headers that a presigned URL can carry in its query, in addition to {@code x-amz-} headers. */
    private static final Set<String> HEADERS = Set.of(
            "cache-control",
            "content-disposition",
            "content-encoding",
            "content-language",
            "content-md5",
            "content-type");

    private Subresources() {}

    /** Returns whether a request parameter selects an operation, whether or not that operation exists. */
    public static boolean isSubresource(String name, Request request, QueryParameters parameters) {
        // Fast path for the X-Amz- signature parameters, six of which appear in every presigned URL.
        if (name.startsWith("X-Amz-")) return false;
        String lower = name.toLowerCase(Locale.ROOT);
        if (ORDINARY_PARAMETERS.contains(lower) || ORDINARY_PREFIXES.stream().anyMatch(lower::startsWith)) return false;
        // On reads, ignore unknown parameters that have a value; subresources other than uploadId never have one.
        boolean isHarmless = request.isRead() && !parameters.text(name).isEmpty() && !lower.equals("uploadid");
        return !isHarmless && !isHeader(name, parameters);
    }

    /** Returns whether a parameter represents an ordinary upload header, which is only the case in presigned URLs. */
    public static boolean isHeader(String name, QueryParameters parameters) {
        return HEADERS.contains(name.toLowerCase(Locale.ROOT)) && isPresigned(parameters);
    }

    public static boolean isPresigned(QueryParameters parameters) {
        return parameters.has("X-Amz-Signature") || parameters.has("Signature");
    }
}
