package dev.kelpfs.core.config;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a process, from files and the environment. Keys are dotted and case-insensitive. The variable
 * {@code WEED_A_B} overrides the key {@code a.b}, even if no file sets it. Empty variables are ignored, so that they
 * cannot disable a security setting from a file. Immutable.
 *
 * <p>Source: docs/protocol/configuration.md, Files and environment.
 */
public final class Configuration {
    private static final String VARIABLE_PREFIX = "WEED_";
    private static final List<String> TRUE = List.of("1", "t", "T", "true", "TRUE", "True");
    private static final List<String> FALSE = List.of("0", "f", "F", "false", "FALSE", "False");

    /** A setting from a file: its value (or values, for an array) and the file and line that define it. */
    record Setting(List<String> values, String origin) {
        Setting {
            values = List.copyOf(values);
        }
    }

    private final Map<String, Setting> byKey;
    private final Map<String, String> environment;
    private final List<String> warnings;
    private final Map<String, Path> files;

    /**
     * Creates a configuration.
     *
     * @param files the files that were found, keyed by name without {@code .toml}
     */
    Configuration(
            Map<String, Setting> byKey,
            Map<String, String> environment,
            List<String> warnings,
            Map<String, Path> files) {
        this.files = Map.copyOf(files);
        this.byKey = new TreeMap<>(byKey);
        this.environment = Map.copyOf(environment);
        this.warnings = List.copyOf(warnings);
    }

    /** Creates a configuration from the environment only. */
    public static Configuration of(Map<String, String> environment) {
        return new Configuration(Map.of(), environment, List.of(), Map.of());
    }

    /** Creates a configuration without settings. */
    public static Configuration empty() {
        return of(Map.of());
    }

    /**
     * Returns this configuration with one more setting, or unchanged if the value is empty.
     *
     * @param origin what set the value, such as a flag; error messages name it
     */
    public Configuration with(String key, String value, String origin) {
        if (value.isEmpty()) return this;
        Map<String, Setting> extended = new TreeMap<>(byKey);
        extended.put(key.toLowerCase(Locale.ROOT), new Setting(List.of(value), origin));
        return new Configuration(extended, environment, warnings, files);
    }

    /** Returns this configuration with another one's settings for the keys that are unset or empty here. */
    public Configuration withDefaults(Configuration defaults) {
        Map<String, Setting> merged = new TreeMap<>(byKey);
        defaults.byKey.forEach((key, setting) -> {
            if (text(key, "").isEmpty()) merged.put(key, setting);
        });
        return new Configuration(merged, environment, warnings, files);
    }

    /** Returns the problems found in the files, each with the file name and a remedy, for logging at startup. */
    public List<String> warnings() {
        return warnings;
    }

    /** Returns the name of the environment variable that overrides a key. */
    public static String variable(String key) {
        return VARIABLE_PREFIX + key.toUpperCase(Locale.ROOT).replace('.', '_');
    }

    /**
     * Returns the value as text, preferring the environment over files, or empty if it is unset. Arrays are joined with
     * commas.
     */
    public Optional<String> text(String key) {
        return find(key).map(setting -> String.join(",", setting.values()));
    }

    public String text(String key, String defaultValue) {
        return text(key).orElse(defaultValue);
    }

    /** Returns an array value. A single string is split on commas, because environment variables cannot hold arrays. */
    public List<String> stringList(String key) {
        Optional<Setting> found = find(key);
        if (found.isEmpty()) return List.of();
        List<String> values = found.get().values();
        return values.size() == 1 ? List.of(values.get(0).split(",")) : values;
    }

    /**
     * Returns a boolean value.
     *
     * @throws ConfigurationException if the value is set but is neither true nor false
     */
    public boolean flag(String key, boolean defaultValue) throws ConfigurationException {
        String text = text(key).orElse("");
        if (text.isEmpty()) return defaultValue;
        if (TRUE.contains(text)) return true;
        if (FALSE.contains(text)) return false;
        throw bad(key, text, "true or false", null);
    }

    /**
     * Returns an integer value.
     *
     * @throws ConfigurationException if the value is set but is not a 64-bit integer
     */
    public long integer(String key, long defaultValue) throws ConfigurationException {
        String text = text(key).orElse("");
        try {
            return text.isEmpty() ? defaultValue : Long.parseLong(text);
        } catch (NumberFormatException e) {
            throw bad(key, text, "an integer", e);
        }
    }

    /**
     * Returns a floating-point value.
     *
     * @throws ConfigurationException if the value is set but is not a number
     */
    public double number(String key, double defaultValue) throws ConfigurationException {
        String text = text(key).orElse("");
        try {
            return text.isEmpty() ? defaultValue : Double.parseDouble(text);
        } catch (NumberFormatException e) {
            throw bad(key, text, "a number", e);
        }
    }

    /**
     * Returns a duration value.
     *
     * @throws ConfigurationException if the value is set but is not a duration such as {@code 2s}
     */
    public Duration duration(String key, Duration defaultValue) throws ConfigurationException {
        String text = text(key).orElse("");
        try {
            return text.isEmpty() ? defaultValue : DurationText.parse(text);
        } catch (IllegalArgumentException e) {
            throw bad(key, text, "a duration such as 300ms or 10s", e);
        }
    }

    /** Describes where a key's value comes from, for use in messages: a variable name, or a file and line. */
    public String origin(String key) {
        return find(key).map(Setting::origin).orElse("the default");
    }

    /**
     * Returns the path of a loaded file, if it was found.
     *
     * @param name the file name without {@code .toml}, such as {@code filer}
     */
    public Optional<Path> file(String name) {
        return Optional.ofNullable(files.get(name));
    }

    /** Returns the keys set in files, lower-cased and sorted. */
    public List<String> keysInFiles() {
        return List.copyOf(byKey.keySet());
    }

    private Optional<Setting> find(String key) {
        String variable = variable(key);
        String value = environment.get(variable);
        if (value != null && !value.isEmpty())
            return Optional.of(new Setting(List.of(value), "the variable " + variable));
        return Optional.ofNullable(byKey.get(key.toLowerCase(Locale.ROOT)));
    }

    private ConfigurationException bad(String key, String text, String expected, @Nullable Throwable cause) {
        return new ConfigurationException(
                key + " must be " + expected + ", got \"" + text + "\" from " + origin(key), cause);
    }
}
