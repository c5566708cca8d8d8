package dev.kelpfs.console.page;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kelpfs.http.HttpException;
import java.net.URLDecoder;
import java.net.URLEncoder;

/** The addresses of pages, relative to each other. */
public final class PageLinks {
    private PageLinks() {}

    /** A key for a field of a form: browsers send each line break in a field as two characters, which would be another key. */
    public static String field(String key) {
        return URLEncoder.encode(key, UTF_8);
    }

    /** Reads such a field. @throws HttpException 400 if it is none */
    public static String key(String field) {
        try {
            return URLDecoder.decode(field, UTF_8);
        } catch (IllegalArgumentException malformed) {
            throw new HttpException(400, "the key must be URL-encoded, got " + field);
        }
    }

    /** A page with parameters. @param parameters names and values in turns; those without a value are left out */
    public static String to(String page, String... parameters) {
        StringBuilder link = new StringBuilder(page);
        char separator = '?';
        for (int i = 0; i < parameters.length; i += 2) {
            if (parameters[i + 1].isEmpty()) continue;
            link.append(separator).append(parameters[i]).append('=').append(URLEncoder.encode(parameters[i + 1], UTF_8));
            separator = '&';
        }
        return link.toString();
    }
}
