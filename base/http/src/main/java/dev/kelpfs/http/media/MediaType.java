package dev.kelpfs.http.media;

import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * A header value with parameters, as in {@code Content-Type: text/plain; charset=utf-8} or
 * {@code Content-Disposition: attachment; filename="a.txt"}.
 *
 * @param type the lower-case {@code type/subtype}, or a single token for a disposition
 * @param parameters decoded values by lower-case name; extended parameters ({@code filename*}) appear under their plain
 *     name
 */
public record MediaType(String type, Map<String, String> parameters) {
    public MediaType {
        parameters = Map.copyOf(parameters);
    }

    /**
     * Parses a header value. Supports quoted strings and RFC 2231 extended and continued parameters; an extended value
     * takes precedence over a plain one.
     *
     * @throws MalformedException if the text is not a media type, or a parameter is malformed or duplicated
     */
    public static MediaType parse(String text) throws MalformedException {
        int end = text.indexOf(';');
        String type = (end < 0 ? text : text.substring(0, end)).strip().toLowerCase(Locale.ROOT);
        checkType(type);
        Map<String, String> raw = new LinkedHashMap<>();
        ParameterScanner scanner = new ParameterScanner(text, end < 0 ? text.length() : end);
        boolean encoded = false;
        while (scanner.next()) {
            encoded |= ExtendedParameters.isEncoded(scanner.name(), scanner.value());
            if (raw.putIfAbsent(scanner.name(), scanner.value()) != null) {
                throw new MalformedException("duplicate parameter " + scanner.name());
            }
        }
        return new MediaType(type, encoded ? ExtendedParameters.decode(raw) : raw);
    }

    /** Returns the value of a parameter. */
    public Optional<String> parameter(String name) {
        return Optional.ofNullable(parameters.get(name));
    }

    private static void checkType(String type) throws MalformedException {
        int slash = type.indexOf('/');
        boolean isValid = slash < 0
                ? Tokens.isToken(type, 0, type.length())
                : Tokens.isToken(type, 0, slash) && Tokens.isToken(type, slash + 1, type.length());
        if (!isValid) {
            String what = type.isEmpty() ? "no media type" : "\"" + type + "\" is not a valid media type";
            throw new MalformedException(what + "; expected a value such as text/plain");
        }
    }

    /**
     * Thrown when a header value is not a valid media type or disposition. The message describes the problem and may be
     * shown to the client.
     */
    public static final class MalformedException extends Exception {
        private static final long serialVersionUID = 1L;

        MalformedException(String message) {
            super(message);
        }
    }
}
