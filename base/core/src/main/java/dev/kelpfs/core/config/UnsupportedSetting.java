package dev.kelpfs.core.config;

import dev.kelpfs.core.config.KnownKey.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * A setting for a feature that is not supported yet.
 *
 * @param key the key, spelled as in the documentation
 * @param origin the file and line, or the environment variable
 * @param securityCritical true for a security feature, in which case the process must refuse to start
 */
public record UnsupportedSetting(String key, String origin, boolean securityCritical) {
    /**
     * Returns the unsupported settings that are set for the given components ({@code master}, {@code volume},
     * {@code filer}, ...), in declaration order. An empty value or {@code false} counts as unset.
     */
    public static List<UnsupportedSetting> in(Configuration configuration, KnownKeys keys, Set<String> components) {
        List<UnsupportedSetting> found = new ArrayList<>();
        for (KnownKey known : keys.list()) {
            if (known.isPattern() || known.status() == Status.READ || !known.isReadBy(components)) continue;
            String value = configuration.text(known.pattern(), "");
            if (value.isEmpty() || value.equalsIgnoreCase("false")) continue;
            boolean securityCritical = known.status() == Status.REFUSED;
            found.add(new UnsupportedSetting(known.pattern(), configuration.origin(known.pattern()), securityCritical));
        }
        return List.copyOf(found);
    }
}
