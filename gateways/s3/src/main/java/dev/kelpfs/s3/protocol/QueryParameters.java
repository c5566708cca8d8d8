package dev.kelpfs.s3.protocol;

import dev.kelpfs.http.PercentCoding;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Query parameters, decoded once. Unlike in some other servers, a semicolon is not a separator. Immutable. */
public final class QueryParameters {
    private static final QueryParameters NONE = new QueryParameters(Map.of());
    /**
     * Parameter count up to which duplicates are detected by pairwise comparison, which is faster than building a set.
     */
    private static final int PAIRWISE_LIMIT = 12;
    /**
     * The only parameter that may be repeated: a listener's event types. This is safe because all of its values take
     * effect and policies cannot reference them.
     */
    private static final String REPEATABLE = "events";

    private final Map<String, List<String>> values;

    private QueryParameters(Map<String, List<String>> values) {
        this.values = values;
    }

    /**
     * Parses a raw query string.
     *
     * @throws S3Exception InvalidArgument for an invalid escape
     */
    public static QueryParameters parse(String rawQuery) {
        if (rawQuery.isEmpty()) return NONE;
        Map<String, List<String>> values = new LinkedHashMap<>();
        for (int start = 0; start < rawQuery.length(); ) {
            int next = rawQuery.indexOf('&', start);
            int end = next < 0 ? rawQuery.length() : next;
            if (end > start) {
                int equals = rawQuery.indexOf('=', start, end);
                String name = decoded(rawQuery.substring(start, equals < 0 ? end : equals));
                values.merge(
                        name,
                        List.of(equals < 0 ? "" : decoded(rawQuery.substring(equals + 1, end))),
                        QueryParameters::joined);
            }
            start = end + 1;
        }
        return new QueryParameters(values);
    }

    private static List<String> joined(List<String> first, List<String> more) {
        List<String> all = first instanceof ArrayList ? first : new ArrayList<>(first);
        all.addAll(more);
        return all;
    }

    private static String decoded(String raw) {
        return PercentCoding.decodeQueryPart(raw)
                .orElseThrow(() -> S3Error.INVALID_ARGUMENT.failure(
                        "the query contains a % that is not followed by two hex digits: " + raw));
    }

    /**
     * Rejects duplicate parameters, since a policy could be checked against one value while the other takes effect.
     *
     * @throws S3Exception InvalidArgument
     */
    public void requireNoDuplicates() {
        if (values.size() <= PAIRWISE_LIMIT && !mayHaveDuplicates()) return;
        Set<String> seen = new HashSet<>();
        values.forEach((name, occurrences) -> {
            // Keep x-amz- names case-sensitive: they represent headers, and differ from the X-Amz- signature parameters
            // only in case.
            boolean isFirst = seen.add(name.startsWith("x-amz-") ? name : name.toLowerCase(Locale.ROOT));
            if (isFirst && (occurrences.size() == 1 || name.equals(REPEATABLE))) return;
            throw S3Error.INVALID_ARGUMENT
                    .failure("duplicate parameter " + name)
                    .with("ArgumentName", name)
                    .with("ArgumentValue", String.join(", ", occurrences));
        });
    }

    private boolean mayHaveDuplicates() {
        String[] names = new String[values.size()];
        int count = 0;
        for (Map.Entry<String, List<String>> each : values.entrySet()) {
            if (each.getValue().size() > 1) return true;
            for (int i = 0; i < count; i++) {
                if (names[i].equalsIgnoreCase(each.getKey())) return true;
            }
            names[count++] = each.getKey();
        }
        return false;
    }

    public boolean has(String name) {
        return values.containsKey(name);
    }

    /** Returns a parameter's first value, if any. */
    public Optional<String> first(String name) {
        List<String> found = values.get(name);
        return found == null ? Optional.empty() : Optional.of(found.get(0));
    }

    /** Returns a parameter's first value, or an empty string. */
    public String text(String name) {
        return first(name).orElse("");
    }

    /** Returns all values of a parameter. */
    public List<String> all(String name) {
        return List.copyOf(values.getOrDefault(name, List.of()));
    }

    public Set<String> names() {
        return Collections.unmodifiableSet(values.keySet());
    }
}
