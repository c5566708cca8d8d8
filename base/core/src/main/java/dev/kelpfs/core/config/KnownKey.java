package dev.kelpfs.core.config;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A key that is allowed in configuration files. The package that reads the key declares it with {@link #read}.
 *
 * @param pattern the dotted key, spelled as in the documentation; a {@code *} segment matches any single segment
 * @param status the effect of setting the key
 * @param components the servers and tools that use it, such as {@code master}; empty for all
 */
public record KnownKey(String pattern, Status status, Set<String> components) {
    /** Describes how Kelp treats a key that is set. */
    public enum Status {
        /** The key is supported and takes effect. */
        READ,
        /** The key belongs to a feature that is not supported yet, and is safe to ignore. */
        IGNORED,
        /** The key enables a security feature that is not supported yet, so affected servers fail to start. */
        REFUSED
    }

    public KnownKey {
        components = Set.copyOf(components);
    }

    boolean matches(String key) {
        List<String> patternParts = List.of(pattern.toLowerCase(Locale.ROOT).split("\\."));
        List<String> keyParts = List.of(key.toLowerCase(Locale.ROOT).split("\\."));
        if (patternParts.size() != keyParts.size()) return false;
        for (int i = 0; i < patternParts.size(); i++) {
            if (!patternParts.get(i).equals("*") && !patternParts.get(i).equals(keyParts.get(i))) return false;
        }
        return true;
    }

    boolean isPattern() {
        return pattern.contains("*");
    }

    boolean isReadBy(Set<String> running) {
        return components.isEmpty() || components.stream().anyMatch(running::contains);
    }

    /** Declares the supported keys of a section. */
    public static List<KnownKey> read(String section, String... keys) {
        return keys(Status.READ, Set.of(), section, keys);
    }

    /**
     * Declares keys of a section that belong to unsupported features. If one is set, the server logs it and starts
     * anyway.
     */
    public static List<KnownKey> ignored(Set<String> components, String section, String... keys) {
        return keys(Status.IGNORED, components, section, keys);
    }

    /**
     * Declares keys of a section that belong to unsupported security features. If one is set, the server fails to
     * start.
     */
    public static List<KnownKey> rejected(Set<String> components, String section, String... keys) {
        return keys(Status.REFUSED, components, section, keys);
    }

    private static List<KnownKey> keys(Status status, Set<String> components, String section, String... keys) {
        return Arrays.stream(keys)
                .map(key -> new KnownKey(section + "." + key, status, components))
                .collect(Collectors.toUnmodifiableList());
    }
}
