package dev.kelpfs.volume.file;

import dev.kelpfs.content.JsonResponses;
import dev.kelpfs.http.ErrorResponses;
import dev.kelpfs.http.Request;
import dev.kelpfs.http.Response;

/**
 * Renders a volume server's error responses as {@code {"error":"..."}}, indented if the query requests it and with
 * {@code Retry-After} on overload. Unexpected read errors are sent as plain text.
 */
public final class FileErrors implements ErrorResponses {
    private static final int INTERNAL_ERROR = 500;

    @Override
    public Response responseTo(Request request, Throwable failure) {
        int status = ErrorResponses.statusOf(failure);
        String message = ErrorResponses.messageOf(failure);
        if (request.isRead() && status == INTERNAL_ERROR) return Response.error(status, message);
        return ErrorResponses.withRetry(JsonResponses.error(request, status, message));
    }
}
