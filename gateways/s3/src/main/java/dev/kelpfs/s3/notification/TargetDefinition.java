package dev.kelpfs.s3.notification;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Struct;
import com.google.protobuf.Value;
import com.google.protobuf.util.JsonFormat;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;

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
        Struct.Builder object = Struct.newBuilder();
        try {
            JsonFormat.parser().merge(json, object);
        } catch (InvalidProtocolBufferException e) {
            throw new IOException("the definition of target " + id + " is not a JSON object: " + e.getMessage(), e);
        }
        Map<String, String> settings = new LinkedHashMap<>();
        object.getFieldsMap().forEach((name, value) -> settings.put(name, text(value)));
        return new TargetDefinition(id, settings, createdNanos);
    }

    private static String text(Value value) {
        return switch (value.getKindCase()) {
            case STRING_VALUE -> value.getStringValue();
            case BOOL_VALUE -> Boolean.toString(value.getBoolValue());
            case NUMBER_VALUE -> Long.toString((long) value.getNumberValue());
            case LIST_VALUE ->
                value.getListValue().getValuesList().stream()
                        .map(TargetDefinition::text)
                        .collect(Collectors.joining(","));
            default -> "";
        };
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
