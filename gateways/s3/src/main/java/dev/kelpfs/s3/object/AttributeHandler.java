package dev.kelpfs.s3.object;

import dev.kelpfs.content.ContentHeaders;
import dev.kelpfs.filesystem.object.StoredObject;
import dev.kelpfs.http.Response;
import dev.kelpfs.s3.body.ObjectChecksum;
import dev.kelpfs.s3.encryption.Encryption;
import dev.kelpfs.s3.operation.S3Call;
import dev.kelpfs.s3.protocol.Numbers;
import dev.kelpfs.s3.protocol.S3Error;
import dev.kelpfs.s3.protocol.XmlResponses;
import dev.kelpfs.s3.protocol.XmlWriter;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Handles GetObjectAttributes. Thread-safe. */
public final class AttributeHandler {
    private static final String HEADER = "x-amz-object-attributes";
    private static final Set<String> KNOWN_ATTRIBUTES =
            Set.of("ETag", "Checksum", "ObjectParts", "StorageClass", "ObjectSize");

    private static final int MAX_PARTS = 1000;

    private final ObjectTree objects;

    public AttributeHandler(ObjectTree objects) {
        this.objects = objects;
    }

    public Response handle(S3Call call) throws IOException {
        Set<String> requested = new TreeSet<>();
        for (String value : call.request().headers().getAll(HEADER)) {
            for (String name : value.split(",")) requested.add(name.strip());
        }
        if (requested.isEmpty() || !KNOWN_ATTRIBUTES.containsAll(requested)) {
            throw S3Error.INVALID_ARGUMENT.failure(
                    HEADER + " must list one or more of " + String.join(", ", new TreeSet<>(KNOWN_ATTRIBUTES)));
        }
        StoredObject object = objects.require(call.address(), call.version());
        // The attributes are as confidential as the content, so reading them requires the same key.
        Encryption.requireReadable(call.request().headers(), object.entry());
        XmlWriter xml = XmlWriter.document("GetObjectAttributesResponse");
        if (requested.contains("ETag")) xml.text("ETag", object.etag());
        if (requested.contains("Checksum")) {
            ObjectAttributes.checksum(object.entry().getExtendedMap())
                    .ifPresent(sum -> xml.open("Checksum")
                            .text(sum.algorithm().element(), sum.value())
                            .text("ChecksumType", sum.type())
                            .close());
        }
        List<ObjectPart> parts = requested.contains("ObjectParts") ? ObjectPart.of(object) : List.of();
        if (!parts.isEmpty()) describe(xml, call, object, parts);
        if (requested.contains("StorageClass")) xml.text("StorageClass", object.storageClass());
        if (requested.contains("ObjectSize")) xml.text("ObjectSize", object.bytes());
        Response response = ObjectHeaders.describeVersion(object, XmlResponses.of(xml));
        ContentHeaders.lastModified(response, object.modifiedSeconds());
        return response;
    }

    private static void describe(XmlWriter xml, S3Call call, StoredObject object, List<ObjectPart> parts) {
        String limit = call.header("x-amz-max-parts");
        String marker = call.header("x-amz-part-number-marker");
        long maxParts = limit.isEmpty() ? MAX_PARTS : Math.min(MAX_PARTS, Numbers.atLeast(0, "x-amz-max-parts", limit));
        long after = marker.isEmpty() ? 0 : Numbers.atLeast(0, "x-amz-part-number-marker", marker);
        List<ObjectPart> rest =
                parts.stream().filter(part -> part.number() > after).toList();
        List<ObjectPart> page = rest.subList(0, (int) Math.min(maxParts, rest.size()));
        xml.open("ObjectParts")
                .text("PartsCount", parts.size())
                .text("PartNumberMarker", after)
                .text("MaxParts", maxParts)
                .text("IsTruncated", page.size() < rest.size());
        if (!page.isEmpty()) xml.text("NextPartNumberMarker", page.getLast().number());
        Optional<ObjectChecksum> objectChecksum =
                ObjectAttributes.checksum(object.entry().getExtendedMap());
        // As in S3, individual parts are listed only if they have checksums.
        for (ObjectPart part : objectChecksum.isEmpty() ? List.<ObjectPart>of() : page) {
            xml.open("Part").text("PartNumber", part.number()).text("Size", part.end() - part.start());
            if (!part.checksum().isEmpty())
                xml.text(objectChecksum.get().algorithm().element(), part.checksum());
            xml.close();
        }
        xml.close();
    }
}
