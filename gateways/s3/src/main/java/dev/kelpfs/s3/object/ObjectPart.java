package dev.kelpfs.s3.object;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.ListValue;
import com.google.protobuf.Struct;
import com.google.protobuf.Value;
import com.google.protobuf.util.JsonFormat;
import dev.kelpfs.s3.protocol.S3Error;
import java.util.List;

/**
 * A part of an object that was uploaded in parts. Source: docs/protocol/s3.md, Attributes of objects.
 *
 * @param start first byte in the object
 * @param end one after the last byte
 * @param checksum in base64, of the algorithm of the object; empty if there is none
 */
record ObjectPart(int number, long start, long end, String checksum) {
    private static final String BOUNDARIES = "X-Seaweedfs-Multipart-Part-Boundaries";

    /** The parts in their order; none if the object was uploaded as a whole. */
    static List<ObjectPart> of(StoredObject object) {
        String json = ObjectAttributes.text(object.entry().getExtendedMap(), BOUNDARIES);
        if (json.isEmpty()) return List.of();
        ListValue.Builder parts = ListValue.newBuilder();
        try {
            JsonFormat.parser().merge(json, parts);
        } catch (InvalidProtocolBufferException otherForm) {
            throw S3Error.INTERNAL_ERROR.failure("the object's part boundaries are unreadable; request a byte range instead");
        }
        return parts.getValuesList().stream().map(Value::getStructValue).map(part -> new ObjectPart(
                (int) number(part, "part"), number(part, "startOffset"), number(part, "endOffset"),
                part.getFieldsOrDefault("checksum", Value.getDefaultInstance()).getStringValue())).toList();
    }

    private static long number(Struct part, String name) {
        return (long) part.getFieldsOrDefault(name, Value.getDefaultInstance()).getNumberValue();
    }
}
