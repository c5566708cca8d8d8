package dev.kelpfs.core.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A bucket that holds the data of tiered volumes, configured as {@code [storage.backend.<type>.<id>]}. Masters pass it
 * on to volume servers. Immutable.
 *
 * <p>Source: docs/tiers.md, Configuring a backend.
 *
 * @param properties the keys of the section, including the credentials
 */
public record TierBackend(String type, String id, Map<String, String> properties) {
    private static final String S3 = "storage.backend.s3.";

    private static final String[] PROPERTIES = {
        "enabled",
        "aws_access_key_id",
        "aws_secret_access_key",
        "region",
        "bucket",
        "endpoint",
        "storage_class",
        "force_path_style"
    };

    /** The keys that {@link #read} reads. */
    public static final List<KnownKey> KEYS = KnownKey.read(S3 + "*", PROPERTIES);

    public TierBackend {
        properties = Map.copyOf(properties);
    }

    /**
     * Returns the enabled backends.
     *
     * @throws ConfigurationException if a value is invalid
     * @throws IllegalArgumentException if a backend has no bucket
     */
    public static List<TierBackend> read(Configuration configuration) throws ConfigurationException {
        // Environment variables cannot be enumerated by key, so they can define only this backend.
        Set<String> ids = new TreeSet<>(Set.of("default"));
        for (String key : configuration.keysInFiles()) {
            int end = key.lastIndexOf('.');
            if (key.startsWith(S3) && end > S3.length()) ids.add(key.substring(S3.length(), end));
        }
        List<TierBackend> backends = new ArrayList<>();
        for (String id : ids) {
            String section = S3 + id + ".";
            if (!configuration.flag(section + "enabled", false)) continue;
            // Without a class, SeaweedFS servers would send STANDARD_IA, which MinIO rejects.
            Map<String, String> properties = new TreeMap<>(Map.of("storage_class", "STANDARD"));
            for (String name : PROPERTIES) {
                String value = configuration.text(section + name, "");
                if (!value.isEmpty()) properties.put(name, value);
            }
            properties.put("force_path_style", String.valueOf(configuration.flag(section + "force_path_style", true)));
            if (!properties.containsKey("bucket")) throw new IllegalArgumentException(section + "bucket is required");
            backends.add(new TierBackend("s3", id, properties));
        }
        return backends;
    }

    /** Returns the full name for one that may omit {@code .default}. */
    public static String fullName(String name) {
        return name.contains(".") ? name : name + ".default";
    }

    /** Returns the name, such as {@code s3.default}. */
    public String name() {
        return type + "." + id;
    }

    /** Returns a property, or an empty string if it is unset. */
    public String property(String name) {
        return properties.getOrDefault(name, "");
    }

    /** Returns the name, and never the credentials. */
    @Override
    public String toString() {
        return name();
    }
}
