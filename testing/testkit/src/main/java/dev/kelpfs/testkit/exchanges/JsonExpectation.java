package dev.kelpfs.testkit.exchanges;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Matches JSON against an expectation. Objects may have extra members, and arrays must have the same length. {@code
 * {"matches": regex}} matches text, {@code {"any": true}} matches anything, {@code {"absent": true}} requires the
 * member to be missing, and {@code {"items": [...]}} requires an array to contain these items in any order.
 */
final class JsonExpectation {
    private JsonExpectation() {}

    /**
     * Checks a value against an expectation.
     *
     * @throws AssertionError at the first mismatch
     */
    static void check(JsonElement expected, JsonElement actual, String path) {
        switch (expected) {
            case JsonObject rule
            when isOnly(rule, "matches") -> matches(rule.get("matches").getAsString(), actual, path);
            case JsonObject rule when isOnly(rule, "any") -> {}
            case JsonObject rule
            when isOnly(rule, "items") -> {
                for (JsonElement item : rule.getAsJsonArray("items")) requireSome(item, actual, path);
            }
            case JsonObject members -> members(members, actual, path);
            case JsonArray items -> items(items, actual, path);
            default -> {
                if (!expected.equals(actual)) throw new AssertionError(path + ": " + actual + ", expected " + expected);
            }
        }
    }

    static void matches(String regex, String text, String path) {
        boolean isMatch = Pattern.compile(regex, Pattern.DOTALL).matcher(text).find();
        if (!isMatch) throw new AssertionError(path + ": " + text + " does not match " + regex);
    }

    private static void matches(String regex, JsonElement actual, String path) {
        if (!actual.isJsonPrimitive())
            throw new AssertionError(path + ": " + actual + " is not a string and cannot match " + regex);
        matches(regex, actual.getAsString(), path);
    }

    private static void requireSome(JsonElement item, JsonElement actual, String path) {
        if (actual instanceof JsonArray list) {
            for (JsonElement one : list) {
                try {
                    check(item, one, path);
                    return;
                } catch (AssertionError e) {
                    // Try the next item.
                }
            }
        }
        throw new AssertionError(path + ": no item matching " + item + " in " + actual);
    }

    private static void members(JsonObject expected, JsonElement actual, String path) {
        if (!(actual instanceof JsonObject object))
            throw new AssertionError(path + ": " + actual + " is not an object");
        for (Map.Entry<String, JsonElement> member : expected.entrySet()) {
            String name = member.getKey();
            boolean mustBeAbsent = member.getValue() instanceof JsonObject rule && isOnly(rule, "absent");
            if (mustBeAbsent && object.has(name))
                throw new AssertionError(path + "." + name + " should be absent, got " + object.get(name));
            if (mustBeAbsent) continue;
            if (!object.has(name)) throw new AssertionError(path + "." + name + " is missing from " + object);
            check(member.getValue(), object.get(name), path + "." + name);
        }
    }

    private static void items(JsonArray expected, JsonElement actual, String path) {
        JsonElement list = actual == null ? JsonNull.INSTANCE : actual;
        if (!(list instanceof JsonArray items) || items.size() != expected.size()) {
            throw new AssertionError(path + ": expected " + expected.size() + " items, got " + list);
        }
        for (int i = 0; i < items.size(); i++) check(expected.get(i), items.get(i), path + "[" + i + "]");
    }

    private static boolean isOnly(JsonObject rule, String name) {
        return rule.size() == 1 && rule.has(name);
    }
}
