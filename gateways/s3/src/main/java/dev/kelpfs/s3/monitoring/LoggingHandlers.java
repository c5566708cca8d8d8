package dev.kelpfs.s3.monitoring;

import com.google.protobuf.ByteString;
import dev.kelpfs.http.Response;
import dev.kelpfs.s3.object.ObjectAttributes;
import dev.kelpfs.s3.object.ObjectTree;
import dev.kelpfs.s3.operation.S3Call;
import dev.kelpfs.s3.protocol.XmlResponses;
import dev.kelpfs.s3.protocol.XmlWriter;
import dev.kelpfs.s3.setting.BucketSettings;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.util.Optional;

/** Handlers that get and set a bucket's access logging configuration. Thread-safe. */
public final class LoggingHandlers {
    /** The extended attribute that holds the {@link LogTarget} document; absent if logging is disabled. */
    static final String ATTRIBUTE = "s3-bucket-logging-configuration-xml";

    private final ObjectTree objects;
    private final BucketSettings settings;

    public LoggingHandlers(ObjectTree objects, BucketSettings settings) {
        this.objects = objects;
        this.settings = settings;
    }

    public Response get(S3Call call) throws IOException {
        Entry bucket = settings.bucket(call.bucket());
        if (!bucket.containsExtended(ATTRIBUTE)) return XmlResponses.of(XmlWriter.document(LogTarget.ROOT));
        return Response.of(200)
                .header("Content-Type", "application/xml")
                .body(bucket.getExtendedOrThrow(ATTRIBUTE).toByteArray());
    }

    public Response put(S3Call call) throws IOException {
        Entry bucket = settings.bucket(call.bucket());
        Optional<LogTarget> target = LogTarget.parse(call.document());
        if (target.isPresent()) {
            LogDelivery.require(
                    objects,
                    target.get().bucket(),
                    target.get().prefix(),
                    call.bucket(),
                    ObjectAttributes.owner(bucket));
        }
        settings.change(call.bucket(), entry -> {
            if (target.isEmpty()) entry.removeExtended(ATTRIBUTE);
            else
                entry.putExtended(
                        ATTRIBUTE, ByteString.copyFromUtf8(target.get().document()));
        });
        return Response.of(200);
    }
}
