package dev.kelpfs.identity.policy;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;

/** Parses the JSON values in policy documents, where a single-element list may be written as a scalar. */
final class JsonValues {
    private JsonValues() {}

    static List<JsonNode> list(JsonNode value) {
        return value.isArray() ? List.copyOf(value.values()) : List.of(value);
    }

    /** Returns a value as a list of strings, with numbers and booleans in their JSON form. */
    static List<String> texts(JsonNode value) {
        List<String> texts = new ArrayList<>();
        for (JsonNode each : list(value)) {
            if (each.isContainer() || each.isNull())
                throw new IllegalArgumentException("expected a string or a list of strings, got " + each);
            texts.add(each.asString());
        }
        return texts;
    }

    /**
     * Returns whether an object has only the given members.
     *
     * @param unknown called for each unexpected member
     */
    static boolean hasOnly(JsonNode object, Set<String> members, Consumer<String> unknown) {
        List<String> others = object.propertyNames().stream()
                .filter(name -> !members.contains(name))
                .toList();
        others.forEach(name -> unknown.accept("unexpected policy element " + name));
        return others.isEmpty();
    }
}
