package dev.kelpfs.webdav;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kelpfs.http.Request;
import dev.kelpfs.http.Response;
import dev.kelpfs.identity.AccessKey;
import dev.kelpfs.identity.FileAccess.Caller;
import dev.kelpfs.identity.Identities;
import dev.kelpfs.identity.Identity;
import dev.kelpfs.identity.stored.StoredIdentities;
import dev.kelpfs.serving.AccessControl;
import dev.kelpfs.serving.LocalClients;
import dev.kelpfs.serving.TrustedProxies;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.Optional;

/**
 * Authenticates requests with HTTP Basic authentication (RFC 7617): the user name is an access key id and the password
 * is its secret key. As long as the only key is the one generated at first startup, local clients need no credentials.
 *
 * @param isEncrypted whether the port uses TLS
 * @param acceptsPlain whether passwords from remote clients are accepted without TLS
 * @param proxies proxies whose headers are trusted to identify the client
 */
record Logins(
        StoredIdentities identities,
        AccessControl ports,
        boolean isEncrypted,
        boolean acceptsPlain,
        TrustedProxies proxies) {
    private static final String SCHEME = "Basic ";
    private static final Identity LOCAL = Identity.administrator("admin");

    /** Either the authenticated caller or the response that rejects the request. */
    record Login(Optional<Caller> caller, Optional<Response> rejection) {
        private static Login rejected(Response response) {
            return new Login(Optional.empty(), Optional.of(response));
        }
    }

    Login of(Request request) {
        Identities known = identities.get();
        proxies.clean(request);
        boolean isSecure = isEncrypted
                || request.header("x-forwarded-proto")
                        .filter("https"::equalsIgnoreCase)
                        .isPresent();
        Optional<String> header = request.header("authorization");
        boolean isLocal = header.isEmpty()
                && identities.firstKey().isPresent()
                && !ports.requiresToken()
                && LocalClients.isLocal(request);
        if (isLocal) return as(LOCAL, false, request, isSecure);
        if (header.isEmpty() && known.anonymous().isPresent())
            return as(known.anonymous().get(), true, request, isSecure);
        if (!isSecure && !acceptsPlain && !request.remoteAddress().getAddress().isLoopbackAddress()) {
            return Login.rejected(
                    Response.error(
                            403,
                            "password authentication is denied over an unencrypted connection;"
                                    + " start the server with -cert.file and -key.file, or with -plainLogin on a trusted network"));
        }
        Optional<Identity> identity = header.flatMap(value -> identity(value, known));
        return identity.isPresent()
                ? as(identity.get(), false, request, isSecure)
                : Login.rejected(Response.error(
                                401,
                                "log in with an access key: use its id as the user name and its secret as the password")
                        .header("WWW-Authenticate", "Basic realm=\"Kelp\", charset=\"UTF-8\""));
    }

    private static Optional<Identity> identity(String header, Identities known) {
        if (!header.regionMatches(true, 0, SCHEME, 0, SCHEME.length())) return Optional.empty();
        String login;
        try {
            login = new String(
                    Base64.getDecoder().decode(header.substring(SCHEME.length()).strip()), UTF_8);
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
        int colon = login.indexOf(':');
        if (colon < 0) return Optional.empty();
        byte[] password = login.substring(colon + 1).getBytes(UTF_8);
        return known.holderOf(login.substring(0, colon))
                .filter(holder -> matchesSecret(holder.key(), password))
                .map(Identities.KeyHolder::identity);
    }

    /** Returns whether the password matches the key's secret, using a constant-time comparison. */
    private static boolean matchesSecret(AccessKey key, byte[] password) {
        return MessageDigest.isEqual(key.secret().getBytes(UTF_8), password);
    }

    private static Login as(Identity identity, boolean isAnonymous, Request request, boolean isSecure) {
        // After sanitizing the proxy headers, X-Forwarded-For holds only the client's address.
        String address = request.header("x-forwarded-for")
                .orElseGet(() -> request.remoteAddress().getAddress().getHostAddress());
        return new Login(
                Optional.of(new Caller(identity, isAnonymous, address, isSecure, request::header)), Optional.empty());
    }
}
