package dev.kelpfs.console.page;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kelpfs.http.HttpException;
import java.net.URLDecoder;
import java.net.URLEncoder;

/** Builds relative page URLs. */
public final class PageLinks {
    private PageLinks() {}

    /**
     * Encodes an object key for a form field. Browsers normalize line breaks in fields to CRLF, which would change the
     * key.
     */
    public static String field(String key) {
        return URLEncoder.encode(key, UTF_8);
    }

    /**
     * Decodes a field encoded by {@link #field}.
     *
     * @throws HttpException 400 if it is malformed
     */
    public static String key(String field) {
        try {
            return URLDecoder.decode(field, UTF_8);
        } catch (IllegalArgumentException e) {
            throw new HttpException(400, "the key must be URL-encoded, got " + field);
        }
    }

    /**
     * Returns the URL of a page with query parameters.
     *
     * @param parameters alternating names and values; parameters with an empty value are omitted
     */
    public static String to(String page, String... parameters) {
        StringBuilder link = new StringBuilder(page);
        char separator = '?';
        for (int i = 0; i < parameters.length; i += 2) {
            if (parameters[i + 1].isEmpty()) continue;
            link.append(separator)
                    .append(parameters[i])
                    .append('=')
                    .append(URLEncoder.encode(parameters[i + 1], UTF_8));
            separator = '&';
        }
        return link.toString();
    }
}
