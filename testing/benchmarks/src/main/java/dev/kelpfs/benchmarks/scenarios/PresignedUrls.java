package dev.kelpfs.benchmarks.scenarios;

import dev.kelpfs.benchmarks.runner.HttpFiles;
import dev.kelpfs.core.Hashes;
import java.net.InetSocketAddress;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;

/**
 * Presigns URLs for one S3 server, so that a generic load generator can request them. The URLs are valid for one day.
 * Not thread-safe.
 *
 * <p>Source: docs/protocol/s3.md, Signatures.
 */
final class PresignedUrls {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);
    private static final String ALGORITHM = "AWS4-HMAC-SHA256";
    private static final int DATE_DIGITS = 8;

    private final String host;
    private final String time;
    private final String scope;
    private final Map<String, String> common;
    private final byte[] signingKey;

    PresignedUrls(InetSocketAddress server, String accessKey, String secretKey, Instant now) {
        host = HttpFiles.hostPort(server);
        time = TIME.format(now);
        String date = time.substring(0, DATE_DIGITS);
        scope = date + "/us-east-1/s3/aws4_request";
        common = Map.of(
                "X-Amz-Algorithm",
                ALGORITHM,
                "X-Amz-Credential",
                accessKey + "/" + scope,
                "X-Amz-Date",
                time,
                "X-Amz-Expires",
                "86400",
                "X-Amz-SignedHeaders",
                "host");
        byte[] key = ("AWS4" + secretKey).getBytes(StandardCharsets.US_ASCII);
        for (String part : new String[] {date, "us-east-1", "s3", "aws4_request"}) {
            key = Hashes.hmacSha256(key, part.getBytes(StandardCharsets.US_ASCII));
        }
        signingKey = key;
    }

    /**
     * Returns the presigned path and query for a request without parameters.
     *
     * @param path may contain only letters, digits and slashes
     */
    String target(String method, String path) {
        return target(method, path, Map.of());
    }

    /**
     * Returns the presigned path and query for a request.
     *
     * @param parameters unencoded names and values
     */
    String target(String method, String path, Map<String, String> parameters) {
        Map<String, String> sorted = new TreeMap<>(common);
        sorted.putAll(parameters);
        StringBuilder query = new StringBuilder();
        sorted.forEach((name, value) -> query.append(query.isEmpty() ? "" : "&")
                .append(name)
                .append('=')
                .append(encode(value)));
        String canonical = method + "\n" + path + "\n" + query + "\nhost:" + host + "\n\nhost\nUNSIGNED-PAYLOAD";
        String text = ALGORITHM + "\n" + time + "\n" + scope + "\n"
                + hex(Hashes.sha256().digest(canonical.getBytes(StandardCharsets.US_ASCII)));
        return path + "?" + query + "&X-Amz-Signature="
                + hex(Hashes.hmacSha256(signingKey, text.getBytes(StandardCharsets.US_ASCII)));
    }

    private static String encode(String value) {
        return URLEncoder.encode(value, StandardCharsets.UTF_8)
                .replace("+", "%20")
                .replace("*", "%2A")
                .replace("%7E", "~");
    }

    private static String hex(byte[] bytes) {
        return HexFormat.of().formatHex(bytes);
    }
}
