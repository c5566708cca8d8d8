package dev.kelpfs.identity.policy;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Struct;
import com.google.protobuf.Value;
import com.google.protobuf.util.JsonFormat;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** Parses the JSON values in policy documents, where a single-element list may be written as a scalar. */
final class JsonValues {
    private JsonValues() {}

    /**
     * Parses a JSON object.
     *
     * @throws IllegalArgumentException if the text is not a JSON object
     */
    static Struct parse(String json) {
        Struct.Builder document = Struct.newBuilder();
        try {
            JsonFormat.parser().merge(json, document);
            return document.build();
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalArgumentException("not a JSON object: " + e.getMessage(), e);
        }
    }

    static List<Value> list(Value value) {
        return value.hasListValue() ? value.getListValue().getValuesList() : List.of(value);
    }

    /** Returns a value as a list of strings, with numbers and booleans in their JSON form. */
    static List<String> texts(Value value) {
        List<String> texts = new ArrayList<>();
        for (Value each : list(value)) {
            switch (each.getKindCase()) {
                case STRING_VALUE -> texts.add(each.getStringValue());
                case BOOL_VALUE -> texts.add(Boolean.toString(each.getBoolValue()));
                case NUMBER_VALUE -> texts.add(number(each.getNumberValue()));
                default ->
                    throw new IllegalArgumentException(
                            "expected a string or a list of strings, got " + each.getKindCase());
            }
        }
        return texts;
    }

    private static String number(double value) {
        return value == Math.rint(value) && Math.abs(value) < 1e15
                ? Long.toString((long) value)
                : Double.toString(value);
    }

    /**
     * Returns whether an object has only the given members.
     *
     * @param unknown called for each unexpected member
     */
    static boolean hasOnly(Struct object, Set<String> members, Consumer<String> unknown) {
        List<String> others = object.getFieldsMap().keySet().stream()
                .filter(name -> !members.contains(name))
                .toList();
        others.forEach(name -> unknown.accept("unexpected policy element " + name));
        return others.isEmpty();
    }
}
