package dev.kelpfs.identity.provider;

import com.nimbusds.jose.util.JSONObjectUtils;
import java.io.IOException;
import java.net.URI;
import java.text.ParseException;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The endpoints that an identity provider advertises in its discovery document.
 *
 * <p>Source: https://openid.net/specs/openid-connect-discovery-1_0.html#ProviderMetadata.
 *
 * @param login the authorization endpoint, to which browsers are redirected
 * @param tokens the token endpoint, where clients exchange codes for tokens
 * @param supportsBasicAuth whether the token endpoint accepts the client secret in a header; otherwise it is sent in
 *     the form
 */
record ProviderEndpoints(URI login, URI tokens, boolean supportsBasicAuth) {
    private static final String BASIC = "client_secret_basic";

    /** Returns the URL of an issuer's discovery document. */
    static URI configuration(String issuer) {
        return URI.create(issuer.replaceFirst("/$", "") + "/.well-known/openid-configuration");
    }

    static ProviderEndpoints read(String issuer, WebDocuments documents) throws IOException {
        URI configuration = configuration(issuer);
        try {
            Map<String, Object> json = JSONObjectUtils.parse(documents.get(configuration));
            String name = JSONObjectUtils.getString(json, "issuer");
            if (!issuer.equals(name))
                throw new IOException(configuration + " belongs to issuer " + name + ", expected " + issuer);
            List<String> authMethods = JSONObjectUtils.getStringList(json, "token_endpoint_auth_methods_supported");
            return new ProviderEndpoints(
                    parseHttpUrl(JSONObjectUtils.getString(json, "authorization_endpoint")),
                    requireSafeUrl(configuration, JSONObjectUtils.getString(json, "token_endpoint")),
                    authMethods == null || authMethods.contains(BASIC));
        } catch (ParseException | IllegalArgumentException e) {
            throw new IOException("cannot parse " + configuration + ": " + e.getMessage(), e);
        }
    }

    private static URI parseHttpUrl(String url) throws IOException {
        if (url != null && url.matches("https?://.+")) return URI.create(url);
        throw new IOException("the provider must advertise a URL that starts with https://, got " + url);
    }

    /**
     * Validates a provider-supplied URL before the server requests it. This guards against SSRF: users can register any
     * provider, and a query string could trigger actions on internal servers.
     *
     * @throws IOException if the URL is not allowed
     */
    static URI requireSafeUrl(URI configuration, String url) throws IOException {
        URI found = parseHttpUrl(url);
        if (found.getRawQuery() == null || Objects.equals(found.getRawAuthority(), configuration.getRawAuthority()))
            return found;
        throw new IOException(
                "the provider advertises a URL with a query string on a different host, which is not allowed: "
                        + found);
    }
}
