package dev.kelpfs.identity.provider;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URI;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.HexFormat;

/**
 * One login at an identity provider, from the way there to the way back. All that has to be random follows from one secret, which only the
 * browser keeps. Pure.
 *
 * @param secret 32 random bytes or more, as text
 * @param back the address to which the provider sends the browser, exactly as it is registered there
 */
public record LoginAttempt(String secret, URI back) {
    /** By which the browser proves that it began this login, and not a page that has sent it here. */
    public String state() {
        return derived("state");
    }

    /** Stands in the token, so that it is good for this login alone. */
    String nonce() {
        return derived("nonce");
    }

    /** By which whoever brings the code proves that it has begun the login. */
    String verifier() {
        return derived("verifier");
    }

    String challenge() {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(sha256(verifier()));
    }

    private String derived(String purpose) {
        return HexFormat.of().formatHex(sha256(purpose + "\n" + secret));
    }

    private static byte[] sha256(String text) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(text.getBytes(UTF_8));
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("every JVM must support SHA-256", impossible);
        }
    }

    /** Without the secret, so that it cannot get into logs. */
    @Override
    public String toString() {
        return "LoginAttempt[" + back + "]";
    }
}
