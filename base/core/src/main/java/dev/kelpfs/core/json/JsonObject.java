package dev.kelpfs.core.json;

import java.util.List;
import java.util.function.Consumer;

/**
 * Builds a single-line JSON object with members in insertion order; {@link #toString} returns the text built so far.
 * Not thread-safe.
 */
public final class JsonObject {
    private static final int DEFAULT_CHARS = 160;

    private final StringBuilder out = new StringBuilder(DEFAULT_CHARS).append('{');

    /** Returns the JSON text of an object populated by {@code members}. */
    public static String of(Consumer<JsonObject> members) {
        JsonObject json = new JsonObject();
        members.accept(json);
        return json.toString();
    }

    public JsonObject put(String name, String text) {
        JsonText.appendQuoted(name(name), text);
        return this;
    }

    public JsonObject put(String name, long number) {
        name(name).append(number);
        return this;
    }

    /**
     * Puts a floating-point number.
     *
     * @throws IllegalArgumentException for infinity and NaN, which JSON does not support
     */
    public JsonObject put(String name, double number) {
        if (!Double.isFinite(number)) throw new IllegalArgumentException(name + " is " + number);
        name(name).append(number);
        return this;
    }

    public JsonObject put(String name, boolean value) {
        name(name).append(value);
        return this;
    }

    /** Puts an array of strings. */
    public JsonObject put(String name, List<String> texts) {
        return raw(name, JsonText.array(texts.stream().map(JsonText::quote).toList()));
    }

    /** Puts a string unless it is empty. */
    public JsonObject putIfPresent(String name, String text) {
        return text.isEmpty() ? this : put(name, text);
    }

    /** Puts a number unless it is 0. */
    public JsonObject putIfPresent(String name, long number) {
        return number == 0 ? this : put(name, number);
    }

    /** Puts a value that is already encoded as JSON. */
    public JsonObject raw(String name, String json) {
        name(name).append(json);
        return this;
    }

    @Override
    public String toString() {
        String text = out.append('}').toString();
        out.setLength(out.length() - 1);
        return text;
    }

    private StringBuilder name(String name) {
        if (out.length() > 1) out.append(',');
        return JsonText.appendQuoted(out, name).append(':');
    }
}
