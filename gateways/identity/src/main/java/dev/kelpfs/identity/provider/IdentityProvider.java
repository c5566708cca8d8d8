package dev.kelpfs.identity.provider;

import java.net.URI;
import java.util.List;
import java.util.Optional;

/**
 * A trusted token issuer. Immutable.
 *
 * @param issuer the issuer URL, exactly as it appears in tokens
 * @param clients the client IDs for which the issuer's tokens are accepted; empty to accept any and rely on the roles'
 *     trust policies
 * @param keys the JWKS URL; empty to use OIDC discovery
 */
public record IdentityProvider(String issuer, List<String> clients, Optional<URI> keys) {
    public IdentityProvider {
        clients = List.copyOf(clients);
    }

    /** Returns the issuer's host and path, which appear in its ARN and as the prefix of its condition keys. */
    public String name() {
        return nameOf(issuer);
    }

    /**
     * Returns the provider name for an issuer.
     *
     * @param url the issuer URL
     */
    public static String nameOf(String url) {
        return url.replaceFirst("^https?://", "").replaceFirst("/$", "");
    }
}
