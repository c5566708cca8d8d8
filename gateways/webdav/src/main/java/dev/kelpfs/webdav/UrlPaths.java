package dev.kelpfs.webdav;

import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.EntryPathException;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.PercentCoding;
import dev.kelpfs.http.Request;
import java.util.Optional;

/**
 * Maps between URL paths and entry paths. Has no side effects.
 *
 * @param root the entry that clients see as {@code /}
 */
record UrlPaths(EntryPath root) {
    private static final int BAD_GATEWAY = 502;

    /**
     * Returns the entry path that a request targets.
     *
     * @throws HttpException 400 if the path is invalid
     */
    EntryPath of(Request request) {
        // Reject fragments: no client sends one on purpose, and stripping it would target the wrong file.
        if (request.rawPath().indexOf('#') >= 0)
            throw new HttpException(400, "the path contains a fragment; encode # as %23");
        return entry(request.path());
    }

    /**
     * Returns the entry path in the {@code Destination} header.
     *
     * @throws HttpException 400 if it is missing or invalid, 502 if it is on another server
     */
    EntryPath destination(Request request) {
        String url = request.header("destination")
                .orElseThrow(() -> new HttpException(400, "missing Destination header; expected the target URL"));
        return entry(decoded(localPath(request, url)));
    }

    /** Returns the entry path for a URL in a header, or empty if the URL is invalid or on another server. */
    Optional<EntryPath> find(Request request, String url) {
        try {
            return Optional.of(entry(decoded(localPath(request, url))));
        } catch (HttpException e) {
            return Optional.empty();
        }
    }

    /**
     * Returns the path part of a URL.
     *
     * @throws HttpException 502 if the URL's host differs from the request's
     */
    private static String localPath(Request request, String url) {
        int authority = url.indexOf("://");
        if (authority < 0) return url;
        int path = url.indexOf('/', authority + 3);
        String host = path < 0 ? url.substring(authority + 3) : url.substring(authority + 3, path);
        boolean isSameHost = host.equalsIgnoreCase(request.header("host").orElse(""))
                || host.equalsIgnoreCase(request.header("x-forwarded-host").orElse(""));
        if (!isSameHost)
            throw new HttpException(
                    BAD_GATEWAY, host + " is a different server; files can only be copied or moved within this server");
        return path < 0 ? "/" : url.substring(path);
    }

    private static String decoded(String path) {
        int end = path.indexOf('?');
        return PercentCoding.decodePath(end < 0 ? path : path.substring(0, end))
                .orElseThrow(
                        () -> new HttpException(400, path + " contains a % that is not followed by two hex digits"));
    }

    private EntryPath entry(String path) {
        try {
            EntryPath relative = EntryPath.parse(path);
            return root.isRoot() ? relative : EntryPath.parse(root.toString() + relative);
        } catch (EntryPathException e) {
            throw new HttpException(400, String.valueOf(e.getMessage()));
        }
    }

    /** Returns the encoded URL path, with a trailing slash for a directory. */
    String url(EntryPath path, boolean isDirectory) {
        String encoded = PercentCoding.encodePath((root.isRoot() ? path : path.moved(root, EntryPath.ROOT)).toString());
        return isDirectory && !encoded.endsWith("/") ? encoded + "/" : encoded;
    }
}
