package dev.kelpfs.webdav;

import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.EntryPathException;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.PercentCoding;
import dev.kelpfs.http.Request;
import java.util.Optional;

/** Translates between paths of URLs and of entries. Pure. @param root entry that clients see as {@code /} */
record UrlPaths(EntryPath root) {
    private static final int BAD_GATEWAY = 502;

    /** The entry that a request is about. @throws HttpException 400 if it names none */
    EntryPath of(Request request) {
        // No client sends a fragment by intention, and cutting it off would change another file.
        if (request.rawPath().indexOf('#') >= 0) throw new HttpException(400, "the path contains a fragment; encode # as %23");
        return entry(request.path());
    }

    /**
     * The entry that the header {@code Destination} names.
     *
     * @throws HttpException 400 if there is none, 502 if it is at another server
     */
    EntryPath destination(Request request) {
        String url = request.header("destination").orElseThrow(
                () -> new HttpException(400, "missing Destination header; expected the target URL"));
        return entry(decoded(localPath(request, url)));
    }

    /** The entry of a URL in a header; empty if it is at another server, or none. */
    Optional<EntryPath> find(Request request, String url) {
        try {
            return Optional.of(entry(decoded(localPath(request, url))));
        } catch (HttpException elsewhere) {
            return Optional.empty();
        }
    }

    /** @throws HttpException 502 if the URL has another host than the request */
    private static String localPath(Request request, String url) {
        int authority = url.indexOf("://");
        if (authority < 0) return url;
        int path = url.indexOf('/', authority + 3);
        String host = path < 0 ? url.substring(authority + 3) : url.substring(authority + 3, path);
        boolean isHere = host.equalsIgnoreCase(request.header("host").orElse(""))
                || host.equalsIgnoreCase(request.header("x-forwarded-host").orElse(""));
        if (!isHere) throw new HttpException(BAD_GATEWAY, host + " is a different server; files can only be copied or moved within this server");
        return path < 0 ? "/" : url.substring(path);
    }

    private static String decoded(String path) {
        int end = path.indexOf('?');
        return PercentCoding.decodePath(end < 0 ? path : path.substring(0, end))
                .orElseThrow(() -> new HttpException(400, path + " contains a % that is not followed by two hex digits"));
    }

    private EntryPath entry(String path) {
        try {
            EntryPath inside = EntryPath.parse(path);
            return root.isRoot() ? inside : inside.isRoot() ? root : EntryPath.parse(root.toString() + inside);
        } catch (EntryPathException wrong) {
            throw new HttpException(400, String.valueOf(wrong.getMessage()));
        }
    }

    /** The encoded path of a URL; that of a directory ends with a slash. */
    String url(EntryPath path, boolean isDirectory) {
        String inside = root.isRoot() ? path.toString() : path.toString().substring(root.toString().length());
        String encoded = PercentCoding.encodePath(inside);
        return isDirectory && !encoded.endsWith("/") ? encoded + "/" : encoded;
    }
}
