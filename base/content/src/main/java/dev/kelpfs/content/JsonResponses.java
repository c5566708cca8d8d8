package dev.kelpfs.content;

import dev.kelpfs.core.json.JsonObject;
import dev.kelpfs.core.json.JsonText;
import dev.kelpfs.http.Request;
import dev.kelpfs.http.Response;

/** Creates JSON responses: compact by default, or indented if the query has a non-empty {@code pretty} parameter. */
public final class JsonResponses {
    private JsonResponses() {}

    public static Response of(Request request, int status, JsonObject json) {
        String text = json.toString();
        boolean pretty = !request.rawQuery().isEmpty()
                && !request.query().first("pretty").orElse("").isEmpty();
        return Response.json(status, pretty ? JsonText.indented(text) : text);
    }

    /** Returns a response with the body {@code {"error":"..."}}. */
    public static Response error(Request request, int status, String reason) {
        return of(request, status, new JsonObject().put("error", reason));
    }
}
