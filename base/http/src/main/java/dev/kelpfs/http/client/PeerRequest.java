package dev.kelpfs.http.client;

import dev.kelpfs.http.Response;
import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.http.HttpMethod;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * A request to a peer. Immutable. The caller retains ownership of the buffers: they are not copied, consumed or
 * released, and must not be modified until the exchange ends.
 *
 * @param peer {@code host:port}
 * @param target the encoded path and query
 * @param headers alternating names and values, one byte per char; {@code Host} and {@code Content-Length} are added
 *     automatically
 * @param body the body buffers, in order
 * @param timeout how long the exchange may go without progress in either direction before it fails
 */
public record PeerRequest(
        HttpMethod method, String peer, String target, List<String> headers, List<ByteBuf> body, Duration timeout) {
    /** The timeout that SeaweedFS servers use for peer responses. */
    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(30);

    public PeerRequest {
        headers = List.copyOf(headers);
        body = List.copyOf(body);
        if (headers.size() % 2 != 0) throw new IllegalArgumentException("headers must be alternating names and values");
        if (!timeout.isPositive()) throw new IllegalArgumentException("timeout must be positive, got " + timeout);
        if (!target.startsWith("/"))
            throw new IllegalArgumentException("request target must start with a slash, got \"" + target + "\"");
        for (int i = 0; i < target.length(); i++) {
            if (target.charAt(i) <= ' ' || target.charAt(i) >= 0x7f) {
                throw new IllegalArgumentException(
                        "request target must be printable ASCII without spaces, got \"" + target + "\"");
            }
        }
    }

    /** Creates a request with no headers or body. */
    public static PeerRequest of(HttpMethod method, String peer, String target) {
        return new PeerRequest(method, peer, target, List.of(), List.of(), DEFAULT_TIMEOUT);
    }

    /**
     * Creates a GET request for an absolute URL. TLS is determined by the client's settings, not by the URL's scheme.
     *
     * @throws IllegalArgumentException if the URL is invalid
     */
    public static PeerRequest get(String url) {
        URI uri = URI.create(url);
        if (!("http".equals(uri.getScheme()) || "https".equals(uri.getScheme())) || uri.getRawAuthority() == null) {
            throw new IllegalArgumentException("expected http://host:port/path, got \"" + url + "\"");
        }
        String path = uri.getRawPath() == null || uri.getRawPath().isEmpty() ? "/" : uri.getRawPath();
        return of(
                HttpMethod.GET,
                uri.getRawAuthority(),
                uri.getRawQuery() == null ? path : path + "?" + uri.getRawQuery());
    }

    /**
     * Returns a copy with an additional header.
     *
     * @throws IllegalArgumentException if the name is invalid
     */
    public PeerRequest header(String name, String value) {
        if (!Response.isHeaderName(name)) throw new IllegalArgumentException("invalid header name \"" + name + "\"");
        List<String> more = new ArrayList<>(headers);
        more.add(name);
        more.add(value);
        return new PeerRequest(method, peer, target, more, body, timeout);
    }

    public PeerRequest withTimeout(Duration value) {
        return new PeerRequest(method, peer, target, headers, body, value);
    }

    long bodyBytes() {
        long bytes = 0;
        for (ByteBuf piece : body) bytes += piece.readableBytes();
        return bytes;
    }
}
