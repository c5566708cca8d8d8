package dev.kelpfs.s3.event;

import static java.util.Objects.requireNonNull;

import com.google.protobuf.ByteString;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.WriteAttributes;
import dev.kelpfs.filesystem.object.KeyLocation;
import dev.kelpfs.filesystem.object.PlainObjects;
import dev.kelpfs.filesystem.object.StoredObject;
import dev.kelpfs.filesystem.object.VersionFolder;
import dev.kelpfs.filesystem.object.VersionId;
import dev.kelpfs.s3.acl.AccessControlList;
import dev.kelpfs.s3.object.ObjectTags;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.EventNotification;
import dev.kelpfs.wire.filer.SubscribeMetadataResponse;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Translates file changes into object events. Ignores the gateways' internal bookkeeping, such as marking a version as
 * no longer the latest, or removing a null version that a delete marker replaced. Not thread-safe; changes must be
 * passed in order.
 */
public final class ObjectChanges {
    private final String buckets;
    /** The object and request ID from the most recent origin stamp, used to attribute the delete that follows. */
    private String lastStamped = "";
    /**
     * The object and request ID of the most recent null delete marker, used to suppress the event for the null version
     * that it replaces.
     */
    private String lastMarked = "";

    /**
     * Creates a translator.
     *
     * @param buckets the directory that contains the buckets
     */
    public ObjectChanges(EntryPath buckets) {
        this.buckets = buckets + "/";
    }

    /** Returns the events for one entry in the filer's change log. Most entries yield at most one event. */
    public List<ObjectEvent> of(SubscribeMetadataResponse change) {
        EventNotification event = change.getEventNotification();
        String target = event.getNewParentPath().isEmpty() ? change.getDirectory() : event.getNewParentPath();
        EntryState before =
                event.hasOldEntry() ? entryState(change.getDirectory(), event.getOldEntry()) : EntryState.NONE;
        EntryState after = event.hasNewEntry() ? entryState(target, event.getNewEntry()) : EntryState.NONE;
        if (!before.bucket.equals(after.bucket) && !before.objects.isEmpty() && !after.objects.isEmpty()) {
            // Moved from one bucket to another.
            List<ObjectEvent> both = new ArrayList<>(
                    compare(before, new EntryState(before.bucket, Map.of(), after.origin), change.getTsNs()));
            both.addAll(compare(new EntryState(after.bucket, Map.of(), before.origin), after, change.getTsNs()));
            return both;
        }
        return compare(before, after, change.getTsNs());
    }

    /** The state before or after a change: the entry's objects by key, and its recorded origin. */
    private record EntryState(String bucket, Map<String, StoredObject> objects, Optional<EventOrigin> origin) {
        static final EntryState NONE = new EntryState("", Map.of(), Optional.empty());
    }

    private EntryState entryState(String directory, Entry entry) {
        String path = directory + "/" + entry.getName();
        int slash = path.startsWith(buckets) ? path.indexOf('/', buckets.length()) : -1;
        if (slash < 0) return EntryState.NONE;
        String key = path.substring(slash + 1);
        Map<String, StoredObject> objects = new LinkedHashMap<>();
        int versions = key.lastIndexOf(VersionFolder.SUFFIX + "/");
        if (versions >= 0 && key.startsWith(VersionFolder.fileName(""), key.lastIndexOf('/') + 1)) {
            String objectKey = key.substring(0, versions);
            objects.put(objectKey, new StoredObject(objectKey, entry));
        } else if (!KeyLocation.isReserved(key)) {
            PlainObjects.at(entry, false).ifPresent(found -> objects.put(key, new StoredObject(key, found)));
            if (EntryMode.isDirectory(entry)) {
                PlainObjects.at(entry, true)
                        .ifPresent(found -> objects.put(key + "/", new StoredObject(key + "/", found)));
            }
        }
        return new EntryState(path.substring(buckets.length(), slash), objects, EventOrigin.of(entry));
    }

    private List<ObjectEvent> compare(EntryState before, EntryState after, long nanos) {
        Set<String> keys = new LinkedHashSet<>(before.objects.keySet());
        keys.addAll(after.objects.keySet());
        String bucket = after.bucket.isEmpty() ? before.bucket : after.bucket;
        Optional<EventOrigin> origin = after.origin.filter(found -> !before.origin.equals(after.origin));
        List<ObjectEvent> events = new ArrayList<>();
        for (String key : keys) {
            StoredObject old = before.objects.get(key);
            StoredObject now = after.objects.get(key);
            StoredObject latest = requireNonNull(now == null ? old : now);
            Optional<EventOrigin> cause = now == null && origin.isEmpty()
                    ? before.origin.filter(found -> lastStamped.equals(id(bucket, key, Optional.of(found))))
                    : origin;
            String id = id(bucket, key, cause);
            Optional<EventType> type;
            if (isDraftOnly(old, now)) {
                type = Optional.empty();
            } else if (old != null && now != null && WriteAttributes.isDraft(old.entry()) && !isRewritten(old, now)) {
                // Another client's write or deletion has finished the draft.
                type = Optional.of(EventType.PUT);
            } else if (now == null) {
                boolean isReplaced = id.equals(lastMarked) && isNullVersion(latest);
                type = isReplaced ? Optional.empty() : removal(cause);
            } else if (old == null || isWritten(old, now, origin)) {
                type = Optional.of(creation(now, origin));
                lastMarked = now.isDeleteMarker() && isNullVersion(now) ? id : "";
            } else {
                type = attributes(old.entry(), now.entry(), origin);
                lastStamped = id;
            }
            type.ifPresent(found -> events.add(new ObjectEvent(found, bucket, latest, nanos, cause)));
        }
        return events;
    }

    /** Returns whether a change only concerns a file that is still being written, which is reported once it is closed. */
    private static boolean isDraftOnly(@Nullable StoredObject old, @Nullable StoredObject now) {
        if (now != null) return WriteAttributes.isDraft(now.entry());
        return old != null
                && WriteAttributes.isDraft(old.entry())
                && !old.versionId().isEmpty();
    }

    /** Returns whether the filer has recorded another write, or an S3 request has replaced what it recorded. */
    private static boolean isRewritten(StoredObject old, StoredObject now) {
        return !Objects.equals(
                old.entry().getExtendedMap().get(WriteAttributes.ID),
                now.entry().getExtendedMap().get(WriteAttributes.ID));
    }

    private static boolean isNullVersion(StoredObject object) {
        return object.versionId().isEmpty() || object.versionId().equals(VersionId.NULL);
    }

    private static String id(String bucket, String key, Optional<EventOrigin> origin) {
        return bucket + "/" + key + " " + origin.map(EventOrigin::request).orElse("");
    }

    /** Returns the event type for a removal, or empty if the request replaced the object with something else. */
    private static Optional<EventType> removal(Optional<EventOrigin> cause) {
        if (cause.isEmpty()) return Optional.of(EventType.DELETION);
        return switch (cause.get().type()) {
            case EXPIRY -> Optional.of(EventType.EXPIRY);
            // A rename is reported as COPY, so here it denotes the removal of the old key.
            case DELETION, COPY -> Optional.of(EventType.DELETION);
            default -> Optional.empty();
        };
    }

    private static EventType creation(StoredObject object, Optional<EventOrigin> origin) {
        Optional<EventType> type = origin.map(EventOrigin::type);
        if (object.isDeleteMarker())
            return type.equals(Optional.of(EventType.EXPIRY)) ? EventType.EXPIRY_MARKER : EventType.DELETE_MARKER;
        return type.filter(EventType::isCreation).orElse(EventType.PUT);
    }

    /**
     * Returns whether the object was overwritten, even with identical content. Neither chunks nor timestamps alone are
     * reliable: the filer may reorganize unchanged content, and some clients record times in whole seconds.
     */
    private static boolean isWritten(StoredObject old, StoredObject now, Optional<EventOrigin> origin) {
        if (isRewritten(old, now)) return true;
        if (old.modified().equals(now.modified()) && old.bytes() == now.bytes()) return false;
        return origin.filter(found -> found.type().isCreation()).isPresent()
                || !old.entry().getChunksList().equals(now.entry().getChunksList())
                || !old.entry().getContent().equals(now.entry().getContent());
    }

    private static Optional<EventType> attributes(Entry old, Entry now, Optional<EventOrigin> origin) {
        Optional<EventType> requested = origin.map(EventOrigin::type).filter(EventType::isMetadataOnly);
        if (requested.isPresent()) return requested;
        Map<String, String> tags = ObjectTags.of(now.getExtendedMap());
        if (!tags.equals(ObjectTags.of(old.getExtendedMap())))
            return Optional.of(tags.isEmpty() ? EventType.NO_TAGS : EventType.NEW_TAGS);
        ByteString list = now.getExtendedOrDefault(AccessControlList.ATTRIBUTE, ByteString.EMPTY);
        boolean isSame = list.equals(old.getExtendedOrDefault(AccessControlList.ATTRIBUTE, ByteString.EMPTY));
        return isSame ? Optional.empty() : Optional.of(EventType.ACL);
    }
}
