package dev.kelpfs.http;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The decoded parameters of a query string or url-encoded form. Parameters that contain an invalid escape or a
 * {@code ;} are skipped, as SeaweedFS does on reads; {@link #fault} reports the first such parameter for callers that
 * must reject the request.
 *
 * <p>Source: docs/protocol/volume-server.md, Uploading a file.
 */
public final class Query {
    private static final Query EMPTY = new Query(Map.of(), Optional.empty());

    private final Map<String, List<String>> values;
    private final Optional<String> fault;

    private Query(Map<String, List<String>> values, Optional<String> fault) {
        this.values = values;
        this.fault = fault;
    }

    /** Parses the part of a URI after the {@code ?}, or an {@code application/x-www-form-urlencoded} body. */
    public static Query parse(String raw) {
        if (raw.isEmpty()) return EMPTY;
        Map<String, List<String>> values = new LinkedHashMap<>();
        Optional<String> fault = Optional.empty();
        for (int start = 0; start <= raw.length(); ) {
            int end = raw.indexOf('&', start);
            if (end < 0) end = raw.length();
            if (end > start) {
                Optional<String> bad = addPart(raw.substring(start, end), values);
                if (fault.isEmpty()) fault = bad;
            }
            start = end + 1;
        }
        return new Query(values, fault);
    }

    /** Returns the first value of a parameter. */
    public Optional<String> first(String name) {
        List<String> found = values.get(name);
        return found == null ? Optional.empty() : Optional.of(found.get(0));
    }

    /** Returns all values of a parameter in order, or an empty list if it is absent. */
    public List<String> all(String name) {
        return List.copyOf(values.getOrDefault(name, List.of()));
    }

    /** Returns all parameter names in order of first appearance. */
    public Set<String> names() {
        return Collections.unmodifiableSet(values.keySet());
    }

    /** Returns a copy of the parameters in order of first appearance. */
    public Map<String, List<String>> asMap() {
        Map<String, List<String>> copy = new LinkedHashMap<>();
        values.forEach((name, list) -> copy.put(name, List.copyOf(list)));
        return copy;
    }

    /** Returns the parameters without copying. */
    Map<String, List<String>> values() {
        return values;
    }

    /** Returns a description of the first syntax error (an invalid escape or a semicolon), if any. */
    public Optional<String> fault() {
        return fault;
    }

    public boolean isEmpty() {
        return values.isEmpty();
    }

    private static Optional<String> addPart(String part, Map<String, List<String>> values) {
        if (part.indexOf(';') >= 0)
            return Optional.of("unescaped semicolon in the query (\"" + part + "\"); use & or %3B");
        int equals = part.indexOf('=');
        Optional<String> name = PercentCoding.decodeQueryPart(equals < 0 ? part : part.substring(0, equals));
        Optional<String> value = PercentCoding.decodeQueryPart(equals < 0 ? "" : part.substring(equals + 1));
        if (name.isEmpty() || value.isEmpty()) {
            return Optional.of("invalid percent-escape in the query (\"" + part + "\")");
        }
        values.computeIfAbsent(name.get(), _ -> new ArrayList<>(1)).add(value.get());
        return Optional.empty();
    }
}
