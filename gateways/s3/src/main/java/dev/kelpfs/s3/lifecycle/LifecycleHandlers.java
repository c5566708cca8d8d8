package dev.kelpfs.s3.lifecycle;

import com.google.protobuf.ByteString;
import dev.kelpfs.http.Response;
import dev.kelpfs.s3.operation.S3Call;
import dev.kelpfs.s3.protocol.S3Error;
import dev.kelpfs.s3.protocol.XmlElement;
import dev.kelpfs.s3.setting.BucketSettings;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.util.List;

/** Handlers for a bucket's lifecycle configuration. Thread-safe. */
public final class LifecycleHandlers {
    /** The extended attribute that holds the rules as an XML document. */
    static final String ATTRIBUTE = "s3-bucket-lifecycle-configuration-xml";

    private static final String MIN_SIZE_HEADER = "x-amz-transition-default-minimum-object-size";
    /**
     * The only supported minimum-size mode: objects under 128 KB never transition. Terraform polls until this value is
     * returned.
     */
    private static final String FOR_ALL_CLASSES = "all_storage_classes_128K";

    private final BucketSettings settings;

    public LifecycleHandlers(BucketSettings settings) {
        this.settings = settings;
    }

    public Response get(S3Call call) throws IOException {
        Entry bucket = settings.bucket(call.bucket());
        if (!bucket.containsExtended(ATTRIBUTE)) throw S3Error.NO_SUCH_LIFECYCLE_CONFIGURATION.failure();
        return Response.of(200)
                .header("Content-Type", "application/xml")
                .header(MIN_SIZE_HEADER, FOR_ALL_CLASSES)
                .body(bucket.getExtendedOrThrow(ATTRIBUTE).toByteArray());
    }

    public Response put(S3Call call) throws IOException {
        String size = call.header(MIN_SIZE_HEADER);
        if (!size.isEmpty() && !size.equals(FOR_ALL_CLASSES)) {
            throw S3Error.NOT_IMPLEMENTED.failure(MIN_SIZE_HEADER + " must be " + FOR_ALL_CLASSES + ", got " + size);
        }
        ByteString document = stored(call.document());
        settings.change(call.bucket(), entry -> entry.putExtended(ATTRIBUTE, document));
        return Response.of(200).header(MIN_SIZE_HEADER, FOR_ALL_CLASSES);
    }

    /**
     * Returns the document to store. It is kept verbatim, apart from adding missing rule IDs, because tools compare the
     * returned document with the original, including empty elements.
     */
    private static ByteString stored(byte[] sent) {
        List<LifecycleRule> rules = LifecycleRules.parse(sent);
        boolean hasIds = XmlElement.parse(sent, "LifecycleConfiguration").children("Rule").stream()
                .noneMatch(rule -> rule.text("ID").isEmpty());
        return hasIds
                ? ByteString.copyFrom(sent)
                : ByteString.copyFromUtf8(LifecycleRules.document(rules).end());
    }

    public Response delete(S3Call call) throws IOException {
        settings.change(call.bucket(), entry -> entry.removeExtended(ATTRIBUTE));
        return Response.of(204);
    }
}
