package dev.kelpfs.core.token;

import dev.kelpfs.core.FileId;
import dev.kelpfs.core.Hashes;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;

/**
 * A key for signing and verifying JWTs. A server may run without one, in which case nothing is signed and every request
 * is allowed. The key can be rotated while in use. Thread-safe.
 *
 * <p>Tokens are signed with HS256; HS384 and HS512 are also accepted. The {@code fid} claim identifies the file, and
 * {@code count} is the number of ids covered, starting at {@code fid} ({@code fid_1}, {@code fid_2}, ...). {@code exp}
 * and {@code nbf} are in seconds since the epoch and are compared without leeway.
 *
 * <p>Source: docs/protocol/configuration.md, Tokens.
 */
public final class TokenKey {
    /** Maximum token length; longer tokens are rejected without parsing. */
    private static final int MAX_TOKEN_CHARS = 8192;

    private static final String SIGNING_ALGORITHM = "HmacSHA256";
    private static final Map<String, String> MAC_BY_ALGORITHM =
            Map.of("HS256", SIGNING_ALGORITHM, "HS384", "HmacSHA384", "HS512", "HmacSHA512");
    private static final Base64.Encoder BASE64 = Base64.getUrlEncoder().withoutPadding();
    private static final String HEADER = encode("{\"alg\":\"HS256\",\"typ\":\"JWT\"}");

    /**
     * The key material and token lifetime.
     *
     * @param key the key, or empty if none
     */
    private record Secret(byte[] key, Duration lifetime) {}

    private final InstantSource clock;
    private volatile Secret secret;

    /**
     * Creates a token key.
     *
     * @param key the key, or empty if none
     * @param validSeconds token lifetime; 0 means no expiry
     */
    public TokenKey(String key, int validSeconds, InstantSource clock) {
        this.clock = clock;
        this.secret = secret(key, validSeconds);
    }

    /** Rotates to a new key; the empty string removes the key. */
    public void rotateTo(String key, int validSeconds) {
        secret = secret(key, validSeconds);
    }

    private static Secret secret(String key, int validSeconds) {
        return new Secret(key.getBytes(StandardCharsets.UTF_8), Duration.ofSeconds(validSeconds));
    }

    /** Returns whether a key is set; if not, requests need no token. */
    public boolean isSet() {
        return secret.key.length > 0;
    }

    /**
     * Returns a token for a file, or the empty string if there is no key.
     *
     * @param fileId the file id, without {@code _N}
     */
    public String sign(String fileId) {
        return sign(fileId, secret.lifetime);
    }

    /**
     * Returns a token that covers all file ids of one assign request, or the empty string if there is no key.
     *
     * @param count the number of ids, including {@code fileId}
     */
    public String sign(String fileId, long count) {
        return sign(fileId, ",\"count\":" + count, secret.lifetime);
    }

    /**
     * Returns a token for a file id exactly as it appears in a URL, since servers compare the id verbatim. For
     * {@code fid_N}, the token covers every id from {@code fid} to {@code fid_N}, because the claim holds only the base
     * id.
     *
     * @param fileIdText volume, comma, key and cookie, optionally followed by {@code _N} and an extension
     * @return the empty string if there is no key or the text is not a file id
     */
    public String signVerbatim(String fileIdText) {
        if (!isSet() || fileIdText.isEmpty()) return "";
        int dot = fileIdText.indexOf('.');
        String fileId = dot < 0 ? fileIdText : fileIdText.substring(0, dot);
        int underscore = fileId.lastIndexOf('_');
        String first = underscore < 0 ? fileId : fileId.substring(0, underscore);
        try {
            return sign(
                    first,
                    FileId.parse(fileId).key().bits()
                            - FileId.parse(first).key().bits()
                            + 1);
        } catch (IllegalArgumentException e) {
            return "";
        }
    }

    /** Like {@link #sign(String)}, but with an explicit lifetime; zero means no expiry. */
    public String sign(String fileId, Duration lifetime) {
        return sign(fileId, "", lifetime);
    }

    /** Returns a token for an audience rather than a file, or the empty string if there is no key. */
    String signAudience(String audience, Duration lifetime) {
        return signClaims("\"aud\":\"" + audience + "\"", lifetime);
    }

    private String sign(String fileId, String extraClaims, Duration lifetime) {
        // File ids consist of digits, a comma and hex digits, so they need no escaping.
        return signClaims("\"fid\":\"" + fileId + "\"" + extraClaims, lifetime);
    }

    private String signClaims(String claims, Duration lifetime) {
        byte[] key = secret.key;
        if (key.length == 0) return "";
        String expiry = lifetime.isZero()
                ? ""
                : ",\"exp\":" + clock.instant().plus(lifetime).getEpochSecond();
        String signed = HEADER + "." + encode("{" + claims + expiry + "}");
        return signed + "." + BASE64.encodeToString(mac(SIGNING_ALGORITHM, key, signed));
    }

    /**
     * Returns whether access to a file is allowed: either no key is set, or the token is correctly signed, currently
     * valid, and issued for exactly this file id.
     */
    public boolean accepts(String token, String fileId) {
        return accepts(token, fileId, 0);
    }

    /**
     * Like {@link #accepts(String, String)}, but for one id of a batch assignment. A token without a {@code count}
     * claim accepts any delta.
     *
     * @param delta the id's {@code _delta} suffix, or 0 if none
     */
    public boolean accepts(String token, String fileId, long delta) {
        return !isSet()
                || claims(token)
                        .filter(claims ->
                                claims.text("fid").equals(fileId) && delta < claims.number("count", Double.MAX_VALUE))
                        .isPresent();
    }

    /**
     * Returns a token's claims, or empty if there is no key, the signature does not match, or the token is not
     * currently valid.
     */
    public Optional<TokenClaims> claims(String token) {
        byte[] key = secret.key;
        if (key.length == 0 || token.length() > MAX_TOKEN_CHARS) return Optional.empty();
        int first = token.indexOf('.');
        int second = token.indexOf('.', first + 1);
        if (first <= 0 || second < 0 || token.indexOf('.', second + 1) >= 0) return Optional.empty();
        try {
            String mac = MAC_BY_ALGORITHM.get(
                    TokenClaims.parse(decode(token.substring(0, first))).text("alg"));
            if (mac == null) return Optional.empty();
            byte[] expected = mac(mac, key, token.substring(0, second));
            if (!MessageDigest.isEqual(expected, decode(token.substring(second + 1)))) return Optional.empty();
            return Optional.of(TokenClaims.parse(decode(token.substring(first + 1, second))))
                    .filter(claims -> claims.areValidAt(clock.instant()));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static byte[] mac(String algorithm, byte[] key, String text) {
        return Hashes.mac(algorithm, key, text.getBytes(StandardCharsets.UTF_8));
    }

    private static String encode(String text) {
        return BASE64.encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    private static byte[] decode(String part) {
        return Base64.getUrlDecoder().decode(part);
    }
}
