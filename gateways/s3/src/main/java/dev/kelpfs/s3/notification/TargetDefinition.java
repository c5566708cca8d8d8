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
 * What an operator says about a target. Immutable.
 *
 * @param id by which rules name it
 * @param settings such as {@code kind} and {@code endpoint}; lists have commas
 * @param createdNanos about when the target was defined, in nanoseconds since 1970
 */
public record TargetDefinition(String id, Map<String, String> settings, long createdNanos) {
    public TargetDefinition {
        settings = Map.copyOf(settings);
    }

    /** @param json an object with texts, numbers, booleans, and lists of them */
    static TargetDefinition parse(String id, String json, long createdNanos) throws IOException {
        Struct.Builder object = Struct.newBuilder();
        try {
            JsonFormat.parser().merge(json, object);
        } catch (InvalidProtocolBufferException wrong) {
            throw new IOException("the definition of target " + id + " is not a JSON object: " + wrong.getMessage(), wrong);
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
            case LIST_VALUE -> value.getListValue().getValuesList().stream().map(TargetDefinition::text).collect(Collectors.joining(","));
            default -> "";
        };
    }

    /** A setting; empty if it is missing. */
    public String setting(String name) {
        return settings.getOrDefault(name, "");
    }

    /** What it is, such as {@code webhook}. */
    public String kind() {
        return setting("kind");
    }
}
