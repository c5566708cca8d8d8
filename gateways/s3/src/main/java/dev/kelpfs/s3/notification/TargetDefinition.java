package dev.kelpfs.s3.notification;

import dev.kelpfs.core.json.JsonTree;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/**
 * An operator-defined event target. Immutable.
 *
 * @param id the name by which rules refer to it
 * @param settings settings such as {@code kind} and {@code endpoint}; lists are comma-separated
 * @param createdNanos approximately when the target was defined, in nanoseconds since the epoch
 */
public record TargetDefinition(String id, Map<String, String> settings, long createdNanos) {
    public TargetDefinition {
        settings = Map.copyOf(settings);
    }

    /**
     * Parses a definition.
     *
     * @param json an object whose values are strings, numbers, booleans or lists of these
     */
    static TargetDefinition parse(String id, String json, long createdNanos) throws IOException {
        Map<String, String> settings = new LinkedHashMap<>();
        try {
            JsonTree.object(json).forEachEntry((name, value) -> settings.put(name, text(value)));
        } catch (IllegalArgumentException e) {
            throw new IOException("the definition of target " + id + " is not a JSON object: " + e.getMessage(), e);
        }
        return new TargetDefinition(id, settings, createdNanos);
    }

    private static String text(JsonNode value) {
        if (value.isArray())
            return value.valueStream().map(TargetDefinition::text).collect(Collectors.joining(","));
        return value.isObject() || value.isNull() ? "" : value.asString();
    }

    /** Returns a setting, or an empty string if it is missing. */
    public String setting(String name) {
        return settings.getOrDefault(name, "");
    }

    /** Returns the target type, such as {@code webhook}. */
    public String kind() {
        return setting("kind");
    }
}
