package dev.kelpfs.identity.provider;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kelpfs.core.Hashes;
import java.net.URI;
import java.util.Base64;
import java.util.HexFormat;

/**
 * The state of one login, from the redirect to the identity provider until the callback. All random values are derived
 * from one secret, which only the browser stores. Immutable.
 *
 * @param secret at least 32 random bytes, as text
 * @param redirectUri the URL to which the provider redirects the browser, exactly as registered with the provider
 */
public record LoginAttempt(String secret, URI redirectUri) {
    /**
     * Returns the OAuth {@code state} value, which protects against CSRF by proving that this browser started the
     * login.
     */
    public String state() {
        return derived("state");
    }

    /** Returns the nonce, which is embedded in the token to bind it to this login. */
    String nonce() {
        return derived("nonce");
    }

    /** Returns the PKCE verifier, which proves that the party redeeming the code started the login. */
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
        return Hashes.sha256().digest(text.getBytes(UTF_8));
    }

    /** Omits the secret to keep it out of logs. */
    @Override
    public String toString() {
        return "LoginAttempt[" + redirectUri + "]";
    }
}
