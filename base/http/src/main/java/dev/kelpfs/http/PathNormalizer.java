package dev.kelpfs.http;

import io.netty.handler.codec.http.HttpHeaderNames;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Removes empty, {@code .} and {@code ..} segments from paths, and redirects clients to the normalized path.
 *
 * <p>Source: docs/protocol/volume-server.md, HTTP routes.
 */
final class PathNormalizer {
    private PathNormalizer() {}

    /** Returns whether {@link #clean} would leave the path unchanged. */
    static boolean isClean(String path) {
        int length = path.length();
        for (int i = 0; i < length; i++) {
            if (path.charAt(i) != '/' || i + 1 == length) continue;
            char next = path.charAt(i + 1);
            if (next == '/') return false;
            if (next != '.') continue;
            int end = i + 2;
            if (end < length && path.charAt(end) == '.') end++;
            if (end == length || path.charAt(end) == '/') return false;
        }
        return true;
    }

    /** Returns the normalized path. {@code ..} removes the preceding segment, and a trailing slash is preserved. */
    static String clean(String path) {
        Deque<String> kept = new ArrayDeque<>();
        for (String segment : path.split("/")) {
            if (segment.equals("..")) kept.pollLast();
            else if (!segment.isEmpty() && !segment.equals(".")) kept.addLast(segment);
        }
        String joined = "/" + String.join("/", kept);
        return path.endsWith("/") && joined.length() > 1 ? joined + "/" : joined;
    }

    /**
     * Returns a 307 redirect to the normalized path, preserving the query. The body is one line of HTML for GET and
     * empty for other methods.
     */
    static Response redirect(Request request) {
        String query = request.rawQuery().isEmpty() ? "" : "?" + request.rawQuery();
        String location = PercentCoding.encodePath(clean(request.path())) + query;
        Response response = Response.of(307).header(HttpHeaderNames.LOCATION, location);
        if (!request.isRead()) return response;
        return response.header(HttpHeaderNames.CONTENT_TYPE, "text/html; charset=utf-8")
                .body("<a href=\"" + escape(location) + "\">Temporary Redirect</a>.\n\n");
    }

    private static String escape(String text) {
        return text.replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&#34;")
                .replace("'", "&#39;");
    }
}
