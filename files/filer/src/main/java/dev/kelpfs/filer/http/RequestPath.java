package dev.kelpfs.filer.http;

import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.EntryPathException;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Request;
import java.util.Locale;

/**
 * The path in a request URL.
 *
 * @param isDirectory whether it has a trailing slash, in which case uploads are stored beneath it
 */
record RequestPath(EntryPath path, boolean isDirectory) {
    private static final char REPLACEMENT = '\ufffd';
    private static final String REPLACEMENT_ENCODED = "%EF%BF%BD";

    /**
     * Parses the path of a request.
     *
     * @throws HttpException 414 if a name or the path is too long, 400 if it is invalid
     */
    static RequestPath of(Request request) {
        String path = request.path();
        // Decoding replaces invalid UTF-8 with U+FFFD, so that character is valid only if the raw path encodes it
        // explicitly.
        boolean hasInvalidUtf8 = path.indexOf(REPLACEMENT) >= 0
                && !request.rawPath().toUpperCase(Locale.ROOT).contains(REPLACEMENT_ENCODED);
        if (hasInvalidUtf8) throw new HttpException(400, "path is not valid UTF-8");
        return new RequestPath(pathOf(path), path.endsWith("/"));
    }

    /**
     * Parses a path.
     *
     * @throws HttpException under the same conditions as {@link #of}
     */
    static EntryPath pathOf(String text) {
        try {
            return EntryPath.parse(text);
        } catch (EntryPathException e) {
            throw rejection(e);
        }
    }

    /**
     * Returns the path of a child entry.
     *
     * @throws HttpException under the same conditions as {@link #of}
     */
    EntryPath child(String name) {
        try {
            return path.child(name);
        } catch (EntryPathException e) {
            throw rejection(e);
        }
    }

    private static HttpException rejection(EntryPathException invalid) {
        return new HttpException(invalid.isTooLong() ? 414 : 400, String.valueOf(invalid.getMessage()));
    }
}
