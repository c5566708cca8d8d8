package dev.kelpfs.http;

import dev.kelpfs.core.json.JsonText;

/**
 * Turns failures into answers. Called on any thread. A request whose head is malformed never gets here: the server
 * answers that in plain text and closes the connection.
 */
@FunctionalInterface
public interface ErrorResponses {
    /** The answer to a request whose handler threw {@code failure}; the server logs unexpected failures. */
    Response responseTo(Request request, Throwable failure);

    /** Plain text: the reason of an {@link HttpException} or of a bad body, {@code internal error} for anything else. */
    static ErrorResponses plainText() {
        return (request, failure) -> withRetry(Response.error(statusOf(failure), messageOf(failure)));
    }

    /** {@code {"error":"<message>"}}. */
    static ErrorResponses json() {
        return (request, failure) ->
                withRetry(Response.json(statusOf(failure), "{\"error\":" + JsonText.quote(messageOf(failure)) + "}"));
    }

    /** The status of a failure: its own for {@link HttpException} and {@link RequestBodyException}, else 500. */
    static int statusOf(Throwable failure) {
        return switch (failure) {
            case HttpException known -> known.status();
            case RequestBodyException body -> body.status();
            default -> 500;
        };
    }

    /** The message for the client; for an unexpected failure it contains no internals. */
    static String messageOf(Throwable failure) {
        return switch (failure) {
            case HttpException known -> known.reason();
            case RequestBodyException body -> String.valueOf(body.getMessage());
            default -> "internal error; see the server log for details";
        };
    }

    /** Adds {@code Retry-After} to an answer that reports an overload (503). */
    static Response withRetry(Response response) {
        return response.status() == 503 ? response.header("Retry-After", "1") : response;
    }
}
