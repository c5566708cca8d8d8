package dev.kelpfs.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.kelpfs.http.Query;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Fake identity provider with a user who is already logged in. Validates the client's requests and signs real tokens.
 */
final class TestProvider implements AutoCloseable {
    static final String CLIENT = "kelp";
    static final String SECRET = "s3cr%t";

    /** Defect to inject into the issued tokens. */
    enum Fault {
        NONE,
        NONCE,
        AUDIENCE,
        ISSUER,
        KEY,
        EXPIRED
    }

    private record AuthRequest(Query query, String subject) {}

    private final HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    private final ECKey key;
    private final ECKey unknownKey;
    private final Map<String, AuthRequest> codes = new ConcurrentHashMap<>();
    private final Map<String, String> refreshTokens = new ConcurrentHashMap<>();
    private final AtomicInteger number = new AtomicInteger();
    volatile String subject = "anna";
    volatile Fault fault = Fault.NONE;
    /**
     * Token lifetime in seconds. A negative value forces immediate renewal; expired tokens are still accepted for one
     * minute.
     */
    volatile int seconds = 300;
    /** Redirect URI of the most recent login request. */
    volatile String redirectUri = "";

    TestProvider() throws IOException, JOSEException {
        key = new ECKeyGenerator(Curve.P_256).keyID("1").generate();
        unknownKey = new ECKeyGenerator(Curve.P_256).keyID("1").generate();
        serve("/.well-known/openid-configuration", exchange -> """
                {"issuer": "%1$s", "authorization_endpoint": "%1$s/login?tenant=a",
                 "token_endpoint": "%1$s/token", "jwks_uri": "%1$s/keys"}""".formatted(url()));
        serve("/keys", exchange -> new JWKSet(key).toString());
        serve("/login", this::login);
        serve("/token", this::token);
        server.start();
    }

    /** Produces a response body. An empty body results in status 400. */
    @FunctionalInterface
    private interface Responder {
        String of(HttpExchange exchange) throws IOException;
    }

    private void serve(String path, Responder responder) {
        server.createContext(path, exchange -> {
            byte[] body = responder.of(exchange).getBytes(UTF_8);
            boolean isRedirect = exchange.getResponseHeaders().containsKey("Location");
            if (body.length == 0) body = "{\"error\": \"invalid_grant\"}".getBytes(UTF_8);
            exchange.sendResponseHeaders(
                    isRedirect ? 302 : new String(body, UTF_8).contains("\"error\"") ? 400 : 200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    private String login(HttpExchange exchange) {
        Query query = Query.parse(exchange.getRequestURI().getRawQuery());
        redirectUri = query.first("redirect_uri").orElseThrow();
        String code = "code-" + number.incrementAndGet();
        codes.put(code, new AuthRequest(query, subject));
        exchange.getResponseHeaders()
                .add(
                        "Location",
                        redirectUri + "?code=" + code + "&state="
                                + query.first("state").orElseThrow());
        return "";
    }

    private String token(HttpExchange exchange) throws IOException {
        Query form = Query.parse(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
        String basic = "Basic " + Base64.getEncoder().encodeToString((CLIENT + ":s3cr%25t").getBytes(UTF_8));
        if (!basic.equals(exchange.getRequestHeaders().getFirst("Authorization"))) return "";
        if (form.first("grant_type").equals(Optional.of("refresh_token"))) {
            String known = refreshTokens.remove(form.first("refresh_token").orElse(""));
            return known == null || !known.equals(subject) ? "" : tokens(known, "");
        }
        AuthRequest request = codes.remove(form.first("code").orElse(""));
        boolean isValid = request != null
                && form.first("redirect_uri").equals(request.query.first("redirect_uri"))
                && challenge(form.first("code_verifier").orElse(""))
                        .equals(request.query.first("code_challenge").orElse("none"));
        return isValid ? tokens(request.subject, request.query.first("nonce").orElseThrow()) : "";
    }

    private static String challenge(String verifier) {
        try {
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(verifier.getBytes(UTF_8));
            return Base64.getUrlEncoder().withoutPadding().encodeToString(hash);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    private String tokens(String user, String nonce) {
        JWTClaimsSet.Builder claims = new JWTClaimsSet.Builder()
                .subject(user)
                .claim("preferred_username", user + ".smith")
                .issuer(fault == Fault.ISSUER ? "http://127.0.0.1:1" : url())
                .audience(fault == Fault.AUDIENCE ? "other" : CLIENT)
                .expirationTime(Date.from(Instant.now().plusSeconds(fault == Fault.EXPIRED ? -3600 : seconds)));
        if (!nonce.isEmpty()) claims.claim("nonce", fault == Fault.NONCE ? "other" : nonce);
        SignedJWT token = new SignedJWT(
                new JWSHeader.Builder(JWSAlgorithm.ES256).keyID("1").build(), claims.build());
        try {
            token.sign(new ECDSASigner(fault == Fault.KEY ? unknownKey : key));
        } catch (JOSEException e) {
            throw new IllegalStateException(e);
        }
        String renewal = "renewal-" + number.incrementAndGet();
        refreshTokens.put(renewal, user);
        return "{\"id_token\": \"" + token.serialize() + "\", \"refresh_token\": \"" + renewal + "\"}";
    }

    void stop() {
        server.stop(0);
    }

    @Override
    public void close() {
        stop();
    }
}
