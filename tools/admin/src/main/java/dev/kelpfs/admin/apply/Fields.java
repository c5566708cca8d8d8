package dev.kelpfs.admin.apply;

import dev.kelpfs.admin.CommandException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;

/**
 * Strictly typed access to a YAML mapping.
 *
 * @param place its position for messages, such as {@code buckets[2]}
 */
record Fields(String place, JsonNode node) {
    /** A validation whose message lacks the position. */
    @FunctionalInterface
    interface Check {
        void run() throws CommandException;
    }

    /** Rejects anything but a mapping with some of the known keys. */
    static Fields of(String place, JsonNode node, String... known) throws CommandException {
        Fields fields = new Fields(place, node);
        String expected = String.join(", ", known);
        if (!node.isObject()) throw fields.invalid("expected a mapping with " + expected);
        for (String name : node.propertyNames()) {
            if (!List.of(known).contains(name)) throw fields.invalid("unknown key " + name + "; expected " + expected);
        }
        return fields;
    }

    CommandException invalid(String problem) {
        return new CommandException(place + ": " + problem);
    }

    void check(Check check) throws CommandException {
        try {
            check.run();
        } catch (CommandException e) {
            throw invalid(String.valueOf(e.getMessage()));
        }
    }

    boolean has(String name) {
        return node.hasNonNull(name);
    }

    private Optional<JsonNode> get(String name, String expected, Predicate<JsonNode> isValid) throws CommandException {
        if (!has(name)) return Optional.empty();
        JsonNode value = node.get(name);
        if (isValid.test(value)) return Optional.of(value);
        throw invalid(name + " must be " + expected + ", got a value of type "
                + value.getNodeType().name().toLowerCase(Locale.ROOT));
    }

    Optional<String> text(String name) throws CommandException {
        return get(
                        name,
                        "a non-empty string (quote numbers)",
                        value -> value.isString() && !value.asString().isEmpty())
                .map(JsonNode::asString);
    }

    String requiredText(String name) throws CommandException {
        return text(name).orElseThrow(() -> invalid(name + " is required"));
    }

    Optional<Boolean> toggle(String name) throws CommandException {
        return get(name, "true or false", JsonNode::isBoolean).map(JsonNode::asBoolean);
    }

    /** Returns a required mapping as JSON. */
    String json(String name) throws CommandException {
        return get(name, "a mapping", JsonNode::isObject)
                .orElseThrow(() -> invalid(name + " is required"))
                .toString();
    }

    Optional<List<String>> texts(String name) throws CommandException {
        return get(
                        name,
                        "a list of strings",
                        list -> list.isArray() && list.valueStream().allMatch(JsonNode::isString))
                .map(list -> list.valueStream().map(JsonNode::asString).toList());
    }

    /** Returns the mappings in a list, which may be absent. */
    List<Fields> objects(String name, String... known) throws CommandException {
        List<Fields> objects = new ArrayList<>();
        Optional<JsonNode> list = get(name, "a list", JsonNode::isArray);
        if (list.isEmpty()) return objects;
        String prefix = place.endsWith("]") ? place + "." : "";
        for (JsonNode item : list.get()) objects.add(of(prefix + name + "[" + objects.size() + "]", item, known));
        return objects;
    }
}
