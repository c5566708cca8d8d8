package dev.kelpfs.master.http;

import dev.kelpfs.core.json.JsonObject;
import dev.kelpfs.core.json.JsonText;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.KnownParameters;
import dev.kelpfs.http.Query;
import dev.kelpfs.http.Request;
import dev.kelpfs.http.Response;
import dev.kelpfs.http.multipart.Boundary;
import dev.kelpfs.http.multipart.MultipartLimits;
import dev.kelpfs.http.multipart.MultipartParts;
import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.http.HttpHeaderNames;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The parameters of a request. Form fields in the body take precedence over the query. Invalid numbers are rejected,
 * unlike in SeaweedFS, which silently treats some of them as missing.
 */
record MasterParameters(Query query, Map<String, String> form) {
    private static final String URL_ENCODED = "application/x-www-form-urlencoded";
    private static final String MULTIPART = "multipart/form-data";
    private static final int MAX_FIELDS = 100;
    private static final int MAX_FIELD_HEADER_BYTES = 4 << 10;
    private static final KnownParameters KNOWN = KnownParameters.of(List.of(
            "cm",
            "collection",
            "count",
            "dataCenter",
            "dataNode",
            "dataSize",
            "detail",
            "disk",
            "fileId",
            "fsync",
            "garbageThreshold",
            "memoryMapMaxSizeMb",
            "preallocate",
            "rack",
            "read",
            "replication",
            "ts",
            "ttl",
            "volumeId",
            "writableVolumeCount"));

    static MasterParameters of(Request request) {
        return new MasterParameters(request.query(), Map.of());
    }

    /** Returns whether a body of this content type contains parameters. */
    static boolean isForm(String contentType) {
        return isOfType(contentType, URL_ENCODED) || isOfType(contentType, MULTIPART);
    }

    /** Returns whether the content type starts with the given media type, ignoring case. */
    private static boolean isOfType(String contentType, String type) {
        return contentType.regionMatches(true, 0, type, 0, type.length());
    }

    /**
     * Parses the query and a form body of either content type.
     *
     * @throws HttpException 400 if the form is malformed
     */
    static MasterParameters of(Request request, ByteBuf body) {
        String type = request.header(HttpHeaderNames.CONTENT_TYPE).orElse("");
        Map<String, String> fields = new HashMap<>();
        if (isOfType(type, MULTIPART)) {
            readParts(type, body, fields);
        } else {
            Query.parse(body.toString(StandardCharsets.UTF_8))
                    .asMap()
                    .forEach((name, values) -> fields.put(name, values.getFirst()));
        }
        return new MasterParameters(request.query(), fields);
    }

    private static void readParts(String type, ByteBuf body, Map<String, String> fields) {
        try {
            MultipartParts parts = new MultipartParts(
                    body, Boundary.ofContentType(type), new MultipartLimits(MAX_FIELDS, MAX_FIELD_HEADER_BYTES));
            for (Optional<MultipartParts.Part> part = parts.next(); part.isPresent(); part = parts.next()) {
                String value = part.get().data().toString(StandardCharsets.UTF_8);
                part.get().headers().name().ifPresent(name -> fields.putIfAbsent(name, value));
            }
        } catch (IOException e) {
            throw new HttpException(400, "malformed form: " + e.getMessage());
        }
    }

    /** Returns an error message if a parameter would be silently ignored, or empty otherwise. */
    Optional<String> fault() {
        return KNOWN.fault(query).or(() -> KNOWN.fault(form.keySet()));
    }

    /**
     * Rejects parameters that would be silently ignored.
     *
     * @throws IllegalArgumentException with the message from {@link #fault}
     */
    void validate() {
        Optional<String> fault = fault();
        if (fault.isPresent()) throw new IllegalArgumentException(fault.get());
    }

    /** Returns a parameter's value, or the empty string if it is missing. */
    String text(String name) {
        String inForm = form.get(name);
        return inForm != null ? inForm : query.first(name).orElse("");
    }

    boolean isPretty() {
        return !text("pretty").isEmpty();
    }

    /**
     * Returns a non-negative number, or {@code defaultValue} if the parameter is missing.
     *
     * @throws IllegalArgumentException if the value is not a non-negative number
     */
    long unsigned(String name, long defaultValue) {
        OptionalLong number = number(name);
        if (number.orElse(0) >= 0) return number.orElse(defaultValue);
        throw new IllegalArgumentException("parameter " + name + " must not be negative, got \"" + text(name) + "\"");
    }

    /**
     * Returns a 64-bit number, or empty if the parameter is missing.
     *
     * @throws IllegalArgumentException if it is invalid
     */
    OptionalLong number(String name) {
        String text = text(name);
        if (text.isEmpty()) return OptionalLong.empty();
        try {
            return OptionalLong.of(Long.parseLong(text));
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("parameter " + name + " must be a number, got \"" + text + "\"", e);
        }
    }

    /** Returns a JSON response, indented if the request asked for that. */
    Response json(int status, String compact) {
        return Response.json(status, isPretty() ? JsonText.indented(compact) : compact);
    }

    /** Returns a JSON error response. */
    Response error(int status, String reason) {
        return json(status, JsonObject.of(json -> json.put("error", reason)));
    }
}
