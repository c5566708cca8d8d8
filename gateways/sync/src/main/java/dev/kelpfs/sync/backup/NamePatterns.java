package dev.kelpfs.sync.backup;

import dev.kelpfs.core.WildcardPattern;
import java.util.List;
import java.util.function.Predicate;

/** Name patterns in which {@code *} matches any characters and {@code ?} matches one. Immutable. */
public final class NamePatterns {
    private final List<WildcardPattern> patterns;

    public NamePatterns(List<String> wildcards) {
        this.patterns = wildcards.stream().map(WildcardPattern::new).toList();
    }

    private boolean matches(String name) {
        return patterns.stream().anyMatch(pattern -> pattern.matches(name));
    }

    /** Returns a predicate for paths whose last component matches. */
    public Predicate<String> onName() {
        return path -> matches(path.substring(path.lastIndexOf('/') + 1));
    }

    /** Returns a predicate for paths in which any component matches. */
    public Predicate<String> onAnyPart() {
        return path -> List.of(path.split("/")).stream().anyMatch(this::matches);
    }
}
