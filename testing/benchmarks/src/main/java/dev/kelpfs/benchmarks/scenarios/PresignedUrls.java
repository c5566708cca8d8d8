package dev.kelpfs.benchmarks.scenarios;

import dev.kelpfs.benchmarks.runner.HttpFiles;
import dev.kelpfs.core.token.S3Signer;
import java.net.InetSocketAddress;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;

/**
 * Presigns URLs for one S3 server, so that a generic load generator can request them. The URLs are valid for one day.
 * Not thread-safe.
 *
 * <p>Source: docs/protocol/s3.md, Signatures.
 */
final class PresignedUrls {
    private final String host;
    private final S3Signer signer;
    private final Map<String, String> common;

    PresignedUrls(InetSocketAddress server, String accessKey, String secretKey, Instant now) {
        host = HttpFiles.hostPort(server);
        signer = new S3Signer(accessKey, secretKey, now);
        common = Map.of(
                "X-Amz-Algorithm",
                S3Signer.ALGORITHM,
                "X-Amz-Credential",
                signer.credential(),
                "X-Amz-Date",
                signer.time(),
                "X-Amz-Expires",
                "86400",
                "X-Amz-SignedHeaders",
                "host");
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
        return path + "?" + query + "&X-Amz-Signature=" + signer.signature(canonical);
    }

    private static String encode(String value) {
        return URLEncoder.encode(value, StandardCharsets.UTF_8)
                .replace("+", "%20")
                .replace("*", "%2A")
                .replace("%7E", "~");
    }
}
