package dev.kelpfs.core.token;

import dev.kelpfs.core.FileId;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * A key that signs and checks tokens (JWT). A server may run without one: then nothing is signed and every request is admitted. The
 * key can be replaced while it is in use. Safe for all threads.
 *
 * <p>Tokens are signed by HS256; HS384 and HS512 are accepted too. The claim {@code fid} names the file that a token is
 * for, and {@code count} how many ids it is good for, starting with {@code fid} ({@code fid_1}, {@code fid_2} …).
 * {@code exp} and {@code nbf} are seconds since the epoch, compared without leeway.
 *
 * <p>Source: docs/protocol/configuration.md, Tokens.
 */
public final class TokenKey {
    /** Longer tokens are refused without parsing them. */
    private static final int MAX_TOKEN_CHARS = 8192;

    private static final String SIGNING_ALGORITHM = "HmacSHA256";
    private static final Map<String, String> MAC_BY_ALGORITHM =
            Map.of("HS256", SIGNING_ALGORITHM, "HS384", "HmacSHA384", "HS512", "HmacSHA512");
    private static final Base64.Encoder BASE64 = Base64.getUrlEncoder().withoutPadding();
    private static final String HEADER = encode("{\"alg\":\"HS256\",\"typ\":\"JWT\"}");

    /** @param key empty for none */
    private record Secret(byte[] key, Duration life) {}

    private final InstantSource clock;
    private volatile Secret secret;

    /**
     * @param key empty for none
     * @param validSeconds how long a signed token is valid; 0 for ever
     */
    public TokenKey(String key, int validSeconds, InstantSource clock) {
        this.clock = clock;
        this.secret = secret(key, validSeconds);
    }

    /** Signs and checks with another key from now on, or with none. */
    public void replaceBy(String key, int validSeconds) {
        secret = secret(key, validSeconds);
    }

    private static Secret secret(String key, int validSeconds) {
        return new Secret(key.getBytes(StandardCharsets.UTF_8), Duration.ofSeconds(validSeconds));
    }

    /** False if there is no key, so that requests need no token. */
    public boolean isSet() {
        return secret.key.length > 0;
    }

    /** A token for a file; empty if there is no key. @param fileId without {@code _N} */
    public String sign(String fileId) {
        return sign(fileId, secret.life);
    }

    /** A token for the ids of one assignment; empty if there is no key. @param count how many, {@code fileId} included */
    public String sign(String fileId, long count) {
        return sign(fileId, ",\"count\":" + count, secret.life);
    }

    /**
     * A token for the file of a URL; empty if there is no key, or the text is no file id. Servers compare the id as it is written
     * there. For {@code fid_N} the token is good for all ids up to that one, because it can only name the first.
     *
     * @param written volume, comma, key and cookie; perhaps with {@code _N} and an extension
     */
    public String signWritten(String written) {
        if (!isSet() || written.isEmpty()) return "";
        int dot = written.indexOf('.');
        String fileId = dot < 0 ? written : written.substring(0, dot);
        int underscore = fileId.lastIndexOf('_');
        String first = underscore < 0 ? fileId : fileId.substring(0, underscore);
        try {
            return sign(first, FileId.parse(fileId).key().bits() - FileId.parse(first).key().bits() + 1);
        } catch (IllegalArgumentException noFileId) {
            return "";
        }
    }

    /** The same with its own validity period; zero for ever. */
    public String sign(String fileId, Duration life) {
        return sign(fileId, "", life);
    }

    /** A token that names no file but whom it is for; empty if there is no key. */
    String signAudience(String audience, Duration life) {
        return signClaims("\"aud\":\"" + audience + "\"", life);
    }

    private String sign(String fileId, String more, Duration life) {
        // File ids are digits, a comma and hex digits; nothing in them needs an escape.
        return signClaims("\"fid\":\"" + fileId + "\"" + more, life);
    }

    private String signClaims(String claims, Duration life) {
        byte[] key = secret.key;
        if (key.length == 0) return "";
        String expiry = life.isZero() ? "" : ",\"exp\":" + clock.instant().plus(life).getEpochSecond();
        String signed = HEADER + "." + encode("{" + claims + expiry + "}");
        return signed + "." + BASE64.encodeToString(mac(SIGNING_ALGORITHM, key, signed));
    }

    /** True if there is no key, or the token is signed with it, valid now, and names exactly this file. */
    public boolean admits(String token, String fileId) {
        return admits(token, fileId, 0);
    }

    /**
     * The same for one of several ids that were given at once.
     *
     * @param delta what stands after the underscore of the id; 0 for nothing. Tokens that name no count admit any
     */
    public boolean admits(String token, String fileId, long delta) {
        return !isSet() || claims(token)
                .filter(claims -> claims.text("fid").equals(fileId) && delta < claims.number("count", Double.MAX_VALUE)).isPresent();
    }

    /** The claims of a token; empty if there is no key, the token is not signed with it, or it is not valid now. */
    public Optional<TokenClaims> claims(String token) {
        byte[] key = secret.key;
        if (key.length == 0 || token.length() > MAX_TOKEN_CHARS) return Optional.empty();
        int first = token.indexOf('.');
        int second = token.indexOf('.', first + 1);
        if (first <= 0 || second < 0 || token.indexOf('.', second + 1) >= 0) return Optional.empty();
        try {
            String mac = MAC_BY_ALGORITHM.get(TokenClaims.parse(decode(token.substring(0, first))).text("alg"));
            if (mac == null) return Optional.empty();
            byte[] expected = mac(mac, key, token.substring(0, second));
            if (!MessageDigest.isEqual(expected, decode(token.substring(second + 1)))) return Optional.empty();
            return Optional.of(TokenClaims.parse(decode(token.substring(first + 1, second))))
                    .filter(claims -> claims.areValidAt(clock.instant()));
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    private static byte[] mac(String algorithm, byte[] key, String text) {
        try {
            Mac mac = Mac.getInstance(algorithm);
            mac.init(new SecretKeySpec(key, algorithm));
            return mac.doFinal(text.getBytes(StandardCharsets.UTF_8));
        } catch (GeneralSecurityException missing) {
            throw new IllegalStateException("this Java runtime does not support " + algorithm, missing);
        }
    }

    private static String encode(String text) {
        return BASE64.encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    private static byte[] decode(String part) {
        return Base64.getUrlDecoder().decode(part);
    }
}
