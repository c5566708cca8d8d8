package dev.kelpfs.http;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import java.util.function.Predicate;

/**
 * Protects against cross-site request forgery (CSRF). Browsers send requests on behalf of third-party pages and may
 * reach servers that those sites cannot. They mark such requests with headers that other clients do not send.
 *
 * <p>Source: https://www.w3.org/TR/fetch-metadata/, and RFC 6454 for {@code Origin}.
 */
public final class CrossSiteRequests {
    private static final String SITE = "Sec-Fetch-Site";

    private CrossSiteRequests() {}

    /**
     * Rejects a cross-origin request that uses an unsafe method.
     *
     * @param allowedOrigins matches the origins that may send mutating requests
     */
    static void check(Request request, Predicate<String> allowedOrigins) {
        HttpMethod method = request.method();
        if (HttpMethod.GET.equals(method) || HttpMethod.HEAD.equals(method) || HttpMethod.OPTIONS.equals(method))
            return;
        if (isCrossSite(request)) requireAllowed(request, allowedOrigins);
    }

    /**
     * Adds CSRF protection to a handler that mutates state even on GET, which a link or image on another site could
     * trigger.
     */
    public static EventLoopHandler guard(EventLoopHandler handler) {
        return exchange -> {
            Request request = exchange.request();
            // Over plain HTTP, browsers do not report which page a GET originates from.
            boolean isAmbiguous = request.isRead()
                    && request.header(SITE).isEmpty()
                    && request.header(HttpHeaderNames.USER_AGENT)
                            .filter(name -> name.startsWith("Mozilla/"))
                            .isPresent();
            if (isAmbiguous || (request.isRead() && isCrossSite(request))) requireAllowed(request, origin -> false);
            handler.handle(exchange);
        };
    }

    private static boolean isCrossSite(Request request) {
        String site = request.header(SITE).orElse("");
        if (!site.isEmpty()) return !site.equals("same-origin") && !site.equals("none");
        String origin = request.header(HttpHeaderNames.ORIGIN).orElse("");
        return !origin.isEmpty()
                && !origin.endsWith("://" + request.header(HttpHeaderNames.HOST).orElse(""));
    }

    private static void requireAllowed(Request request, Predicate<String> allowedOrigins) {
        String origin = request.header(HttpHeaderNames.ORIGIN).orElse("");
        if (allowedOrigins.test(origin)) return;
        String page = "cross-site request" + (origin.isEmpty() ? "" : " (" + origin + ")");
        throw new HttpException(
                403,
                page + " is not allowed to make changes; to allow it, add its origin to cors.allowed_origins.values in"
                        + " security.toml; from a terminal, use curl");
    }
}
