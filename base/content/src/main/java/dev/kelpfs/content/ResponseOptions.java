package dev.kelpfs.content;

import dev.kelpfs.http.Query;
import dev.kelpfs.http.Request;
import dev.kelpfs.http.Response;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * Query parameters that override the response headers of a read.
 *
 * @param attachment the {@code dl} parameter: browsers download the file instead of displaying it
 * @param headers values of the {@code response-*} parameters, keyed by header name
 */
public record ResponseOptions(boolean attachment, Map<String, String> headers) {
    /** No overrides. */
    public static final ResponseOptions NONE = new ResponseOptions(false, Map.of());

    private static final String PREFIX = "response-";
    private static final Map<String, String> HEADER_BY_PARAMETER = Map.of(
            "response-cache-control", "Cache-Control",
            "response-content-disposition", "Content-Disposition",
            "response-content-encoding", "Content-Encoding",
            "response-content-language", "Content-Language",
            "response-content-type", "Content-Type",
            "response-expires", "Expires");

    public static ResponseOptions of(Request request) {
        return request.rawQuery().isEmpty() ? NONE : of(request.query());
    }

    private static ResponseOptions of(Query query) {
        ResponseOptions named = of(query.names(), name -> query.first(name).orElse(""));
        return BooleanParameter.isTrue(query.first("dl").orElse("")) ? new ResponseOptions(true, named.headers) : named;
    }

    /**
     * Parses the header overrides in the {@code response-*} parameters.
     *
     * @param names all parameter names
     * @param value returns the first value of a parameter
     */
    public static ResponseOptions of(Collection<String> names, UnaryOperator<String> value) {
        Map<String, String> headers = Map.of();
        for (String name : names) {
            if (!name.regionMatches(true, 0, PREFIX, 0, PREFIX.length())) continue;
            String header = HEADER_BY_PARAMETER.get(name.toLowerCase(Locale.ROOT));
            if (header == null) continue;
            if (headers.isEmpty()) headers = new LinkedHashMap<>();
            headers.putIfAbsent(header, value.apply(name));
        }
        return headers.isEmpty() ? NONE : new ResponseOptions(false, headers);
    }

    void applyTo(Response response) {
        headers.forEach((name, value) -> response.header(name, HeaderText.toWire(value)));
    }
}
