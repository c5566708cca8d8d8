package dev.kelpfs.core.token;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/** The claims of a token whose signature has been verified. Immutable. */
public final class TokenClaims {
    private static final JsonFactory JSON = new JsonFactory();

    /**
     * Claim values by name. Each value is a {@code String}, a {@code Double}, a {@code List} of strings, or
     * {@link #OTHER}.
     */
    private final Map<String, Object> values;

    /** Placeholder for booleans and objects, which Kelp's claims never use. */
    private static final Object OTHER = new Object();

    private TokenClaims(Map<String, Object> values) {
        this.values = values;
    }

    /**
     * Parses the claims.
     *
     * @throws IllegalArgumentException if the bytes are not a single JSON object
     */
    static TokenClaims parse(byte[] json) {
        try (JsonParser parser = JSON.createParser(ObjectReadContext.empty(), json)) {
            if (parser.nextToken() != JsonToken.START_OBJECT)
                throw new IllegalArgumentException("token segment is not a JSON object");
            Map<String, Object> values = new HashMap<>();
            while (parser.nextToken() == JsonToken.PROPERTY_NAME) {
                String name = parser.currentName();
                JsonToken token = parser.nextToken();
                if (token == JsonToken.VALUE_NULL) values.remove(name);
                else values.put(name, value(parser, token));
            }
            if (parser.nextToken() != null)
                throw new IllegalArgumentException("trailing data after the JSON object in a token");
            return new TokenClaims(values);
        } catch (JacksonException e) {
            throw new IllegalArgumentException("malformed JSON in a token", e);
        }
    }

    private static Object value(JsonParser parser, JsonToken token) {
        if (token == JsonToken.VALUE_STRING) return parser.getString();
        if (token.isNumeric()) return parser.getDoubleValue();
        if (token != JsonToken.START_ARRAY) {
            parser.skipChildren();
            return OTHER;
        }
        List<String> texts = new ArrayList<>();
        for (JsonToken item = parser.nextToken(); item != JsonToken.END_ARRAY; item = parser.nextToken()) {
            if (item == JsonToken.VALUE_STRING) texts.add(parser.getString());
            else parser.skipChildren();
        }
        return List.copyOf(texts);
    }

    /** Returns a string claim, or the empty string if it is absent. */
    public String text(String name) {
        return values.get(name) instanceof String ? (String) values.get(name) : "";
    }

    /** Returns a numeric claim, or {@code defaultValue} if it is absent. */
    public double number(String name, double defaultValue) {
        return values.get(name) instanceof Double ? (Double) values.get(name) : defaultValue;
    }

    /** Returns the strings in an array claim, or an empty list if it is absent. */
    public List<String> texts(String name) {
        List<String> found = new ArrayList<>();
        if (values.get(name) instanceof List<?>) ((List<?>) values.get(name)).forEach(text -> found.add((String) text));
        return List.copyOf(found);
    }

    /**
     * Returns whether the token is valid at the given time according to {@code exp} and {@code nbf}; false if either is
     * not a number.
     */
    boolean areValidAt(Instant now) {
        Object expires = values.getOrDefault("exp", Double.POSITIVE_INFINITY);
        Object notBefore = values.getOrDefault("nbf", Double.NEGATIVE_INFINITY);
        if (!(expires instanceof Double end) || !(notBefore instanceof Double start)) return false;
        double seconds = now.getEpochSecond();
        return seconds < end && seconds >= start;
    }
}
