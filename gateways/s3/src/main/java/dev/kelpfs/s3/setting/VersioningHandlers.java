package dev.kelpfs.s3.setting;

import com.google.protobuf.ByteString;
import dev.kelpfs.filesystem.object.Versioning;
import dev.kelpfs.http.Response;
import dev.kelpfs.s3.operation.S3Call;
import dev.kelpfs.s3.protocol.S3Error;
import dev.kelpfs.s3.protocol.XmlElement;
import dev.kelpfs.s3.protocol.XmlResponses;
import dev.kelpfs.s3.protocol.XmlWriter;
import java.io.IOException;

/** Handlers for a bucket's versioning state. Thread-safe. */
public final class VersioningHandlers {
    private final BucketSettings settings;

    public VersioningHandlers(BucketSettings settings) {
        this.settings = settings;
    }

    public Response get(S3Call call) throws IOException {
        String status = Versioning.of(settings.bucket(call.bucket())).status();
        XmlWriter xml = XmlWriter.document("VersioningConfiguration");
        return XmlResponses.of(status.isEmpty() ? xml : xml.text("Status", status));
    }

    public Response put(S3Call call) throws IOException {
        settings.bucket(call.bucket());
        XmlElement configuration = XmlElement.parse(call.document(), "VersioningConfiguration");
        String status = configuration.text("Status");
        if (status.isEmpty()) throw S3Error.ILLEGAL_VERSIONING.failure();
        if (!status.equals(Versioning.ENABLED.status()) && !status.equals(Versioning.SUSPENDED.status())) {
            throw S3Error.MALFORMED_XML.failure(
                    "Status must be Enabled or Suspended; versioning cannot be removed from a bucket");
        }
        if (configuration.text("MfaDelete").equals("Enabled")) {
            throw S3Error.NOT_IMPLEMENTED.failure("MFA delete is not supported; use Object Lock instead");
        }
        settings.change(call.bucket(), entry -> {
            if (entry.containsExtended(Versioning.LOCK_ATTRIBUTE) && !status.equals(Versioning.ENABLED.status())) {
                throw S3Error.INVALID_BUCKET_STATE.failure(
                        "An Object Lock configuration is present on this bucket, so the versioning state cannot be changed.");
            }
            entry.putExtended(Versioning.ATTRIBUTE, ByteString.copyFromUtf8(status));
        });
        return Response.of(200);
    }
}
