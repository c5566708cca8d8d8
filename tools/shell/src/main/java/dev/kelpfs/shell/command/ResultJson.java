package dev.kelpfs.shell.command;

import dev.kelpfs.core.json.JsonObject;
import dev.kelpfs.core.json.JsonText;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.util.Collection;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Serializes command results as JSON. Has no side effects. */
final class ResultJson {
    private ResultJson() {}

    /**
     * Serializes a value.
     *
     * @param value composed of records, maps, collections, numbers and booleans; anything else is converted with
     *     {@code toString}
     */
    static String of(@Nullable Object value) {
        return switch (value) {
            case null -> "null";
            case Boolean flag -> flag.toString();
            case Number number -> number.toString();
            case Collection<?> all ->
                JsonText.array(all.stream().map(ResultJson::of).toList());
            case Map<?, ?> members ->
                JsonObject.of(json -> members.forEach((name, each) -> json.raw(String.valueOf(name), of(each))));
            case Record result ->
                JsonObject.of(json -> {
                    for (RecordComponent part : result.getClass().getRecordComponents())
                        json.raw(part.getName(), of(read(result, part)));
                });
            default -> JsonText.quote(value.toString());
        };
    }

    private static @Nullable Object read(Record result, RecordComponent part) {
        try {
            // Most result records are private, so their accessors must be made accessible.
            part.getAccessor().setAccessible(true);
            return part.getAccessor().invoke(result);
        } catch (IllegalAccessException | InvocationTargetException e) {
            throw new IllegalStateException("cannot read " + part, e);
        }
    }
}
