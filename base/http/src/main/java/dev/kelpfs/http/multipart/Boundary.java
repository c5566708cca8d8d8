package dev.kelpfs.http.multipart;

import dev.kelpfs.http.media.MediaType;
import java.util.Locale;

/**
 * The boundary that separates the parts of a multipart body.
 *
 * @param text 1 to 70 ASCII characters
 */
public record Boundary(String text) {
    private static final int MAX_LENGTH = 70;
    private static final String SUBTYPE = "form-data";

    public Boundary {
        if (text.isEmpty() || text.length() > MAX_LENGTH) {
            throw new IllegalArgumentException(
                    "multipart boundary must be 1 to 70 characters long, got " + text.length());
        }
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) < ' ' || text.charAt(i) > '~') {
                throw new IllegalArgumentException("multipart boundary must be printable ASCII, got \"" + text + "\"");
            }
        }
    }

    /**
     * Returns whether a {@code Content-Type} looks like a form, ignoring case. {@link #ofContentType} then parses and
     * validates it.
     */
    public static boolean isForm(String contentType) {
        return contentType.contains(SUBTYPE)
                || contentType.toLowerCase(Locale.ROOT).contains(SUBTYPE);
    }

    /**
     * Extracts the boundary from a {@code Content-Type}.
     *
     * @throws MultipartException if the type is not {@code multipart/form-data} or has no valid boundary
     */
    public static Boundary ofContentType(String contentType) throws MultipartException {
        MediaType type;
        try {
            type = MediaType.parse(contentType);
        } catch (MediaType.MalformedException e) {
            throw new MultipartException("malformed Content-Type: " + e.getMessage());
        }
        if (!type.type().equals("multipart/form-data")) {
            throw new MultipartException("expected Content-Type multipart/form-data, got " + type.type());
        }
        String boundary = type.parameter("boundary")
                .orElseThrow(() -> new MultipartException("no multipart boundary param in Content-Type"));
        try {
            return new Boundary(boundary);
        } catch (IllegalArgumentException e) {
            throw new MultipartException(String.valueOf(e.getMessage()));
        }
    }
}
