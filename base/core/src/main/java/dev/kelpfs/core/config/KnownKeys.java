package dev.kelpfs.core.config;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Registry of all keys allowed in configuration files, across all processes, including keys for features that are not
 * supported yet. Any other key triggers a warning. Immutable.
 */
public final class KnownKeys {
    private final List<KnownKey> keys;

    /**
     * Creates the key registry.
     *
     * @param declared the key lists declared by each package
     */
    public KnownKeys(Collection<List<KnownKey>> declared) {
        this.keys = declared.stream().flatMap(List::stream).collect(Collectors.toUnmodifiableList());
    }

    /** Looks up a key. An exact match takes precedence over a wildcard pattern. */
    public Optional<KnownKey> find(String key) {
        KnownKey byPattern = null;
        for (KnownKey known : keys) {
            if (!known.matches(key)) continue;
            if (!known.isPattern()) return Optional.of(known);
            byPattern = known;
        }
        return Optional.ofNullable(byPattern);
    }

    public List<KnownKey> list() {
        return keys;
    }

    /** Returns the known key closest to a mistyped one, excluding wildcard patterns. */
    Optional<String> nearest(String key) {
        return SpellingSuggestion.of(
                key,
                keys.stream()
                        .filter(known -> !known.isPattern())
                        .map(KnownKey::pattern)
                        .collect(Collectors.toList()));
    }
}
