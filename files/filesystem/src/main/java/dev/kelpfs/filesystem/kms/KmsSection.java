package dev.kelpfs.filesystem.kms;

import dev.kelpfs.core.config.Configuration;
import dev.kelpfs.core.config.ConfigurationException;
import dev.kelpfs.core.config.TextFileReader;
import dev.kelpfs.core.json.JsonTree;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * Reads the {@code kms} section of an identities file. SeaweedFS stores its KMS settings there, whereas Kelp normally
 * uses {@code security.toml}.
 */
public final class KmsSection {
    private static final String NAME = "kms";

    private KmsSection() {}

    /**
     * Returns the KMS settings in an identities file, or empty if it has none.
     *
     * @param identities the file's content
     * @throws ConfigurationException see {@link KmsSettings#of}
     */
    public static Optional<KmsSettings> read(String identities, TextFileReader files) throws ConfigurationException {
        JsonNode section;
        try {
            section = JsonTree.object(identities).path(NAME);
        } catch (IllegalArgumentException e) {
            throw new ConfigurationException(String.valueOf(e.getMessage()), e);
        }
        if (!section.path("buckets").isEmpty()) {
            throw new ConfigurationException(
                    "kms.buckets is not supported; all buckets use the keys of kms.default_provider");
        }
        Map<String, String> settings = new HashMap<>();
        Collection<String> providers = section.path("providers").propertyNames();
        if (providers.size() == 1)
            settings.put(
                    Configuration.variable("kms.default_provider"),
                    providers.iterator().next());
        put(settings, NAME, section);
        if (providers.size() > 1 && !settings.containsKey(Configuration.variable("kms.default_provider"))) {
            throw new ConfigurationException("kms.default_provider must name one of " + String.join(", ", providers));
        }
        return KmsSettings.of(Configuration.of(settings), files);
    }

    private static void put(Map<String, String> settings, String name, JsonNode members) {
        members.forEachEntry((member, value) -> {
            String key = name + "." + member;
            if (value.isObject()) put(settings, key, value);
            else if (value.isValueNode() && !value.isNull())
                settings.put(Configuration.variable(key), value.asString());
        });
    }
}
