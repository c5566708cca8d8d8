package dev.kelpfs.s3.event;

import dev.kelpfs.core.json.JsonObject;
import dev.kelpfs.core.json.JsonText;
import dev.kelpfs.filesystem.object.StoredObject;
import dev.kelpfs.s3.object.ObjectAttributes;
import dev.kelpfs.s3.protocol.UriEncoding;
import dev.kelpfs.s3.protocol.XmlResponses;
import dev.kelpfs.s3.setting.BucketConfiguration;
import dev.kelpfs.wire.filer.Entry;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * An event on an object. Immutable.
 *
 * @param object the object's current state, or its last state before deletion
 * @param nanos the time of the change in the filer's log, in nanoseconds since the epoch; unique per change
 * @param origin the request that caused it; empty if it did not come through S3
 */
public record ObjectEvent(
        EventType type, String bucket, StoredObject object, long nanos, Optional<EventOrigin> origin) {
    private static final String VERSION = "2.1";

    public String key() {
        return object.key();
    }

    /**
     * Returns the message for a target in the AWS format, plus the fields that MinIO consumers use to find the key.
     *
     * @param settings the bucket's entry
     * @param rule the ID of the matching rule
     */
    public String message(Entry settings, String rule) {
        return JsonObject.of(json -> json.put("EventName", type.ruleName())
                .put("Key", bucket + "/" + key())
                .raw("Records", JsonText.array(List.of(record(settings, rule, type.text())))));
    }

    /** Like {@link #message}, but for MinIO-style listeners, which expect event names to start with {@code s3:}. */
    public String listenerMessage(Entry settings) {
        return JsonObject.of(json ->
                json.raw("Records", JsonText.array(List.of(record(settings, "", type.ruleName())))));
    }

    /**
     * Builds one event record. Source:
     * https://docs.aws.amazon.com/AmazonS3/latest/userguide/notification-content-structure.html.
     */
    private String record(Entry settings, String rule, String name) {
        String bucketJson = JsonObject.of(json -> json.put("name", bucket)
                .raw(
                        "ownerIdentity",
                        JsonObject.of(owner -> owner.put("principalId", ObjectAttributes.owner(settings))))
                .put("arn", "arn:aws:s3:::" + bucket));
        String s3Json = JsonObject.of(json -> json.put("s3SchemaVersion", "1.0")
                .put("configurationId", rule)
                .raw("bucket", bucketJson)
                .raw("object", objectJson()));
        return JsonObject.of(json -> json.put("eventVersion", VERSION)
                .put("eventSource", "aws:s3")
                .put("awsRegion", BucketConfiguration.region(settings))
                .put("eventTime", XmlResponses.time(Instant.EPOCH.plusNanos(nanos)))
                .put("eventName", name)
                .raw(
                        "userIdentity",
                        JsonObject.of(user -> user.put(
                                "principalId", origin.map(EventOrigin::user).orElse(""))))
                .raw(
                        "requestParameters",
                        JsonObject.of(sent -> sent.put(
                                "sourceIPAddress",
                                origin.map(EventOrigin::address).orElse(""))))
                .raw(
                        "responseElements",
                        JsonObject.of(response -> response.put(
                                        "x-amz-request-id",
                                        origin.map(EventOrigin::request).orElse(""))
                                .put("x-amz-id-2", "")))
                .raw("s3", s3Json));
    }

    private String objectJson() {
        return JsonObject.of(json -> {
            json.put("key", UriEncoding.encode(key(), true).replace("%20", "+"));
            if (!type.isRemoval() && !object.isDeleteMarker())
                json.put("size", object.bytes()).put("eTag", object.etag());
            json.putIfPresent("versionId", object.versionId())
                    .put("sequencer", String.format(Locale.ROOT, "%016X", nanos));
        });
    }
}
