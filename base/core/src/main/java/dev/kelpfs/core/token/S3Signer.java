package dev.kelpfs.core.token;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kelpfs.core.Hashes;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Signs S3 requests with Signature Version 4, for the load that Kelp generates itself. All requests carry the same
 * time, so an instance is good for 15 minutes. Thread-safe.
 *
 * <p>Source: docs/protocol/s3.md, Signatures.
 */
public final class S3Signer {
    /** The name of the signature algorithm. */
    public static final String ALGORITHM = "AWS4-HMAC-SHA256";

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);

    private final String accessKey;
    private final String time;
    private final String scope;
    private final byte[] signingKey;

    /** Creates a signer for the region {@code us-east-1}. */
    public S3Signer(String accessKey, String secretKey, Instant now) {
        this.accessKey = accessKey;
        time = TIME.format(now);
        scope = time.substring(0, time.indexOf('T')) + "/us-east-1/s3/aws4_request";
        byte[] key = ("AWS4" + secretKey).getBytes(UTF_8);
        for (String part : scope.split("/")) key = Hashes.hmacSha256(key, part.getBytes(UTF_8));
        signingKey = key;
    }

    /**
     * The signed headers of a request.
     *
     * @param lines all headers, each ending with CRLF
     * @param signature the seed for the signature of the body's first chunk
     */
    public record Headers(String lines, String signature) {}

    /**
     * Signs a request.
     *
     * @param target the encoded path and, if any, the query in canonical form
     * @param headers with lowercase names, including {@code host}
     * @param payload the body's SHA-256 in hex, or a keyword such as {@code UNSIGNED-PAYLOAD}
     */
    public Headers sign(String method, String target, Map<String, String> headers, String payload) {
        SortedMap<String, String> sorted = new TreeMap<>(headers);
        sorted.put("x-amz-date", time);
        sorted.put("x-amz-content-sha256", payload);
        StringBuilder lines = new StringBuilder();
        sorted.forEach(
                (name, value) -> lines.append(name).append(':').append(value).append('\n'));
        String names = String.join(";", sorted.keySet());
        String pathAndQuery = target.contains("?") ? target.replace('?', '\n') : target + "\n";
        String signature = signature(String.join("\n", method, pathAndQuery, lines, names, payload));
        lines.append("authorization:" + ALGORITHM + " Credential=" + credential() + ", SignedHeaders=" + names
                + ", Signature=" + signature + "\n");
        return new Headers(lines.toString().replace("\n", "\r\n"), signature);
    }

    /** Returns the signature of a canonical request. */
    public String signature(String canonicalRequest) {
        return mac(ALGORITHM, hash(canonicalRequest.getBytes(UTF_8)));
    }

    /** Returns the signature of a chunk of an {@code aws-chunked} body, given the previous signature. */
    public String chunkSignature(String previous, byte[] chunk) {
        return mac(ALGORITHM + "-PAYLOAD", String.join("\n", previous, hash(new byte[0]), hash(chunk)));
    }

    /** Returns the value of {@code X-Amz-Date}. */
    public String time() {
        return time;
    }

    /** Returns the value of {@code X-Amz-Credential}. */
    public String credential() {
        return accessKey + "/" + scope;
    }

    /** Returns the SHA-256 of the bytes in hex. */
    public static String hash(byte[] bytes) {
        return HexFormat.of().formatHex(Hashes.sha256().digest(bytes));
    }

    private String mac(String kind, String subject) {
        byte[] text = String.join("\n", kind, time, scope, subject).getBytes(UTF_8);
        return HexFormat.of().formatHex(Hashes.hmacSha256(signingKey, text));
    }
}
