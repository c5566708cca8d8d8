package dev.kelpfs.http;

import dev.kelpfs.core.json.JsonText;

/**
 * Converts failures to responses. May be called on any thread. It is not used for a malformed request line or headers:
 * the server responds to those in plain text and closes the connection.
 */
@FunctionalInterface
public interface ErrorResponses {
    /** Returns the response to a request whose handler threw {@code failure}. The server logs unexpected failures. */
    Response responseTo(Request request, Throwable failure);

    /**
     * Returns plain-text errors: the reason for an {@link HttpException} or an invalid body, and {@code internal error}
     * for anything else.
     */
    static ErrorResponses plainText() {
        return (request, failure) -> withRetry(Response.error(statusOf(failure), messageOf(failure)));
    }

    /** Returns JSON errors of the form {@code {"error":"<message>"}}. */
    static ErrorResponses json() {
        return (request, failure) ->
                withRetry(Response.json(statusOf(failure), "{\"error\":" + JsonText.quote(messageOf(failure)) + "}"));
    }

    /** Returns the status of an {@link HttpException} or {@link RequestBodyException}, or 500 for any other failure. */
    static int statusOf(Throwable failure) {
        return switch (failure) {
            case HttpException httpError -> httpError.status();
            case RequestBodyException body -> body.status();
            default -> 500;
        };
    }

    /** Returns the client-facing message. Unexpected failures reveal no internal details. */
    static String messageOf(Throwable failure) {
        return switch (failure) {
            case HttpException httpError -> httpError.reason();
            case RequestBodyException body -> String.valueOf(body.getMessage());
            default -> "internal error; see the server log for details";
        };
    }

    /** Adds {@code Retry-After} to a 503 (overload) response. */
    static Response withRetry(Response response) {
        return response.status() == 503 ? response.header("Retry-After", "1") : response;
    }
}
