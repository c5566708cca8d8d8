package dev.kelpfs.flags;

import dev.kelpfs.core.config.CommaList;
import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.core.config.DurationText;
import dev.kelpfs.core.config.LocalPath;
import dev.kelpfs.core.config.TextFileReader;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Everything that one server's settings are read from. Flags are addressed without their prefix: a master's
 * {@code port} is {@code -port} in {@code weed master} and {@code -master.port} in {@code weed server}.
 *
 * <p>For an invalid value, methods throw an {@link IllegalArgumentException} that names the flag as the user wrote it.
 *
 * @param prefix such as {@code master.}, or empty
 */
public record SettingSource(
        FlagValues values,
        String prefix,
        Configuration configuration,
        Map<String, String> environment,
        TextFileReader files) {
    private static final int MAX_PORT = 65_535;

    static SettingSource defaults(List<Flag> flags) {
        return new SettingSource(
                FlagValues.defaults(FlagTable.bare(flags)), "", Configuration.empty(), Map.of(), _ -> Optional.empty());
    }

    /** Returns a flag's full name with its hyphen, for messages. */
    public String name(String flag) {
        return "-" + prefix + flag;
    }

    /** Returns an exception whose message is the flag's name followed by the problem, such as "must be positive". */
    public IllegalArgumentException invalid(String flag, String problem) {
        return new IllegalArgumentException(name(flag) + " " + problem);
    }

    public boolean isGiven(String flag) {
        return values.isExplicitlySet(prefix + flag);
    }

    public boolean isOn(String flag) {
        return values.isOn(prefix + flag);
    }

    public String text(String flag) {
        return values.text(prefix + flag);
    }

    /** Returns a text flag or, if it is empty, an environment variable, which may be unset. */
    public String textOrVariable(String flag, String variable) {
        return text(flag).isEmpty() ? environment.getOrDefault(variable, "") : text(flag);
    }

    /** Returns the items of a comma-separated flag. */
    public List<String> items(String flag) {
        return CommaList.split(text(flag));
    }

    public double decimal(String flag) {
        return values.decimal(prefix + flag);
    }

    public Duration duration(String flag) {
        return values.duration(prefix + flag);
    }

    public Duration positiveDuration(String flag) {
        if (duration(flag).isPositive()) return duration(flag);
        throw invalid(flag, "must be positive, got " + DurationText.of(duration(flag)));
    }

    /** Returns an integer flag with inclusive bounds. */
    public int integer(String flag, int min, int max) {
        return inRange(flag, values.integer(prefix + flag), min, max);
    }

    public int unsigned(String flag, int min, int max) {
        return inRange(flag, values.unsigned(prefix + flag), min, max);
    }

    public int port(String flag) {
        return integer(flag, 1, MAX_PORT);
    }

    /** Returns a port, or empty if the flag is 0. */
    public OptionalInt optionalPort(String flag) {
        int port = integer(flag, 0, MAX_PORT);
        return port == 0 ? OptionalInt.empty() : OptionalInt.of(port);
    }

    /** Converts a text flag with a parser that throws {@link IllegalArgumentException}. */
    public <T> T parse(String flag, Function<String, T> parser) {
        return blaming(flag, () -> parser.apply(text(flag)));
    }

    /** Computes a value, and attributes any {@link IllegalArgumentException} to the flag. */
    public <T> T blaming(String flag, Supplier<T> value) {
        try {
            return value.get();
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(name(flag) + ": " + e.getMessage(), e);
        }
    }

    /** Parses the content of the file that a flag names. Returns empty if the flag is empty. */
    public <T> Optional<T> file(String flag, Function<String, T> parser) {
        String path = text(flag);
        if (path.isEmpty()) return Optional.empty();
        try {
            return Optional.of(
                    parser.apply(files.read(LocalPath.of(path)).orElseThrow(() -> new IOException("no such file"))));
        } catch (IOException | IllegalArgumentException e) {
            throw new IllegalArgumentException(name(flag) + "=" + path + ": " + e.getMessage(), e);
        }
    }

    private int inRange(String flag, long value, int min, int max) {
        if (value >= min && value <= max) return (int) value;
        throw invalid(flag, "must be between " + min + " and " + max + ", got " + value);
    }
}
