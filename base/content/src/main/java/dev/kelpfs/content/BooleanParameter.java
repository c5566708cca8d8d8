package dev.kelpfs.content;

import dev.kelpfs.http.HttpException;
import dev.kelpfs.http.Request;
import java.util.Optional;

/** Parses parameters that are true or false, as Go does. Pure. */
public final class BooleanParameter {
    private BooleanParameter() {}

    /** Whether a text means true; every other text is false. For reads, where a wrong value costs nothing. */
    public static boolean isTrue(String text) {
        return switch (text) {
            case "1", "t", "T", "TRUE", "true", "True" -> true;
            default -> false;
        };
    }

    /** Whether a text means false; an empty one does not. */
    public static boolean isFalse(String text) {
        return switch (text) {
            case "0", "f", "F", "FALSE", "false", "False" -> true;
            default -> false;
        };
    }

    /**
     * The value of a parameter that changes what a request does.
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
