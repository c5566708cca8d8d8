package dev.kelpfs.console.login;

import dev.kelpfs.http.Request;
import java.io.IOException;
import java.util.Optional;

/** Renews logins with their identity provider. */
@FunctionalInterface
public interface LoginRenewal {
    /**
     * Renews a login.
     *
     * @param loginMethod the provider's display name
     * @return a grant with refreshed permissions; empty if the provider or the role denies access
     * @throws IOException if the provider is unreachable
     */
    Optional<LoginGrant> renew(String loginMethod, String renewal, Request request) throws IOException;
}
