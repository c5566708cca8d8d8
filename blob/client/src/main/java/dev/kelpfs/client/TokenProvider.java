package dev.kelpfs.client;

import dev.kelpfs.core.FileId;
import dev.kelpfs.core.tls.LazyHttpClient;
import dev.kelpfs.core.token.ClusterKey;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Function;

/**
 * Obtains tokens for clusters whose volume servers require them. No tokens are fetched until a server denies an
 * unauthenticated request; from then on, a token is fetched before every request. Servers that hold the read key sign
 * their own tokens, so they can read during a master outage. Thread-safe; every call blocks.
 *
 * <p>Source: docs/protocol/configuration.md, Tokens.
 */
final class TokenProvider {
    private static final String SCHEME = "Bearer ";
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
    private static final int TOO_MANY_REQUESTS = 429;
    private static final int UNAVAILABLE = 503;

    private final MasterClient masters;
    private final Function<FileId, String> ownReadTokens;
    private final LazyHttpClient http;
    private final Duration timeout;
    private final String scheme;
    private final ClusterKey clusterKey;
    private volatile boolean writesGuarded;
    private volatile boolean readsGuarded;

    /**
     * Creates a provider.
     *
     * @param ownReadTokens signs read tokens locally; returns the empty string if there is no key
     */
    TokenProvider(
            MasterClient masters, Function<FileId, String> ownReadTokens, ClientOptions options, Executor threads) {
        this.masters = masters;
        this.clusterKey = options.tls().key();
        this.ownReadTokens = ownReadTokens;
        this.timeout = options.requestTimeout();
        this.scheme = options.tls().http().scheme();
        this.http = new LazyHttpClient(() ->
                options.tls().http().client().connectTimeout(CONNECT_TIMEOUT).executor(threads));
    }

    /** Returns a write token for a file, or the empty string if no server has required one yet. */
    String toWrite(FileId id) throws KelpException {
        return writesGuarded ? masters.writeToken(id) : "";
    }

    /** Returns a read token for a file, or the empty string if no server has required one yet. */
    String toRead(FileId id, TimeLimit time) throws KelpException {
        String own = ownReadTokens.apply(id);
        if (!own.isEmpty()) return own;
        return readsGuarded ? readToken(id, time) : "";
    }

    /**
     * Returns a replacement token after a server denied a read, and enables tokens for all later reads.
     *
     * @param rejected the token that was sent, or empty if none
     * @return empty if no other token is available
     */
    Optional<String> toReadAfter(String rejected, FileId id, TimeLimit time) throws KelpException {
        // Retrying only helps if no token was sent, or if it was signed with a local key that may not match the volume
        // servers' key.
        if (!rejected.isEmpty() && ownReadTokens.apply(id).isEmpty()) return Optional.empty();
        readsGuarded = true;
        return Optional.of(readToken(id, time));
    }

    /** Enables tokens for all later writes. Called when a server denies a write without one. */
    void requireForWrites() {
        writesGuarded = true;
    }

    /** Fetches a read token from a master. Masters issue read tokens only over HTTP, not gRPC. */
    private String readToken(FileId id, TimeLimit time) throws KelpException {
        IOException last = null;
        int overload = 0;
        List<String> addresses = masters.httpAddresses();
        int steps = addresses.size() + 1;
        for (String master : addresses) {
            Duration limit = time.share(steps--, timeout);
            URI lookUp = URI.create(scheme + master + "/dir/lookup?fileId=" + id + "&read=yes");
            HttpRequest.Builder request = HttpRequest.newBuilder(lookUp).timeout(limit);
            if (clusterKey.isSet()) request.header("Authorization", SCHEME + clusterKey.token());
            try {
                HttpResponse<Void> response = http.get().send(request.build(), BodyHandlers.discarding());
                String header = response.headers().firstValue("Authorization").orElse("");
                if (response.statusCode() == 200)
                    return header.startsWith(SCHEME) ? header.substring(SCHEME.length()) : "";
                last = new IOException(lookUp + " returned " + response.statusCode());
                if (response.statusCode() == TOO_MANY_REQUESTS || response.statusCode() == UNAVAILABLE)
                    overload = response.statusCode();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new KelpException("read token request for " + id + " was interrupted", e);
            } catch (IOException e) {
                last = e;
            }
        }
        String reason = "no master issued a read token for " + id + ": " + last;
        throw overload == 0
                ? new KelpException(reason, last, KelpException.Reason.UNAVAILABLE)
                : new KelpException(reason, overload);
    }
}
