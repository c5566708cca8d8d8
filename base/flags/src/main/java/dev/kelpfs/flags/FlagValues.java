package dev.kelpfs.flags;

import dev.kelpfs.core.config.CommaList;
import dev.kelpfs.core.config.DurationText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;

/** The value and origin of every flag in a table. Immutable. */
public final class FlagValues {
    /**
     * A flag value that is safe to display.
     *
     * @param value the value, or {@code set} in place of a secret
     * @param defaultText the default value
     */
    public record Displayed(String name, String value, String defaultText, FlagValues.Origin origin) {}

    /** The source of a value, in descending order of precedence. */
    public enum Origin {
        COMMAND_LINE,
        ENVIRONMENT,
        OPTIONS_FILE,
        DEFAULT
    }

    /** Matches the user info in a URL, which may contain a password. */
    private static final Pattern CREDENTIALS = Pattern.compile("://[^/\\s]*@");

    /** A validated flag value. */
    record Value(String text, Origin origin) {}

    private final FlagTable table;
    private final Map<String, Value> explicitValues;

    FlagValues(FlagTable table, Map<String, Value> explicitValues) {
        this.table = table;
        this.explicitValues = Map.copyOf(explicitValues);
    }

    /** Returns the default values of all flags. */
    public static FlagValues defaults(FlagTable table) {
        return new FlagValues(table, Map.of());
    }

    /**
     * Returns a copy with different defaults for unset flags.
     *
     * @param texts the new defaults, by flag name
     * @throws IllegalArgumentException if a flag is unknown or a value is invalid for its type
     */
    public FlagValues withDefaults(Map<String, String> texts) {
        return new FlagValues(table.withDefaults(texts), explicitValues);
    }

    public String text(String name) {
        return valueOf(name, FlagType.TEXT);
    }

    public boolean isOn(String name) {
        try {
            return FlagType.toBoolean(valueOf(name, FlagType.SWITCH));
        } catch (BadValueException e) {
            throw new IllegalStateException(e);
        }
    }

    public long integer(String name) {
        try {
            return NumberText.signed(valueOf(name, FlagType.INTEGER));
        } catch (BadValueException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns the value as 64 unsigned bits; values of 2^63 and above are negative as a {@code long}. */
    public long unsigned(String name) {
        try {
            return NumberText.unsigned(valueOf(name, FlagType.UNSIGNED));
        } catch (BadValueException e) {
            throw new IllegalStateException(e);
        }
    }

    public double decimal(String name) {
        try {
            return NumberText.decimal(valueOf(name, FlagType.DECIMAL));
        } catch (BadValueException e) {
            throw new IllegalStateException(e);
        }
    }

    public Duration duration(String name) {
        return DurationText.parse(valueOf(name, FlagType.DURATION));
    }

    public Origin origin(String name) {
        Value value = explicitValues.get(name);
        return value == null ? Origin.DEFAULT : value.origin();
    }

    /** Returns whether the flag was set explicitly, even if to its default. */
    public boolean isExplicitlySet(String name) {
        return origin(name) != Origin.DEFAULT;
    }

    /** Returns the flags whose value differs from the default, sorted by name. */
    public List<Flag> changed() {
        List<Flag> changed = new ArrayList<>();
        for (Flag flag : table.flags()) {
            Value value = explicitValues.get(flag.name());
            if (value != null && !value.text().equals(flag.defaultText()) && !sameSwitch(flag, value))
                changed.add(flag);
        }
        return changed;
    }

    /** Returns all flags sorted by name, with secrets redacted for display to other users. */
    public List<Displayed> displayValues() {
        List<Displayed> displayValues = new ArrayList<>();
        for (Flag flag : table.flags()) {
            Value value = explicitValues.get(flag.name());
            String text = value == null || sameSwitch(flag, value) ? flag.defaultText() : value.text();
            boolean isHidden = value != null
                    && !text.isEmpty()
                    && (flag.secrecy() == Flag.Secrecy.SECRET
                            || CREDENTIALS.matcher(text).find());
            displayValues.add(
                    new Displayed(flag.name(), isHidden ? "set" : text, flag.defaultText(), origin(flag.name())));
        }
        return displayValues;
    }

    private static boolean sameSwitch(Flag flag, Value value) {
        if (!flag.isSwitch()) return false;
        try {
            return FlagType.toBoolean(flag.defaultText()) == FlagType.toBoolean(value.text());
        } catch (BadValueException e) {
            throw new IllegalStateException(e);
        }
    }

    private String valueOf(String name, FlagType type) {
        Flag flag =
                table.find(name).orElseThrow(() -> new IllegalArgumentException("no flag -" + name + " in this table"));
        if (flag.type() != type)
            throw new IllegalArgumentException("-" + name + " is a " + flag.type() + ", not a " + type);
        Value value = explicitValues.get(name);
        return value == null ? flag.defaultText() : value.text();
    }

    /** Returns the items of a text flag that holds a comma-separated list. */
    public List<String> list(String name) {
        return CommaList.split(text(name));
    }

    /**
     * Converts a text flag with a parser that throws {@link IllegalArgumentException} for invalid text.
     *
     * @param failure creates the caller's exception from a message that names the flag
     */
    public <T, E extends Exception> T parse(String name, Function<String, T> parser, Function<String, E> failure)
            throws E {
        String text = text(name);
        try {
            return parser.apply(text);
        } catch (IllegalArgumentException e) {
            throw failure.apply("-" + name + ": " + e.getMessage());
        }
    }

    /**
     * Returns an integer flag that must be between {@code min} and {@code max}, inclusive.
     *
     * @param failure creates the caller's exception from a message that names the flag
     */
    public <E extends Exception> long integer(String name, long min, long max, Function<String, E> failure) throws E {
        long value = integer(name);
        if (value >= min && value <= max) return value;
        throw failure.apply("-" + name + " must be between " + min + " and " + max + ", got " + value);
    }
}
