package dev.kelpfs.http;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The parameters that a kind of request knows. Finds those that a client gave but that would have no effect: {@code TTL=1m} or
 * {@code data_center=a}, and a second value that differs from the first. Unknown parameters are allowed, because links often carry some
 * for other programs. Immutable.
 */
public final class KnownParameters {
    private final Set<String> names;
    private final Map<String, String> nameByLetters = new HashMap<>();

    private KnownParameters(List<String> names) {
        this.names = Set.copyOf(names);
        for (String name : names) nameByLetters.put(letters(name), name);
    }

    /** @param names that differ in more than capitals, dots, dashes and underscores */
    public static KnownParameters of(List<String> names) {
        return new KnownParameters(names);
    }

    /** @return what is wrong and what to write instead; empty if every known parameter has one clear value */
    public Optional<String> fault(Query query) {
        if (query.isEmpty()) return Optional.empty();
        for (Map.Entry<String, List<String>> given : query.values().entrySet()) {
            List<String> values = given.getValue();
            if (values.size() > 1 && names.contains(given.getKey()) && values.stream().distinct().count() > 1) {
                return Optional.of("parameter " + given.getKey() + " has conflicting values \"" + String.join("\" and \"", values) + "\"; specify it once");
            }
        }
        return fault(query.values().keySet());
    }

    /** The same for names alone. */
    public Optional<String> fault(Collection<String> given) {
        for (String text : given) {
            if (names.contains(text)) continue;
            String name = nameByLetters.get(letters(text));
            if (name != null) return Optional.of("parameter " + text + " has no effect; use " + name);
        }
        return Optional.empty();
    }

    /** @throws HttpException 400 with the {@linkplain #fault fault} of a request that changes something, or of its escapes */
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
