package dev.kelpfs.http.media;

/**
 * Thrown when a header value is not a valid media type or disposition. The message describes the problem and may be
 * shown to the client.
 */
public final class MalformedMediaTypeException extends Exception {
    private static final long serialVersionUID = 1L;

    MalformedMediaTypeException(String message) {
        super(message);
    }
}
