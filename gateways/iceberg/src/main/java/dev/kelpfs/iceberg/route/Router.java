package dev.kelpfs.iceberg.route;

import dev.kelpfs.http.PercentCoding;
import dev.kelpfs.http.Request;
import dev.kelpfs.tables.TableException.Reason;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the handler for a method and a path. Thread-safe once all routes have been added.
 *
 * @param <H> the type of the handlers
 */
public final class Router<H> {
    private final Map<List<String>, H> routes = new LinkedHashMap<>();

    /**
     * A request's handler.
     *
     * @param variables the decoded path segments by their names in the template
     */
    public record Match<H>(H handler, Map<String, String> variables) {}

    /** Adds a route such as {@code GET /v1/{prefix}/namespaces}. Earlier routes take precedence. */
    public void add(String route, H handler) {
        routes.put(List.of(route.split(" ?/")), handler);
    }

    public Optional<Match<H>> find(Request request) {
        List<String> sent = List.of((request.method().name() + request.rawPath()).split("/"));
        for (Map.Entry<List<String>, H> route : routes.entrySet()) {
            Optional<Map<String, String>> variables = match(route.getKey(), sent);
            if (variables.isPresent()) return Optional.of(new Match<>(route.getValue(), variables.get()));
        }
        return Optional.empty();
    }

    private static Optional<Map<String, String>> match(List<String> template, List<String> sent) {
        if (template.size() != sent.size()) return Optional.empty();
        Map<String, String> variables = new HashMap<>();
        for (int i = 0; i < sent.size(); i++) {
            String expected = template.get(i);
            if (expected.startsWith("{"))
                variables.put(expected.substring(1, expected.length() - 1), decode(sent.get(i)));
            else if (!expected.equals(sent.get(i))) return Optional.empty();
        }
        return Optional.of(variables);
    }

    /** Decodes a plus as a space, because Iceberg's Java client encodes path segments like form values. */
    private static String decode(String segment) {
        return PercentCoding.decodeQueryPart(segment)
                .orElseThrow(() -> Reason.INVALID.failure("Invalid percent-encoding in the path: " + segment));
    }

    /** Returns a query parameter that sets a page size, or the maximum if it is missing or larger. */
    public static int pageSize(Request request, String parameter, int max) {
        String text = request.parameter(parameter).orElse("");
        if (text.isEmpty()) return max;
        if (text.matches("[1-9][0-9]{0,9}")) return (int) Math.min(max, Long.parseLong(text));
        throw Reason.INVALID.failure(parameter + " must be a positive number, got " + text);
    }
}
