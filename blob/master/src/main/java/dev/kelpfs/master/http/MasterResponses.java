package dev.kelpfs.master.http;

import dev.kelpfs.core.json.JsonObject;
import dev.kelpfs.core.json.JsonText;
import dev.kelpfs.http.Response;
import io.netty.handler.codec.http.HttpHeaderNames;

/** Responses shared by many handlers: JSON, optionally pretty-printed, and the favicon. */
final class MasterResponses {
    /** The favicon, a kelp leaf. */
    private static final String ICON =
            "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 16 16\"><path fill=\"#2a6b4f\""
                    + " d=\"M8 16C3 12 3 8 8 0c5 8 5 12 0 16z\"/></svg>";

    private MasterResponses() {}

    static Response json(int status, String compact, MasterParameters parameters) {
        return Response.json(status, parameters.isPretty() ? JsonText.indented(compact) : compact);
    }

    static Response error(int status, String reason, MasterParameters parameters) {
        return json(status, JsonObject.of(json -> json.put("error", reason)), parameters);
    }

    /** Returns the response for an unsupported method on a read-only path. */
    static Response readOnly() {
        return Response.of(405).header(HttpHeaderNames.ALLOW, "GET, HEAD");
    }

    static Response icon() {
        return Response.of(200)
                .header(HttpHeaderNames.CONTENT_TYPE, "image/svg+xml")
                .body(ICON);
    }
}
