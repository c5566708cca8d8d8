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

/** The parameters of a query, decoded once. A semicolon is not a separator, unlike in the queries of other servers. Immutable. */
public final class QueryParameters {
    private static final QueryParameters NONE = new QueryParameters(Map.of());
    /** Up to this number of names, comparing all of them with each other is faster than building a set. */
    private static final int FEW = 12;
    /** All its values take effect, and no policy can ask about them: the events to which a client listens. */
    private static final String LIST = "events";

    private final Map<String, List<String>> values;

    private QueryParameters(Map<String, List<String>> values) {
        this.values = values;
    }

    /** @throws S3Exception InvalidArgument for an invalid escape */
    public static QueryParameters parse(String rawQuery) {
        if (rawQuery.isEmpty()) return NONE;
        Map<String, List<String>> values = new LinkedHashMap<>();
        for (int start = 0; start < rawQuery.length(); ) {
            int next = rawQuery.indexOf('&', start);
            int end = next < 0 ? rawQuery.length() : next;
            if (end > start) {
                int equals = rawQuery.indexOf('=', start, end);
                String name = decoded(rawQuery.substring(start, equals < 0 ? end : equals));
                values.merge(name, List.of(equals < 0 ? "" : decoded(rawQuery.substring(equals + 1, end))), QueryParameters::joined);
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
                .orElseThrow(() -> S3Error.INVALID_ARGUMENT.failure("the query contains a % that is not followed by two hex digits: " + raw));
    }

    /**
     * Refuses parameters that are there twice: a policy could be asked about one value, and the other one take effect.
     *
     * @throws S3Exception InvalidArgument
     */
    public void requireOnce() {
        if (values.size() <= FEW && !mayRepeat()) return;
        Set<String> seen = new HashSet<>();
        values.forEach((name, given) -> {
            // Those of a signature and those that stand for headers differ by their capital letters only.
            boolean isFirst = seen.add(name.startsWith("x-amz-") ? name : name.toLowerCase(Locale.ROOT));
            if (isFirst && (given.size() == 1 || name.equals(LIST))) return;
            throw S3Error.INVALID_ARGUMENT.failure("duplicate parameter " + name)
                    .with("ArgumentName", name).with("ArgumentValue", String.join(", ", given));
        });
    }

    private boolean mayRepeat() {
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

    /** The first value; empty if there is none. */
    public Optional<String> first(String name) {
        List<String> found = values.get(name);
        return found == null ? Optional.empty() : Optional.of(found.get(0));
    }

    /** The first value, or an empty string. */
    public String text(String name) {
        return first(name).orElse("");
    }

    /** All values of a parameter. */
    public List<String> all(String name) {
        return List.copyOf(values.getOrDefault(name, List.of()));
    }

    public Set<String> names() {
        return Collections.unmodifiableSet(values.keySet());
    }
}
