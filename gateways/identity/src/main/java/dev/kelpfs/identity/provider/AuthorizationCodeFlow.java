package dev.kelpfs.identity.provider;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.nimbusds.jose.util.JSONObjectUtils;
import dev.kelpfs.identity.provider.ProviderTokens.Claims;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.text.ParseException;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Browser login through an identity provider, using the OpenID Connect authorization code flow with PKCE. Thread-safe.
 * Every call contacts the provider and completes within a few seconds.
 *
 * <p>Source: https://openid.net/specs/openid-connect-core-1_0.html#CodeFlowAuth, and RFC 7636.
 */
public final class AuthorizationCodeFlow {
    private static final int TOO_MANY_REQUESTS = 429;

    private final WebDocuments documents;
    private final ProviderTokens tokens;

    public AuthorizationCodeFlow(WebDocuments documents, ProviderTokens tokens) {
        this.documents = documents;
        this.tokens = tokens;
    }

    /** Reads a secret from a file that may be rotated at any time. */
    @FunctionalInterface
    public interface Secret {
        String read() throws IOException;
    }

    /**
     * A client registration at a provider.
     *
     * @param issuer the provider's URL, exactly as it appears in its tokens
     * @param secret the client secret; empty for a public client
     * @param scopes space-separated scopes, including {@code openid}
     */
    public record Client(String issuer, String id, Secret secret, String scopes) {}

    /**
     * A completed login.
     *
     * @param token the provider's ID token, with a verified signature
     * @param expires when the token expires
     * @param refreshToken the refresh token; empty if the provider issued none
     */
    public record Login(String token, Claims claims, Instant expires, String refreshToken) {}

    /**
     * Returns the provider URL to redirect the browser to.
     *
     * @throws IOException if the provider does not respond or its response is invalid
     */
    public URI begin(Client client, LoginAttempt attempt) throws IOException {
        URI login = ProviderEndpoints.read(client.issuer, documents).login();
        Map<String, String> query = new LinkedHashMap<>();
        query.put("response_type", "code");
        query.put("client_id", client.id);
        query.put("redirect_uri", attempt.redirectUri().toString());
        query.put("scope", client.scopes);
        query.put("state", attempt.state());
        query.put("nonce", attempt.nonce());
        query.put("code_challenge", attempt.challenge());
        query.put("code_challenge_method", "S256");
        return URI.create(login + (login.getRawQuery() == null ? "?" : "&") + form(query));
    }

    private static String form(Map<String, String> fields) {
        return fields.entrySet().stream()
                .map(field -> field.getKey() + "=" + encoded(field.getValue()))
                .collect(Collectors.joining("&"));
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, UTF_8);
    }

    /**
     * Exchanges the authorization code returned by the browser for the user's identity.
     *
     * @throws IOException if the provider does not respond
     * @throws TokenException if the provider rejects the code or returns an invalid token
     */
    public Login finish(Client client, LoginAttempt attempt, String code) throws IOException, TokenException {
        Map<String, String> fields = new LinkedHashMap<>();
        fields.put("grant_type", "authorization_code");
        fields.put("code", code);
        fields.put("redirect_uri", attempt.redirectUri().toString());
        fields.put("code_verifier", attempt.verifier());
        Login login = requestTokens(client, fields);
        // Check the nonce to prevent injection of a token from another login.
        if (login.claims.texts("nonce").equals(List.of(attempt.nonce()))) return login;
        throw invalid("it was issued for a different login");
    }

    /** Refreshes a login without the browser. Throws the same exceptions as {@link #finish}. */
    public Login renew(Client client, String refreshToken) throws IOException, TokenException {
        Map<String, String> fields = new LinkedHashMap<>();
        fields.put("grant_type", "refresh_token");
        fields.put("refresh_token", refreshToken);
        Login login = requestTokens(client, fields);
        return login.refreshToken.isEmpty() ? new Login(login.token, login.claims, login.expires, refreshToken) : login;
    }

    private Login requestTokens(Client client, Map<String, String> fields) throws IOException, TokenException {
        ProviderEndpoints site = ProviderEndpoints.read(client.issuer, documents);
        HttpRequest.Builder request =
                HttpRequest.newBuilder(site.tokens()).header("Content-Type", "application/x-www-form-urlencoded");
        String secret = client.secret.read();
        if (!secret.isEmpty() && site.supportsBasicAuth()) {
            String credentials = encoded(client.id) + ":" + encoded(secret);
            request.header("Authorization", "Basic " + Base64.getEncoder().encodeToString(credentials.getBytes(UTF_8)));
        } else {
            fields.put("client_id", client.id);
            if (!secret.isEmpty()) fields.put("client_secret", secret);
        }
        WebRequests.Response response = WebRequests.send(request.POST(BodyPublishers.ofString(form(fields))));
        // Treat server errors and throttling as an outage rather than a rejection, so that they do not log the user
        // out.
        boolean isUnavailable = response.status() >= 500 || response.status() == TOO_MANY_REQUESTS;
        if (isUnavailable) throw new IOException(site.tokens() + " returned status " + response.status());
        try {
            Map<String, Object> json = JSONObjectUtils.parse(response.body());
            if (response.status() != 200) {
                throw new TokenException(
                        TokenException.Problem.INVALID,
                        "the provider rejected the request: " + json.get("error")
                                + Optional.ofNullable(json.get("error_description"))
                                        .map(reason -> " (" + reason + ")")
                                        .orElse(""));
            }
            return checked(client, text(json, "id_token"), text(json, "refresh_token"));
        } catch (ParseException e) {
            throw new IOException(site.tokens() + " returned status " + response.status() + " with a non-JSON body", e);
        }
    }

    private static String text(Map<String, Object> json, String name) {
        return json.get(name) instanceof String text ? text : "";
    }

    private Login checked(Client client, String token, String refreshToken) throws TokenException {
        IdentityProvider provider = new IdentityProvider(client.issuer, List.of(client.id), Optional.empty());
        Claims claims = tokens.check(
                token,
                issuer -> Optional.of(provider).filter(known -> known.issuer().equals(issuer)));
        List<String> party = claims.texts("azp");
        if (!claims.audience().contains(client.id) || (!party.isEmpty() && !party.equals(List.of(client.id)))) {
            throw invalid("audience is " + claims.audience() + " and authorized party is " + party + ", expected "
                    + client.id);
        }
        Instant expires = claims.claims().get("exp") instanceof Date time ? time.toInstant() : Instant.EPOCH;
        return new Login(token, claims, expires, refreshToken);
    }

    private static TokenException invalid(String reason) {
        return new TokenException(TokenException.Problem.INVALID, "invalid token: " + reason);
    }
}
