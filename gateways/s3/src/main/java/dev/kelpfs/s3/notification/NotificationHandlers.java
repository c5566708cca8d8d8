package dev.kelpfs.s3.notification;

import com.google.protobuf.ByteString;
import dev.kelpfs.filesystem.FileTree;
import dev.kelpfs.http.Response;
import dev.kelpfs.s3.event.EventRule;
import dev.kelpfs.s3.event.EventRules;
import dev.kelpfs.s3.operation.S3Call;
import dev.kelpfs.s3.protocol.S3Error;
import dev.kelpfs.s3.protocol.XmlResponses;
import dev.kelpfs.s3.protocol.XmlWriter;
import dev.kelpfs.s3.setting.BucketSettings;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Handlers for a bucket's notification configuration. Thread-safe. */
public final class NotificationHandlers {
    private final BucketSettings settings;
    private final TargetDefinitions targets;
    private final Topics topics;
    private final EventTarget.Factory targetFactory;

    public NotificationHandlers(
            BucketSettings settings, FileTree files, Topics topics, EventTarget.Factory targetFactory) {
        this.topics = topics;
        this.settings = settings;
        this.targets = new TargetDefinitions(files);
        this.targetFactory = targetFactory;
    }

    public Response get(S3Call call) throws IOException {
        Entry bucket = settings.bucket(call.bucket());
        if (!bucket.containsExtended(EventRule.ATTRIBUTE)) return XmlResponses.of(XmlWriter.document(EventRules.ROOT));
        return Response.of(200)
                .header("Content-Type", "application/xml")
                .body(bucket.getExtendedOrThrow(EventRule.ATTRIBUTE).toByteArray());
    }

    /**
     * Stores the rules. Each target with a new rule receives a test event when its {@link Delivery} reads the change
     * from the change log.
     */
    public Response put(S3Call call) throws IOException {
        settings.bucket(call.bucket());
        List<EventRule> rules = EventRules.parse(call.document());
        for (EventRule rule : rules) {
            Optional<Boolean> mayPublish = topics.mayPublish(call.caller(), rule.arn());
            if (mayPublish.isEmpty()) targets.require(rule.arn(), targetFactory);
            else if (!mayPublish.get())
                throw S3Error.ACCESS_DENIED.failure("the policy of " + rule.arn() + " does not allow sns:Publish");
        }
        settings.change(call.bucket(), entry -> {
            if (rules.isEmpty()) entry.removeExtended(EventRule.ATTRIBUTE);
            else entry.putExtended(EventRule.ATTRIBUTE, ByteString.copyFromUtf8(EventRules.document(rules)));
        });
        return Response.of(200);
    }
}
