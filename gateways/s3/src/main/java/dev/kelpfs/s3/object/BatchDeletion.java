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
    private final Deletion deletion;

    public BatchDeletion(ObjectTree objects, Deletion deletion) {
        this.objects = objects;
        this.deletion = deletion;
    }

    public Response handle(S3Call call) throws IOException {
        XmlElement document = XmlElement.parse(call.document(), "Delete");
        List<XmlElement> wanted = document.children("Object");
        if (wanted.isEmpty() || wanted.size() > MAX_KEYS || wanted.stream().anyMatch(each -> key(each).isEmpty())) {
            throw S3Error.MALFORMED_XML.failure("a batch delete must list 1 to " + MAX_KEYS + " objects, each with a key, got " + wanted.size());
        }
        objects.requireBucket(call.bucket());
        boolean isQuiet = document.text("Quiet").equalsIgnoreCase("true");
        XmlWriter answer = XmlWriter.document("DeleteResult");
        for (XmlElement each : wanted) {
            String key = key(each);
            String version = each.text("VersionId");
            try {
                Deletion.Result result = delete(call, each, key, version);
                if (!isQuiet) describe(answer, key, version, result);
            } catch (S3Exception refused) {
                describe(answer, key, version, refused);
            } catch (IOException failed) {
                LOG.error("failed to delete {}/{}", call.bucket(), key, failed);
                describe(answer, key, version, S3Error.INTERNAL_ERROR.failure());
            }
        }
        return XmlResponses.of(answer);
    }

    private static String key(XmlElement object) {
        return object.child("Key").map(XmlElement::exactText).orElse("");
    }

    private Deletion.Result delete(S3Call call, XmlElement wanted, String key, String version) throws IOException {
        String stored = ObjectAddress.key(key);
        S3Operation operation = S3Operation.DELETE_OBJECT.ofVersion(version);
        if (!call.permissions().allow(operation, call.bucket(), stored)) throw S3Error.ACCESS_DENIED.failure();
        return deletion.delete(call, stored, version, current -> Conditions.requireExpected(
                wanted.text("ETag"), wanted.text("Size"), wanted.text("LastModifiedTime"), current));
    }

    private static void describe(XmlWriter answer, String key, String version, Deletion.Result result) {
        answer.open("Deleted").text("Key", key);
        if (!version.isEmpty()) answer.text("VersionId", version);
        if (result.isMarker()) answer.text("DeleteMarker", true).text("DeleteMarkerVersionId", result.versionId());
        answer.close();
    }

    private static void describe(XmlWriter answer, String key, String version, S3Exception refused) {
        answer.open("Error").text("Key", key);
        if (!version.isEmpty()) answer.text("VersionId", version);
        answer.text("Code", refused.error().code()).text("Message", refused.reason()).close();
    }
}
