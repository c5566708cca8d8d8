package dev.kelpfs.s3.signature;

import dev.kelpfs.http.Request;
import dev.kelpfs.s3.protocol.QueryParameters;
import dev.kelpfs.s3.protocol.S3Error;
import dev.kelpfs.s3.protocol.S3Exception;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * A parsed AWS Signature Version 4, from the header or the URL.
 *
 * @param time the signature's timestamp, as {@code yyyyMMdd'T'HHmmss'Z'}
 * @param headers the lowercase names of the signed headers, in order
 * @param signature 64 hex digits
 * @param validity the lifetime of a presigned URL; empty for a header signature
 */
record V4Signature(
        CredentialScope scope, String time, List<String> headers, String signature, Optional<Duration> validity) {
    private static final String ALGORITHM = "AWS4-HMAC-SHA256";
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'", Locale.ROOT);
    private static final int TIME_LENGTH = 16;
    private static final long MAX_SECONDS = Duration.ofDays(7).toSeconds();
    /** Required parameters of a presigned URL, in the order in which missing ones are reported. */
    private static final List<String> URL_PARAMETERS = List.of(
            "X-Amz-Algorithm",
            "X-Amz-Credential",
            "X-Amz-Date",
            "X-Amz-Expires",
            "X-Amz-SignedHeaders",
            "X-Amz-Signature");

    /**
     * Parses a request's signature; returns empty if it has no Version 4 signature.
     *
     * @throws S3Exception if a component is missing or malformed
     */
    static Optional<V4Signature> of(Request request, QueryParameters parameters) {
        if (parameters.has("X-Amz-Algorithm") || parameters.has("X-Amz-Signature"))
            return Optional.of(inUrl(parameters));
        String header = request.header("authorization").orElse("");
        return header.startsWith(ALGORITHM)
                ? Optional.of(inHeader(header.substring(ALGORITHM.length()), request))
                : Optional.empty();
    }

    private static V4Signature inHeader(String text, Request request) {
        Map<String, String> parts = new HashMap<>();
        for (String part : text.split(",")) {
            int equals = part.indexOf('=');
            if (equals > 0)
                parts.put(
                        part.substring(0, equals).strip(),
                        part.substring(equals + 1).strip());
        }
        String credential = parts.getOrDefault("Credential", "");
        CredentialScope scope = CredentialScope.parse(credential)
                .orElseThrow(() -> malformed(
                        "Credential must be <key id>/<yyyyMMdd>/<region>/s3/aws4_request, got \"" + credential + "\""));
        String headers = parts.getOrDefault("SignedHeaders", "");
        String signature = parts.getOrDefault("Signature", "");
        if (headers.isEmpty() || signature.isEmpty()) throw malformed("SignedHeaders and Signature are required");
        String time = request.header("x-amz-date")
                .or(() -> request.header("date").map(V4Signature::fromHttpDate))
                .orElseThrow(() ->
                        S3Error.ACCESS_DENIED.failure("AWS authentication requires a valid Date or x-amz-date header"));
        return new V4Signature(scope, time, names(headers), signature, Optional.empty());
    }

    private static V4Signature inUrl(QueryParameters parameters) {
        for (String name : URL_PARAMETERS) {
            if (parameters.text(name).isEmpty()) throw invalidUrl(name + " is missing");
        }
        if (!parameters.text("X-Amz-Algorithm").equals(ALGORITHM))
            throw invalidUrl("X-Amz-Algorithm only supports " + ALGORITHM);
        CredentialScope scope = CredentialScope.parse(parameters.text("X-Amz-Credential"))
                .orElseThrow(() -> invalidUrl("X-Amz-Credential must be <key id>/<yyyyMMdd>/<region>/s3/aws4_request"));
        return new V4Signature(
                scope,
                parameters.text("X-Amz-Date"),
                names(parameters.text("X-Amz-SignedHeaders")),
                parameters.text("X-Amz-Signature"),
                Optional.of(Duration.ofSeconds(seconds(parameters.text("X-Amz-Expires")))));
    }

    private static long seconds(String text) {
        long seconds;
        try {
            seconds = Long.parseLong(text);
        } catch (NumberFormatException e) {
            throw invalidUrl("X-Amz-Expires should be a number, got " + text);
        }
        if (seconds < 0) throw invalidUrl("X-Amz-Expires must be non-negative, got " + text);
        if (seconds > MAX_SECONDS)
            throw invalidUrl("X-Amz-Expires must be at most a week (" + MAX_SECONDS + " seconds), got " + text);
        return seconds;
    }

    private static List<String> names(String list) {
        return List.of(list.toLowerCase(Locale.ROOT).split(";"));
    }

    private static String fromHttpDate(String date) {
        return SignatureDates.parse(date)
                .map(instant -> TIME.format(instant.atOffset(ZoneOffset.UTC)))
                .orElse(date);
    }

    private static S3Exception malformed(String reason) {
        return S3Error.AUTHORIZATION_HEADER_MALFORMED.failure("The authorization header is malformed; " + reason);
    }

    private static S3Exception invalidUrl(String reason) {
        return S3Error.AUTHORIZATION_QUERY_PARAMETERS_ERROR.failure(reason);
    }

    /**
     * Returns the signature's timestamp.
     *
     * @throws S3Exception if it is invalid
     */
    Instant instant() {
        try {
            if (time.length() == TIME_LENGTH && time.charAt(8) == 'T' && time.endsWith("Z")) {
                return LocalDateTime.of(
                                number(0, 4), number(4, 6), number(6, 8), number(9, 11), number(11, 13), number(13, 15))
                        .toInstant(ZoneOffset.UTC);
            }
        } catch (DateTimeException e) {
            // Rejected below.
        }
        throw validity.isPresent()
                ? invalidUrl("X-Amz-Date must be in the form yyyyMMdd'T'HHmmss'Z', got " + time)
                : S3Error.ACCESS_DENIED.failure(
                        "AWS authentication requires a valid Date or x-amz-date header, got " + time);
    }

    /**
     * Parses a range of digits in the timestamp. Hand-written because a {@link DateTimeFormatter} would double the
     * verification time of every request.
     */
    private int number(int from, int to) {
        int number = 0;
        for (int i = from; i < to; i++) {
            int digit = time.charAt(i) - '0';
            if (digit < 0 || digit > 9) throw new DateTimeException("expected a digit at index " + i);
            number = 10 * number + digit;
        }
        return number;
    }

    /**
     * Checks that the signature is scoped to S3.
     *
     * @throws S3Exception if it is not
     */
    void requireS3() {
        if (scope.service().equals("s3")) return;
        String reason = "the service must be s3, got " + scope.service();
        throw validity.isPresent() ? invalidUrl(reason) : malformed(reason);
    }

    /**
     * Checks that the scope's date matches the signature's.
     *
     * @throws S3Exception if it does not
     */
    void requireMatchingDate() {
        if (time.startsWith(scope.date())) return;
        throw validity.isPresent()
                ? invalidUrl("the date in X-Amz-Credential does not match X-Amz-Date")
                : malformed("the date in Credential does not match the request date " + time);
    }

    /** Returns the string to sign. */
    String stringToSign(String canonicalRequest) {
        return ALGORITHM + "\n" + time + "\n" + scope.text() + "\n" + Hmac.sha256Hex(canonicalRequest);
    }
}
