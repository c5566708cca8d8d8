package dev.kelpfs.s3.object;

import dev.kelpfs.core.json.JsonTree;
import dev.kelpfs.filesystem.object.StoredObject;
import dev.kelpfs.s3.protocol.S3Error;
import java.util.List;
import tools.jackson.databind.JsonNode;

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
        JsonNode parts;
        try {
            parts = JsonTree.array(json);
        } catch (IllegalArgumentException e) {
            throw S3Error.INTERNAL_ERROR.failure(
                    "the object's part boundaries are unreadable; request a byte range instead");
        }
        return parts.valueStream()
                .map(part -> new ObjectPart(
                        part.path("part").intValue(0),
                        part.path("startOffset").longValue(0),
                        part.path("endOffset").longValue(0),
                        part.path("checksum").stringValue("")))
                .toList();
    }
}
