package dev.kelpfs.serving;

import dev.kelpfs.http.Request;
import io.netty.handler.codec.http.HttpHeaderNames;

/** Extracts the token from a request. Source: docs/protocol/configuration.md, Tokens. */
public final class RequestToken {
    private static final String SCHEME = "bearer";
    private static final int TOKEN_START = SCHEME.length() + 1;
    private static final String COOKIE = "AT=";

    private RequestToken() {}

    /**
     * Returns the first token found in the {@code jwt} query parameter, the {@code Authorization} header or the
     * {@code AT} cookie, or the empty string if there is none. There is no fallback to later sources if the token is
     * invalid.
     */
    public static String of(Request request) {
        String inQuery = request.parameter("jwt").orElse("");
        if (!inQuery.isEmpty()) return inQuery;
        String authorization = request.header(HttpHeaderNames.AUTHORIZATION).orElse("");
        if (authorization.regionMatches(true, 0, SCHEME, 0, SCHEME.length()) && authorization.length() > TOKEN_START) {
            return authorization.substring(TOKEN_START);
        }
        for (String cookies : request.headers().getAll(HttpHeaderNames.COOKIE)) {
            for (String cookie : cookies.split(";")) {
                String pair = cookie.strip();
                if (pair.startsWith(COOKIE)) return pair.substring(COOKIE.length());
            }
        }
        return "";
    }
}
