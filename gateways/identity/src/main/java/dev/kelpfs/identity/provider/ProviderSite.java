package dev.kelpfs.identity.provider;

import com.nimbusds.jose.util.JSONObjectUtils;
import java.io.IOException;
import java.net.URI;
import java.text.ParseException;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Where an identity provider does what, as it says itself.
 *
 * <p>Source: https://openid.net/specs/openid-connect-discovery-1_0.html#ProviderMetadata.
 *
 * @param login where browsers go
 * @param tokens where programs change codes for tokens
 * @param takesBasic whether programs can show their secret there by a header, else in the form
 */
record ProviderSite(URI login, URI tokens, boolean takesBasic) {
    private static final String BASIC = "client_secret_basic";

    /** Where an issuer says it. */
    static URI configuration(String issuer) {
        return URI.create(issuer.replaceFirst("/$", "") + "/.well-known/openid-configuration");
    }

    static ProviderSite read(String issuer, WebDocuments documents) throws IOException {
        URI configuration = configuration(issuer);
        try {
            Map<String, Object> said = JSONObjectUtils.parse(documents.get(configuration));
            String name = JSONObjectUtils.getString(said, "issuer");
            if (!issuer.equals(name)) throw new IOException(configuration + " belongs to issuer " + name + ", expected " + issuer);
            List<String> ways = JSONObjectUtils.getStringList(said, "token_endpoint_auth_methods_supported");
            return new ProviderSite(web(JSONObjectUtils.getString(said, "authorization_endpoint")),
                    asked(configuration, JSONObjectUtils.getString(said, "token_endpoint")), ways == null || ways.contains(BASIC));
        } catch (ParseException | IllegalArgumentException unreadable) {
            throw new IOException("cannot parse " + configuration + ": " + unreadable.getMessage(), unreadable);
        }
    }

    private static URI web(String url) throws IOException {
        if (url != null && url.matches("https?://.+")) return URI.create(url);
        throw new IOException("the provider must advertise a URL that starts with https://, got " + url);
    }

    /**
     * A URL that a server may ask because a provider says so. Users can register any provider, and servers behind this one do things when
     * they are asked with a query.
     *
     * @throws IOException if it is none
     */
    static URI asked(URI configuration, String url) throws IOException {
        URI found = web(url);
        if (found.getRawQuery() == null || Objects.equals(found.getRawAuthority(), configuration.getRawAuthority())) return found;
        throw new IOException("the provider advertises a URL with a query string on a different host, which is not allowed: " + found);
    }
}
