package dev.kelpfs.s3.object;

import dev.kelpfs.filesystem.object.StoredObject;
import dev.kelpfs.http.Response;
import dev.kelpfs.s3.operation.S3Call;
import dev.kelpfs.s3.protocol.Numbers;
import dev.kelpfs.s3.protocol.S3Error;
import dev.kelpfs.s3.protocol.XmlElement;
import java.io.IOException;
import java.util.Set;

/**
 * Handles RestoreObject, which makes an archived object readable. In Kelp, data in every storage class is always
 * readable, so restores complete immediately. The {@link #HEADER} header always reports a finished restore, for clients
 * that check it before reading.
 */
public final class RestoreHandler {
    static final String HEADER = "x-amz-restore";
    static final String DONE = "ongoing-request=\"false\", expiry-date=\"Fri, 31 Dec 9999 00:00:00 GMT\"";
    private static final Set<String> ARCHIVES = Set.of("GLACIER", "DEEP_ARCHIVE");

    private final ObjectTree objects;

    public RestoreHandler(ObjectTree objects) {
        this.objects = objects;
    }

    static boolean isArchived(StoredObject object) {
        return ARCHIVES.contains(object.storageClass());
    }

    public Response handle(S3Call call) throws IOException {
        XmlElement request = XmlElement.parse(call.document(), "RestoreRequest");
        if (request.child("Type").isPresent()
                || request.child("SelectParameters").isPresent()) {
            throw S3Error.NOT_IMPLEMENTED.failure("select restores are not supported");
        }
        if (request.child("Days").isPresent()) Numbers.atLeast(1, "Days", request.text("Days"));
        StoredObject object = objects.require(call.address(), call.version());
        if (!isArchived(object)) {
            throw S3Error.INVALID_OBJECT_STATE.failure("Restore is not allowed for the object's current storage class");
        }
        return ObjectHeaders.describeVersion(object, Response.of(200));
    }
}
