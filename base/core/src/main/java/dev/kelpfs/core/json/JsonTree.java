package dev.kelpfs.core.json;

import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Parses JSON documents that are read as a whole. Modules that use this class must depend on {@code jackson-databind},
 * which the client libraries leave out. Thread-safe.
 */
public final class JsonTree {
    private JsonTree() {}

    /**
     * Parses a JSON object.
     *
     * @throws IllegalArgumentException if the text is anything else
     */
    public static ObjectNode object(String json) {
        if (parse(json) instanceof ObjectNode object) return object;
        throw new IllegalArgumentException("invalid JSON: expected an object");
    }

    /**
     * Parses a JSON array.
     *
     * @throws IllegalArgumentException if the text is anything else
     */
    public static ArrayNode array(String json) {
        if (parse(json) instanceof ArrayNode array) return array;
        throw new IllegalArgumentException("invalid JSON: expected an array");
    }

    private static JsonNode parse(String json) {
        try {
            return JsonMapper.shared().readTree(json);
        } catch (JacksonException e) {
            String line =
                    e.getLocation() == null ? "" : " in line " + e.getLocation().getLineNr();
            throw new IllegalArgumentException("invalid JSON" + line + ": " + e.getOriginalMessage(), e);
        }
    }
}
