package dev.kelpfs.s3.object;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.ListValue;
import com.google.protobuf.Struct;
import com.google.protobuf.Value;
import com.google.protobuf.util.JsonFormat;
import dev.kelpfs.s3.protocol.S3Error;
import java.util.List;

/**
 * A part of an object that was created by a multipart upload. Source: docs/protocol/s3.md, Object attributes.
 *
 * @param start the offset of the first byte in the object
 * @param end the offset just past the last byte
 * @param checksum the Base64 checksum, using the object's algorithm; empty if there is none
 */
record ObjectPart(int number, long start, long end, String checksum) {
    private static final String BOUNDARIES = "X-Seaweedfs-Multipart-Part-Boundaries";

    /** Returns the parts in order, or an empty list if the object was uploaded in one piece. */
    static List<ObjectPart> of(StoredObject object) {
        String json = ObjectAttributes.text(object.entry().getExtendedMap(), BOUNDARIES);
        if (json.isEmpty()) return List.of();
        ListValue.Builder parts = ListValue.newBuilder();
        try {
            JsonFormat.parser().merge(json, parts);
        } catch (InvalidProtocolBufferException e) {
            throw S3Error.INTERNAL_ERROR.failure(
                    "the object's part boundaries are unreadable; request a byte range instead");
        }
        return parts.getValuesList().stream()
                .map(Value::getStructValue)
                .map(part -> new ObjectPart(
                        (int) number(part, "part"),
                        number(part, "startOffset"),
                        number(part, "endOffset"),
                        part.getFieldsOrDefault("checksum", Value.getDefaultInstance())
                                .getStringValue()))
                .toList();
    }

    private static long number(Struct part, String name) {
        return (long) part.getFieldsOrDefault(name, Value.getDefaultInstance()).getNumberValue();
    }
}
