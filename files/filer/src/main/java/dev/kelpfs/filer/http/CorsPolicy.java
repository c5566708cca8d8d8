package dev.kelpfs.filer.http;

import dev.kelpfs.http.Request;
import dev.kelpfs.http.Response;
import io.netty.handler.codec.http.HttpHeaderNames;
import java.util.List;
import java.util.Optional;

/**
 * Implements CORS, which tells browsers which origins may access this server. Requests without {@code Origin} are
 * unaffected. Has no side effects.
 *
 * <p>Source: docs/protocol/filer-http.md, Cross-origin requests.
 */
final class CorsPolicy {
    private static final String ANY = "*";
    /** The {@code *} wildcard does not cover the Authorization header, so it must be listed explicitly. */
    private static final String ANY_WITH_TOKEN = "*, Authorization";

    private final List<String> allowed;
    private final String methods;
    private final String resumablePath;

    /**
     * Creates a CORS policy.
     *
     * @param methods the methods this port supports, formatted as a header value
     * @param resumablePath base path of resumable uploads, which need an additional method; empty if they are disabled
     */
    CorsPolicy(List<String> allowed, String methods, String resumablePath) {
        this.resumablePath = resumablePath;
        this.allowed = allowed;
        this.methods = methods;
    }

    /** Returns whether the request's origin is allowed. */
    boolean admits(Request request) {
        Optional<String> origin = request.header(HttpHeaderNames.ORIGIN);
        return origin.isEmpty() || allowedOrigin(origin.get()).isPresent();
    }

    /** Adds the CORS headers to a response. */
    void addHeaders(Request request, Response response) {
        Optional<String> origin = request.header(HttpHeaderNames.ORIGIN).flatMap(this::allowedOrigin);
        if (origin.isEmpty()) return;
        boolean requestsHeaders =
                request.header(HttpHeaderNames.ACCESS_CONTROL_REQUEST_HEADERS).isPresent();
        boolean isResumable = !resumablePath.isEmpty() && request.path().startsWith(resumablePath + "/");
        response.header(HttpHeaderNames.ACCESS_CONTROL_ALLOW_ORIGIN, origin.get())
                .header(HttpHeaderNames.ACCESS_CONTROL_ALLOW_CREDENTIALS, "true")
                .header(HttpHeaderNames.ACCESS_CONTROL_ALLOW_HEADERS, requestsHeaders ? ANY_WITH_TOKEN : ANY)
                .header(HttpHeaderNames.ACCESS_CONTROL_ALLOW_METHODS, isResumable ? methods + ", PATCH" : methods);
        if (response.header(HttpHeaderNames.ACCESS_CONTROL_EXPOSE_HEADERS).isEmpty()) {
            response.header(HttpHeaderNames.ACCESS_CONTROL_EXPOSE_HEADERS, ANY);
        }
    }

    private Optional<String> allowedOrigin(String origin) {
        if (allowed.isEmpty() || allowed.getFirst().equals(ANY)) return Optional.of(ANY);
        return allowed.contains(origin) ? Optional.of(origin) : Optional.empty();
    }
}
