package dev.kelpfs.benchmarks.runner;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The {@code -name=value} arguments of a benchmark. An option is declared by reading it, so the usage text and the
 * check for unknown options cannot disagree with the code. Methods throw {@link IllegalArgumentException} for an
 * invalid value. Not thread-safe.
 */
public final class Options {
    private final Map<String, String> given = new LinkedHashMap<>();
    private final Map<String, String> defaults = new LinkedHashMap<>();

    public Options(String... arguments) {
        for (String argument : arguments) {
            String[] parts = argument.replaceFirst("^--?", "").split("=", 2);
            if (!argument.startsWith("-") || parts.length < 2)
                throw new IllegalArgumentException("expected -name=value, got \"" + argument + "\"");
            given.put(parts[0], parts[1]);
        }
    }

    /** Returns a whole number between {@code min} and {@code max}, inclusive. */
    public int number(String name, int defaultValue, int min, int max) {
        String text = text(name, Integer.toString(defaultValue));
        if (text.matches("[0-9]{1,10}") && Long.parseLong(text) >= min && Long.parseLong(text) <= max)
            return Integer.parseInt(text);
        throw new IllegalArgumentException(
                "-" + name + " must be a number between " + min + " and " + max + ", got " + text);
    }

    /** Returns one of the choices, by default the first. */
    public String choice(String name, String... choices) {
        String text = text(name, choices[0]);
        if (List.of(choices).contains(text)) return text;
        throw new IllegalArgumentException("-" + name + " must be one of " + List.of(choices) + ", got " + text);
    }

    /** Returns the parts selected with {@code -only}, by default all. */
    public List<String> only(String... parts) {
        return subset("only", parts);
    }

    /** Returns the parts in a comma-separated option, by default all. */
    public List<String> subset(String name, String... parts) {
        List<String> selected = List.of(text(name, String.join(",", parts)).split(","));
        if (List.of(parts).containsAll(selected)) return selected;
        throw new IllegalArgumentException("-" + name + " must be a subset of " + List.of(parts) + ", got " + selected);
    }

    /** Returns an absolute path, or empty if the option is absent. */
    public Optional<Path> path(String name) {
        String text = text(name, "");
        return text.isEmpty()
                ? Optional.empty()
                : Optional.of(Path.of(text).toAbsolutePath().normalize());
    }

    /** Returns the launcher under test. {@code ./bench} passes it in a system property. */
    public static Path weed() {
        return Path.of(System.getProperty("kelp.weed", "weed")).toAbsolutePath().normalize();
    }

    /** Lists the options that have been read, with their defaults. */
    public String usage() {
        return defaults.entrySet().stream()
                .map(option -> "[-" + option.getKey() + "="
                        + (option.getValue().isEmpty() ? "<path>" : option.getValue()) + "]")
                .collect(Collectors.joining(" "));
    }

    /** Throws if an option was given that has not been read. */
    public void rejectUnknown() {
        for (String name : given.keySet()) {
            if (!defaults.containsKey(name))
                throw new IllegalArgumentException("unknown option -" + name + "; expected " + usage());
        }
    }

    private String text(String name, String defaultValue) {
        defaults.put(name, defaultValue);
        return given.getOrDefault(name, defaultValue);
    }
}
