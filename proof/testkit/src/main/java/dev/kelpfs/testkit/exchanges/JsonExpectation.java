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
    static void check(JsonElement expected, JsonElement found, String at) {
        switch (expected) {
            case JsonObject rule when isOnly(rule, "matches") -> matches(rule.get("matches").getAsString(), found, at);
            case JsonObject rule when isOnly(rule, "any") -> { }
            case JsonObject rule when isOnly(rule, "items") -> {
                for (JsonElement item : rule.getAsJsonArray("items")) requireSome(item, found, at);
            }
            case JsonObject members -> members(members, found, at);
            case JsonArray items -> items(items, found, at);
            default -> {
                if (!expected.equals(found)) throw new AssertionError(at + ": " + found + ", expected " + expected);
            }
        }
    }

    static void matches(String regex, String text, String at) {
        boolean fits = Pattern.compile(regex, Pattern.DOTALL).matcher(text).find();
        if (!fits) throw new AssertionError(at + ": " + text + " does not match " + regex);
    }

    private static void matches(String regex, JsonElement found, String at) {
        if (!found.isJsonPrimitive()) throw new AssertionError(at + ": " + found + " is not a string and cannot match " + regex);
        matches(regex, found.getAsString(), at);
    }

    private static void requireSome(JsonElement item, JsonElement found, String at) {
        if (found instanceof JsonArray list) {
            for (JsonElement one : list) {
                try {
                    check(item, one, at);
                    return;
                } catch (AssertionError other) {
                    // Try the next item.
                }
            }
        }
        throw new AssertionError(at + ": no item matching " + item + " in " + found);
    }

    private static void members(JsonObject expected, JsonElement found, String at) {
        if (!(found instanceof JsonObject object)) throw new AssertionError(at + ": " + found + " is not an object");
        for (Map.Entry<String, JsonElement> member : expected.entrySet()) {
            String name = member.getKey();
            boolean wantsNone = member.getValue() instanceof JsonObject rule && isOnly(rule, "absent");
            if (wantsNone && object.has(name)) throw new AssertionError(at + "." + name + " should be absent, got " + object.get(name));
            if (wantsNone) continue;
            if (!object.has(name)) throw new AssertionError(at + "." + name + " is missing from " + object);
            check(member.getValue(), object.get(name), at + "." + name);
        }
    }

    private static void items(JsonArray expected, JsonElement found, String at) {
        JsonElement list = found == null ? JsonNull.INSTANCE : found;
        if (!(list instanceof JsonArray items) || items.size() != expected.size()) {
            throw new AssertionError(at + ": expected " + expected.size() + " items, got " + list);
        }
        for (int i = 0; i < items.size(); i++) check(expected.get(i), items.get(i), at + "[" + i + "]");
    }

    private static boolean isOnly(JsonObject rule, String name) {
        return rule.size() == 1 && rule.has(name);
    }
}
