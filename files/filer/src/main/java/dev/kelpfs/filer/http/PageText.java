package dev.kelpfs.filer.http;

import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.http.PercentCoding;
import dev.kelpfs.http.Response;
import io.netty.handler.codec.http.HttpHeaderNames;
import java.util.Locale;

/** Builds fragments of the HTML pages. Stateless. */
final class PageText {
    private static final String TYPE = "text/html; charset=utf-8";
    /** Content security policy allowing only same-origin scripts and no framing, in case a file name contains HTML. */
    private static final String POLICY =
            "default-src 'none'; style-src 'self'; script-src 'self'; img-src 'self' data:;"
                    + " connect-src 'self'; form-action 'self'; frame-ancestors 'none'; base-uri 'none'";

    private static final String[] UNITS = {"B", "KB", "MB", "GB", "TB", "PB", "EB"};

    private PageText() {}

    /** Returns an HTML response without a body. */
    static Response page(int status) {
        return Response.of(status)
                .header(HttpHeaderNames.CONTENT_TYPE, TYPE)
                .header("Content-Security-Policy", POLICY)
                .header("X-Content-Type-Options", "nosniff")
                .header(HttpHeaderNames.CACHE_CONTROL, "no-store");
    }

    /** Returns the HTML that precedes the page content. */
    static String head(String title) {
        return "<!DOCTYPE html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n"
                + "<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n<title>" + escaped(title)
                + " - Kelp</title>\n"
                + "<link rel=\"icon\" href=\"" + PageFiles.ICON + "\">\n<link rel=\"stylesheet\" href=\""
                + PageFiles.STYLE + "\">\n"
                + "<script src=\"" + PageFiles.SCRIPT + "\" defer></script>\n</head>\n<body>\n";
    }

    /** Escapes text for HTML, including double-quoted attributes. */
    static String escaped(String text) {
        return text.replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&quot;");
    }

    /** Returns the URL of a directory, escaped for use in an attribute. */
    static String address(EntryPath directory) {
        return directory.isRoot() ? "/" : escaped(PercentCoding.encodePath(directory + "/"));
    }

    /** Formats a size with at most three digits, such as {@code 1.2 MB}. */
    static String size(long bytes) {
        double value = bytes;
        int unit = 0;
        while (value >= 999.5 && unit < UNITS.length - 1) {
            value /= 1000;
            unit++;
        }
        String format = unit == 0 || value >= 9.95 ? "%.0f %s" : "%.1f %s";
        return String.format(Locale.ROOT, format, value, UNITS[unit]);
    }
}
