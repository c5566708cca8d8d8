package dev.kelpfs.console.login;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kelpfs.core.Hashes;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Optional;
import java.util.random.RandomGenerator;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * The secret that identifies a browser's session, in the form {@code user-random}: 16 hex digits of the SHA-256 of the
 * subject, and 64 random hex digits. The filer stores only hashes of it. Immutable.
 */
record SessionCookie(String value) {
    private static final String FORMAT = "[0-9a-f]{16}-[0-9a-f]{64}";
    private static final int USER_DIGITS = 16;
    private static final int RANDOM_BYTES = 32;
    private static final int IV_BYTES = 12;
    private static final int TAG_BITS = 128;

    static SessionCookie create(String subject, RandomGenerator random) {
        return new SessionCookie(user(subject) + HexFormat.of().formatHex(bytes(random, RANDOM_BYTES)));
    }

    /** Parses a cookie value; returns empty if it is malformed. */
    static Optional<SessionCookie> read(String value) {
        return value.matches(FORMAT) ? Optional.of(new SessionCookie(value)) : Optional.empty();
    }

    private static byte[] bytes(RandomGenerator random, int count) {
        byte[] bytes = new byte[count];
        random.nextBytes(bytes);
        return bytes;
    }

    private static String user(String subject) {
        return HexFormat.of().formatHex(sha256(subject)).substring(0, USER_DIGITS) + "-";
    }

    boolean belongsTo(String subject) {
        return value.startsWith(user(subject));
    }

    /** Returns the session id, which starts with {@link #userPrefix}. */
    String id() {
        return userPrefix(value) + HexFormat.of().formatHex(sha256(value));
    }

    /**
     * Returns the prefix shared by the ids of all sessions of a user.
     *
     * @param id the id of one of those sessions
     */
    static String userPrefix(String id) {
        return id.substring(0, USER_DIGITS + 1);
    }

    /**
     * Returns a proof that the access key's secret is unchanged. It reveals nothing about the secret without the
     * cookie.
     */
    String proof(String secret) {
        return HexFormat.of().formatHex(hmac(secret, "kelp-console-session\n" + value));
    }

    /** Encrypts text so that it can only be decrypted with this cookie. */
    String seal(String text, RandomGenerator random) {
        if (text.isEmpty()) return "";
        byte[] iv = bytes(random, IV_BYTES);
        byte[] sealed = crypt(Cipher.ENCRYPT_MODE, iv, text.getBytes(UTF_8));
        byte[] both = Arrays.copyOf(iv, IV_BYTES + sealed.length);
        System.arraycopy(sealed, 0, both, IV_BYTES, sealed.length);
        return Base64.getEncoder().encodeToString(both);
    }

    /** Decrypts text from {@link #seal}; returns empty if it was tampered with. */
    Optional<String> open(String sealed) {
        try {
            byte[] both = Base64.getDecoder().decode(sealed);
            if (both.length < IV_BYTES) return Optional.empty();
            byte[] text = crypt(
                    Cipher.DECRYPT_MODE,
                    Arrays.copyOf(both, IV_BYTES),
                    Arrays.copyOfRange(both, IV_BYTES, both.length));
            return Optional.of(new String(text, UTF_8));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private byte[] crypt(int mode, byte[] iv, byte[] text) {
        try {
            Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
            cipher.init(
                    mode,
                    new SecretKeySpec(hmac(value, "kelp-console-renewal"), "AES"),
                    new GCMParameterSpec(TAG_BITS, iv));
            return cipher.doFinal(text);
        } catch (GeneralSecurityException e) {
            throw new IllegalArgumentException("the data was not encrypted with this cookie", e);
        }
    }

    private static byte[] sha256(String text) {
        return Hashes.sha256().digest(text.getBytes(UTF_8));
    }

    private static byte[] hmac(String key, String text) {
        return Hashes.hmacSha256(key.getBytes(UTF_8), text.getBytes(UTF_8));
    }

    /** Omits the secret, to keep it out of logs. */
    @Override
    public String toString() {
        return id();
    }
}
