package dev.kelpfs.content;

import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Request;
import java.util.Optional;

/** Parses boolean parameters the way Go does. Stateless. */
public final class BooleanParameter {
    private BooleanParameter() {}

    /**
     * Returns whether the text parses as true; anything else counts as false. Intended for read-only requests, where an
     * invalid value is harmless.
     */
    public static boolean isTrue(String text) {
        return switch (text) {
            case "1", "t", "T", "TRUE", "true", "True" -> true;
            default -> false;
        };
    }

    /** Returns whether the text is one of the spellings of false. The empty string is not one of them. */
    public static boolean isFalse(String text) {
        return switch (text) {
            case "0", "f", "F", "FALSE", "false", "False" -> true;
            default -> false;
        };
    }

    /**
     * Strictly parses a parameter that changes the effect of a request.
     *
     * @return empty if the parameter is missing or empty
     * @throws HttpException 400 if it is neither true nor false
     */
    public static Optional<Boolean> of(Request request, String name) {
        String text = request.parameter(name).orElse("");
        if (text.isEmpty()) return Optional.empty();
        if (isTrue(text)) return Optional.of(true);
        if (isFalse(text)) return Optional.of(false);
        throw new HttpException(400, name + " must be true or false, got \"" + text + "\"; nothing was changed");
    }
}
