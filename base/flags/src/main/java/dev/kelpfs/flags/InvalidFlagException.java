package dev.kelpfs.flags;

import java.util.List;
import java.util.Optional;

/**
 * A command-line error, consisting of SeaweedFS's message followed by an explanation. Never thrown outside this
 * package.
 */
final class InvalidFlagException extends Exception {
    private static final long serialVersionUID = 1L;

    private final transient List<String> lines;

    private InvalidFlagException(String... lines) {
        super(lines[0]);
        this.lines = List.of(lines);
    }

    List<String> lines() {
        return lines;
    }

    static InvalidFlagException unknown(String name, Optional<String> nearest) {
        String first = "flag provided but not defined: -" + name;
        return nearest.map(near -> new InvalidFlagException(first, "did you mean -" + near + "?"))
                .orElseGet(() -> new InvalidFlagException(first));
    }

    static InvalidFlagException badSyntax(String argument) {
        return new InvalidFlagException("bad flag syntax: " + argument);
    }

    static InvalidFlagException noValue(Flag flag) {
        return new InvalidFlagException("flag needs an argument: -" + flag.name());
    }

    static InvalidFlagException badValue(Flag flag, String text, BadValueException bad) {
        String kind = flag.isSwitch() ? "invalid boolean value " : "invalid value ";
        String where = flag.isSwitch() ? " for -" : " for flag -";
        return new InvalidFlagException(
                kind + QuotedText.of(text) + where + flag.name() + ": " + bad.getMessage(), expected(flag));
    }

    static InvalidFlagException badVariable(Flag flag, String text, BadValueException bad, String variable) {
        return new InvalidFlagException(
                "invalid value " + QuotedText.of(text) + " for environment variable " + flag.name() + ": "
                        + bad.getMessage(),
                expected(flag),
                "the value comes from the environment variable " + variable + "; unset it, or pass -" + flag.name());
    }

    static InvalidFlagException badOption(Flag flag, String text, BadValueException bad) {
        return new InvalidFlagException(
                "invalid value " + QuotedText.of(text) + " for configuration variable " + flag.name() + ": "
                        + bad.getMessage(),
                expected(flag));
    }

    static InvalidFlagException noOptionsFile(String file, String reason) {
        return new InvalidFlagException("cannot read the options file " + file + ": " + reason);
    }

    private static String expected(Flag flag) {
        return "-" + flag.name()
                + switch (flag.type()) {
                    case TEXT -> " takes a string";
                    case SWITCH -> " takes =true or =false; on its own it means true";
                    case INTEGER -> " takes an integer, as in -" + flag.name() + "=10";
                    case UNSIGNED -> " takes a non-negative integer, as in -" + flag.name() + "=10";
                    case DECIMAL -> " takes a number, as in -" + flag.name() + "=0.3";
                    case DURATION -> " takes a duration with a unit, as in -" + flag.name() + "=10s or 1h30m";
                };
    }
}
