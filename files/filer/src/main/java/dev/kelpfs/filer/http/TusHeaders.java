package dev.kelpfs.filer.http;

import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Request;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.OptionalLong;

/** Parses TUS protocol headers. Stateless. Source: https://tus.io/protocols/resumable-upload, version 1.0.0. */
final class TusHeaders {
    static final String VERSION = "1.0.0";
    static final String CONTENT_TYPE = "application/offset+octet-stream";

    private static final String MIME_KEY = "content-type";

    private TusHeaders() {}

    /**
     * Returns the numeric value of a header, or empty if the header is absent.
     *
     * @throws HttpException 400 if it is negative or not a number
     */
    static OptionalLong number(Request request, String header) {
        String text = request.header(header).orElse("");
        if (text.isEmpty()) return OptionalLong.empty();
        try {
            long value = Long.parseLong(text);
            if (value >= 0) return OptionalLong.of(value);
        } catch (NumberFormatException e) {
            // Fall through to the error below.
        }
        throw new HttpException(400, header + " must be a number of bytes, got \"" + text + "\"");
    }

    /** Returns the file's media type, or an empty string if none was sent. */
    static String mime(Request request) {
        return metadata(request, MIME_KEY);
    }

    /**
     * Returns a value from {@code Upload-Metadata}, which is a list of keys with Base64 values.
     *
     * @return an empty string if the key is absent
     * @throws HttpException 400 if the value is not valid Base64
     */
    static String metadata(Request request, String key) {
        for (String pair : request.header("Upload-Metadata").orElse("").split(",")) {
            String[] parts = pair.strip().split(" ", 2);
            if (!parts[0].equals(key) || parts.length < 2) continue;
            try {
                return new String(Base64.getDecoder().decode(parts[1].strip()), StandardCharsets.UTF_8);
            } catch (IllegalArgumentException e) {
                throw new HttpException(
                        400, "Upload-Metadata value for " + key + " is not valid Base64; nothing was stored");
            }
        }
        return "";
    }
}
