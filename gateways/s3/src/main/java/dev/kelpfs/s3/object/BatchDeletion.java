package dev.kelpfs.s3.object;

import dev.kelpfs.http.Response;
import dev.kelpfs.s3.operation.S3Call;
import dev.kelpfs.s3.operation.S3Operation;
import dev.kelpfs.s3.protocol.ObjectAddress;
import dev.kelpfs.s3.protocol.S3Error;
import dev.kelpfs.s3.protocol.S3Exception;
import dev.kelpfs.s3.protocol.XmlElement;
import dev.kelpfs.s3.protocol.XmlResponses;
import dev.kelpfs.s3.protocol.XmlWriter;
import java.io.IOException;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Handles DeleteObjects, which deletes many keys in one request, with a permission check and a result for each. */
public final class BatchDeletion {
    private static final Logger LOG = LoggerFactory.getLogger(BatchDeletion.class);
    private static final int MAX_KEYS = 1000;

    private final ObjectTree objects;
    private final DeleteHandler deletion;

    public BatchDeletion(ObjectTree objects, DeleteHandler deletion) {
        this.objects = objects;
        this.deletion = deletion;
    }

    public Response handle(S3Call call) throws IOException {
        XmlElement document = XmlElement.parse(call.document(), "Delete");
        List<XmlElement> requested = document.children("Object");
        if (requested.isEmpty()
                || requested.size() > MAX_KEYS
                || requested.stream().anyMatch(each -> key(each).isEmpty())) {
            throw S3Error.MALFORMED_XML.failure(
                    "a batch delete must list 1 to " + MAX_KEYS + " objects, each with a key, got " + requested.size());
        }
        objects.requireBucket(call.bucket());
        boolean isQuiet = document.text("Quiet").equalsIgnoreCase("true");
        XmlWriter xml = XmlWriter.document("DeleteResult");
        for (XmlElement each : requested) {
            String key = key(each);
            String version = each.text("VersionId");
            try {
                DeleteHandler.Result result = delete(call, each, key, version);
                if (!isQuiet) describe(xml, key, version, result);
            } catch (S3Exception e) {
                describe(xml, key, version, e);
            } catch (IOException e) {
                LOG.error("failed to delete {}/{}", call.bucket(), key, e);
                describe(xml, key, version, S3Error.INTERNAL_ERROR.failure());
            }
        }
        return XmlResponses.of(xml);
    }

    private static String key(XmlElement object) {
        return object.child("Key").map(XmlElement::exactText).orElse("");
    }

    private DeleteHandler.Result delete(S3Call call, XmlElement requested, String key, String version)
            throws IOException {
        String stored = ObjectAddress.key(key);
        S3Operation operation = S3Operation.DELETE_OBJECT.ofVersion(version);
        if (!call.permissions().allow(operation, call.bucket(), stored)) throw S3Error.ACCESS_DENIED.failure();
        return deletion.delete(
                call,
                stored,
                version,
                current -> Conditions.requireExpected(
                        requested.text("ETag"), requested.text("Size"), requested.text("LastModifiedTime"), current));
    }

    private static void describe(XmlWriter xml, String key, String version, DeleteHandler.Result result) {
        xml.open("Deleted").text("Key", key);
        if (!version.isEmpty()) xml.text("VersionId", version);
        if (result.isMarker()) xml.text("DeleteMarker", true).text("DeleteMarkerVersionId", result.versionId());
        xml.close();
    }

    private static void describe(XmlWriter xml, String key, String version, S3Exception rejected) {
        xml.open("Error").text("Key", key);
        if (!version.isEmpty()) xml.text("VersionId", version);
        xml.text("Code", rejected.error().code())
                .text("Message", rejected.reason())
                .close();
    }
}
