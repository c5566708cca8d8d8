package dev.kelpfs.s3.notification;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.kelpfs.core.json.JsonObject;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.filesystem.FileTree;
import dev.kelpfs.filesystem.object.StoredObject;
import dev.kelpfs.s3.event.EventRule;
import dev.kelpfs.s3.event.EventRules;
import dev.kelpfs.s3.event.ObjectEvent;
import dev.kelpfs.s3.event.TargetArn;
import dev.kelpfs.s3.protocol.S3Exception;
import dev.kelpfs.s3.protocol.XmlResponses;
import dev.kelpfs.s3.setting.BucketConfiguration;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.EventNotification;
import dev.kelpfs.wire.filer.SubscribeMetadataResponse;
import java.io.IOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Tracks the buckets that have rules for one target, as of the current change log position rather than the present.
 * This way, the last events of a deleted bucket are still sent, and a new rule does not apply to earlier changes. Not
 * thread-safe.
 */
final class WatchedBuckets {
    /** The bucket attributes needed to build messages. */
    private static final Set<String> RETAINED_ATTRIBUTES =
            Set.of(EventRule.ATTRIBUTE, StoredObject.OWNER, BucketConfiguration.LOCATION);

    private final String directory;
    private final String target;
    private final Map<String, Watched> watched = new HashMap<>();

    private record Watched(Entry settings, List<EventRule> rules) {}

    /**
     * Creates an empty set.
     *
     * @param target the target ID
     */
    WatchedBuckets(EntryPath directory, String target) {
        this.directory = directory.toString();
        this.target = target;
    }

    /** Restores the state from a snapshot returned by {@link #stored}. */
    void restore(Map<String, ByteString> stored) throws InvalidProtocolBufferException {
        for (ByteString each : stored.values()) set(Entry.parseFrom(each));
    }

    Map<String, ByteString> stored() {
        Map<String, ByteString> stored = new HashMap<>();
        watched.forEach((name, bucket) -> stored.put(name, bucket.settings.toByteString()));
        return stored;
    }

    /** Loads the buckets as they were at a recent point in time. */
    void readAt(FileTree files, long nanos) throws IOException {
        Map<String, Entry> current = new HashMap<>();
        files.list(files.buckets(), NameRange.ALL, entry -> {
            current.put(entry.getName(), entry);
            return true;
        });
        Map<String, Entry> earlier = new HashMap<>();
        files.readChanges(nanos, files.latestChange(), event -> {
            if (isBucketChange(event))
                earlier.putIfAbsent(name(event), event.getEventNotification().getOldEntry());
        });
        current.putAll(earlier);
        current.values().forEach(this::set);
    }

    /** Returns whether a change applies to a bucket's own entry rather than to its contents. */
    boolean isBucketChange(SubscribeMetadataResponse event) {
        return event.getDirectory().equals(directory);
    }

    private static String name(SubscribeMetadataResponse event) {
        EventNotification change = event.getEventNotification();
        return change.hasOldEntry()
                ? change.getOldEntry().getName()
                : change.getNewEntry().getName();
    }

    private void set(Entry bucket) {
        List<EventRule> rules = rules(bucket);
        if (rules.isEmpty()) {
            watched.remove(bucket.getName());
            return;
        }
        Entry.Builder settings = Entry.newBuilder().setName(bucket.getName());
        RETAINED_ATTRIBUTES.forEach(name -> {
            if (bucket.containsExtended(name)) settings.putExtended(name, bucket.getExtendedOrThrow(name));
        });
        watched.put(bucket.getName(), new Watched(settings.build(), rules));
    }

    private List<EventRule> rules(Entry bucket) {
        try {
            return EventRules.of(bucket).stream()
                    .filter(rule -> TargetArn.parse(rule.arn())
                            .filter(name -> name.id().equals(target))
                            .isPresent())
                    .toList();
        } catch (S3Exception e) {
            return List.of();
        }
    }

    /** Returns whether a bucket change alters the rules for this target. */
    boolean changesRules(SubscribeMetadataResponse event) {
        EventNotification change = event.getEventNotification();
        return !rules(change.getOldEntry()).equals(rules(change.getNewEntry()))
                || !change.getOldEntry().getName().equals(change.getNewEntry().getName());
    }

    /**
     * Applies a bucket change to the rules.
     *
     * @return a test message if the target got a new rule
     */
    Optional<String> apply(SubscribeMetadataResponse event) {
        EventNotification change = event.getEventNotification();
        watched.remove(change.getOldEntry().getName());
        Entry bucket = change.getNewEntry();
        boolean isStillHere =
                change.getNewParentPath().isEmpty() || change.getNewParentPath().equals(directory);
        if (!change.hasNewEntry() || !isStillHere) return Optional.empty();
        set(bucket);
        List<EventRule> before = rules(change.getOldEntry());
        if (before.containsAll(rules(bucket))) return Optional.empty();
        return Optional.of(JsonObject.of(json -> json.put("Service", "Amazon S3")
                .put("Event", "s3:TestEvent")
                .put("Time", XmlResponses.time(Instant.EPOCH.plusNanos(event.getTsNs())))
                .put("Bucket", bucket.getName())));
    }

    /** Returns the message for an event, or empty if no rule matches it. */
    Optional<String> message(ObjectEvent event) {
        Watched bucket = watched.get(event.bucket());
        if (bucket == null) return Optional.empty();
        return bucket.rules.stream()
                .filter(rule -> rule.wants(event.type(), event.key()))
                .findFirst()
                .map(rule -> event.message(bucket.settings, rule.id()));
    }
}
