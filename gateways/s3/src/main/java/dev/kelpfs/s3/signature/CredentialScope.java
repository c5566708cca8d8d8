package dev.kelpfs.s3.signature;

import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * A signature's credential scope, such as {@code AKID/20261220/us-east-1/s3/aws4_request}.
 *
 * @param date the signing key's date, as {@code yyyyMMdd}
 */
record CredentialScope(String accessKeyId, String date, String region, String service) {
    private static final String TERMINATOR = "/aws4_request";
    private static final int DATE_DIGITS = 8;

    /** Parses a scope; returns empty if it is malformed. Only the access key ID may contain slashes. */
    static Optional<CredentialScope> parse(String text) {
        if (!text.endsWith(TERMINATOR)) return Optional.empty();
        int end = text.length() - TERMINATOR.length();
        int service = text.lastIndexOf('/', end - 1);
        int region = service < 0 ? -1 : text.lastIndexOf('/', service - 1);
        int date = region < 0 ? -1 : text.lastIndexOf('/', region - 1);
        if (date < 1 || region - date - 1 != DATE_DIGITS) return Optional.empty();
        return Optional.of(new CredentialScope(
                text.substring(0, date),
                text.substring(date + 1, region),
                text.substring(region + 1, service),
                text.substring(service + 1, end)));
    }

    /** Returns the scope in its signed form, without the access key ID. */
    String text() {
        return date + "/" + region + "/" + service + TERMINATOR;
    }

    /** Derives the signing key for this scope. */
    byte[] signingKey(String secret) {
        byte[] day = Hmac.of(("AWS4" + secret).getBytes(StandardCharsets.UTF_8), date);
        return Hmac.of(Hmac.of(Hmac.of(day, region), service), "aws4_request");
    }
}
