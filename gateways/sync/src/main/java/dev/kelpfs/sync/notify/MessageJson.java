package dev.kelpfs.sync.notify;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import dev.kelpfs.core.json.JsonObject;
import dev.kelpfs.core.json.JsonText;
import java.util.Base64;
import java.util.List;

/**
 * Serializes a protobuf message to JSON the way Go does, which is what SeaweedFS receivers expect: proto field names,
 * all integers and enums as numbers, bytes as base64, and empty fields omitted. Protobuf's canonical JSON mapping
 * differs on each of these points.
 */
final class MessageJson {
    private MessageJson() {}

    static String of(Message message) {
        return JsonObject.of(json ->
                message.getAllFields().forEach((field, value) -> json.raw(field.getName(), field(field, value))));
    }

    private static String field(FieldDescriptor field, Object value) {
        if (!field.isRepeated()) return single(field, value);
        List<?> items = (List<?>) value;
        if (!field.isMapField())
            return JsonText.array(
                    items.stream().map(item -> single(field, item)).toList());
        FieldDescriptor keys = field.getMessageType().findFieldByNumber(1);
        FieldDescriptor values = field.getMessageType().findFieldByNumber(2);
        return JsonObject.of(json -> items.forEach(item -> {
            Message pair = (Message) item;
            json.raw(String.valueOf(pair.getField(keys)), single(values, pair.getField(values)));
        }));
    }

    private static String single(FieldDescriptor field, Object value) {
        return switch (value) {
            case Message inner -> of(inner);
            case ByteString bytes -> JsonText.quote(Base64.getEncoder().encodeToString(bytes.toByteArray()));
            case String text -> JsonText.quote(text);
            case EnumValueDescriptor choice -> String.valueOf(choice.getNumber());
            case Integer number
            when field.getType() == FieldDescriptor.Type.UINT32 || field.getType() == FieldDescriptor.Type.FIXED32 ->
                Integer.toUnsignedString(number);
            case Long number
            when field.getType() == FieldDescriptor.Type.UINT64 || field.getType() == FieldDescriptor.Type.FIXED64 ->
                Long.toUnsignedString(number);
            default -> String.valueOf(value);
        };
    }
}
