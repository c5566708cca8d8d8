package dev.kelpfs.http;

import java.io.IOException;

/** Thrown when a request body is truncated, malformed, too large or too slow. */
public class RequestBodyException extends IOException {
    private static final long serialVersionUID = 1L;

    private final int status;

    /**
     * Creates an exception.
     *
     * @param message the expected and actual values; may be shown to the client
     */
    public RequestBodyException(int status, String message) {
        super(message);
        this.status = status;
    }

    /** Returns the HTTP status: 400 if truncated or malformed, 408 if too slow, 413 if too large. */
    public int status() {
        return status;
    }
}
