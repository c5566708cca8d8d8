package dev.kelpfs.http;

import java.util.Locale;
import java.util.Set;

/**
 * Decides which headers a server passes on when it proxies a request or a response. Thread-safe.
 *
 * <p>Source: RFC 9110, section 7.6.1.
 */
public final class ProxyHeaders {
    /** Hop-by-hop headers, then the headers that each hop sets itself, in lower case. */
    private static final Set<String> NOT_FORWARDED = Set.of(
            "connection",
            "http2-settings",
            "keep-alive",
            "proxy-authenticate",
            "proxy-authorization",
            "proxy-connection",
            "te",
            "trailer",
            "transfer-encoding",
            "upgrade",
            "content-length",
            "date",
            "expect",
            "host",
            "server");

    private ProxyHeaders() {}

    /** Returns whether a header has a valid name and is meant for the final recipient. */
    public static boolean isForwarded(CharSequence name) {
        return Response.isHeaderName(name)
                && !NOT_FORWARDED.contains(name.toString().toLowerCase(Locale.ROOT));
    }
}
