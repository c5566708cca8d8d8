package dev.kelpfs.http;

import dev.kelpfs.core.Rejection;

/**
 * An error response, thrown by a handler or the server itself and rendered by {@link ErrorResponses}. The message is
 * shown to the client.
 */
public class HttpException extends RuntimeException implements Rejection {
    private static final long serialVersionUID = 1L;
    private static final int FIRST_ERROR = 400;
    private static final int LAST_ERROR = 599;

    private final int status;

    /**
     * Creates an exception.
     *
     * @param status the HTTP status, from 400 to 599
     */
    public HttpException(int status, String message) {
        // Skip the stack trace: this is an expected outcome, and capturing traces would let an attacker waste server
        // CPU.
        super(message, null, false, false);
        if (status < FIRST_ERROR || status > LAST_ERROR) {
            throw new IllegalArgumentException("error status must be between 400 and 599, got " + status);
        }
        this.status = status;
    }

    public int status() {
        return status;
    }

    /** Returns the message, never null. */
    public String reason() {
        String message = getMessage();
        return message == null ? "" : message;
    }
}
