package dev.kelpfs.http;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The query parameters recognized by one type of request. Detects parameters that would silently have no effect:
 * misspellings such as {@code TTL=1m} or {@code data_center=a}, and repeats with conflicting values. Unknown parameters
 * are allowed, because links often carry parameters meant for other applications. Immutable.
 */
public final class KnownParameters {
    private final Set<String> names;
    private final Map<String, String> nameByNormalizedName = new HashMap<>();

    private KnownParameters(List<String> names) {
        this.names = Set.copyOf(names);
        for (String name : names) nameByNormalizedName.put(letters(name), name);
    }

    /**
     * Creates a parameter set.
     *
     * @param names the names, which must differ in more than case, dots, dashes and underscores
     */
    public static KnownParameters of(List<String> names) {
        return new KnownParameters(names);
    }

    /**
     * Validates a query.
     *
     * @return a message that describes the problem and how to fix it, or empty if every known parameter has a single
     *     unambiguous value
     */
    public Optional<String> fault(Query query) {
        if (query.isEmpty()) return Optional.empty();
        for (Map.Entry<String, List<String>> given : query.values().entrySet()) {
            List<String> values = given.getValue();
            if (values.size() > 1
                    && names.contains(given.getKey())
                    && values.stream().distinct().count() > 1) {
                return Optional.of("parameter " + given.getKey() + " has conflicting values \""
                        + String.join("\" and \"", values) + "\"; specify it once");
            }
        }
        return fault(query.values().keySet());
    }

    /** Validates parameter names only. */
    public Optional<String> fault(Collection<String> given) {
        for (String text : given) {
            if (names.contains(text)) continue;
            String name = nameByNormalizedName.get(letters(text));
            if (name != null) return Optional.of("parameter " + text + " has no effect; use " + name);
        }
        return Optional.empty();
    }

    /**
     * Validates the query of a mutating request.
     *
     * @throws HttpException 400 if the query fails {@linkplain #fault validation} or contains an invalid escape
     */
    public void require(Request request) {
        if (request.rawQuery().isEmpty()) return;
        Query query = request.query();
        Optional<String> fault = query.fault().or(() -> fault(query));
        if (fault.isPresent()) throw new HttpException(400, fault.get() + "; nothing was changed");
    }

    private static String letters(String name) {
        StringBuilder letters = new StringBuilder(name.length());
        for (int i = 0; i < name.length(); i++) {
            char c = name.charAt(i);
            if (c != '.' && c != '-' && c != '_') letters.append(c);
        }
        return letters.toString().toLowerCase(Locale.ROOT);
    }
}
