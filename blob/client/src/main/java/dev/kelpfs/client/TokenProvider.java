package dev.kelpfs.client;

import dev.kelpfs.core.FileId;
import dev.kelpfs.core.tls.LazyHttpClient;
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
 * Gets tokens for clusters whose volume servers require them. It fetches none until a server has refused a request
 * without one; from then on every request fetches one first. Servers that have the key for reads sign their tokens
 * themselves, so that they can read while no master answers. Safe for all threads; every call blocks.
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
    private volatile boolean writesGuarded;
    private volatile boolean readsGuarded;

    /** @param ownReadTokens signs tokens to read; empty if there is no key */
    TokenProvider(MasterClient masters, Function<FileId, String> ownReadTokens, ClientOptions options, Executor threads) {
        this.masters = masters;
        this.ownReadTokens = ownReadTokens;
        this.timeout = options.requestTimeout();
        this.scheme = options.tls().http().scheme();
        this.http = new LazyHttpClient(options.tls().http().client().connectTimeout(CONNECT_TIMEOUT).executor(threads));
    }

    /** A token to change a file; empty while no server has required one. */
    String toWrite(FileId id) throws KelpException {
        return writesGuarded ? masters.writeToken(id) : "";
    }

    /** A token to read a file; empty while no server has required one. */
    String toRead(FileId id, TimeLimit time) throws KelpException {
        String own = ownReadTokens.apply(id);
        if (!own.isEmpty()) return own;
        return readsGuarded ? readToken(id, time) : "";
    }

    /**
     * Another token after a server has refused a read: from now on every read gets one.
     *
     * @param refused the token that was sent; empty for none
     * @return empty if there is no other one
     */
    Optional<String> toReadAfter(String refused, FileId id, TimeLimit time) throws KelpException {
        // A key here may be older or newer than that of the volume servers.
        if (!refused.isEmpty() && ownReadTokens.apply(id).isEmpty()) return Optional.empty();
        readsGuarded = true;
        return Optional.of(readToken(id, time));
    }

    /** Called when a server refused a change without a token: from now on every change gets one. */
    void requireForWrites() {
        writesGuarded = true;
    }

    /** Masters issue read tokens over HTTP only. */
    private String readToken(FileId id, TimeLimit time) throws KelpException {
        IOException last = null;
        int overload = 0;
        List<String> addresses = masters.httpAddresses();
        int steps = addresses.size() + 1;
        for (String master : addresses) {
            Duration limit = time.share(steps--, timeout);
            URI lookUp = URI.create(scheme + master + "/dir/lookup?fileId=" + id + "&read=yes");
            try {
                HttpResponse<Void> answer =
                        http.get().send(HttpRequest.newBuilder(lookUp).timeout(limit).build(), BodyHandlers.discarding());
                String header = answer.headers().firstValue("Authorization").orElse("");
                if (answer.statusCode() == 200) return header.startsWith(SCHEME) ? header.substring(SCHEME.length()) : "";
                last = new IOException(lookUp + " returned " + answer.statusCode());
                if (answer.statusCode() == TOO_MANY_REQUESTS || answer.statusCode() == UNAVAILABLE) overload = answer.statusCode();
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
                throw new KelpException("read token request for " + id + " was interrupted", interrupted);
            } catch (IOException failed) {
                last = failed;
            }
        }
        String reason = "no master issued a read token for " + id + ": " + last;
        throw overload == 0 ? new KelpException(reason, last, KelpException.Reason.UNAVAILABLE) : new KelpException(reason, overload);
    }
}
