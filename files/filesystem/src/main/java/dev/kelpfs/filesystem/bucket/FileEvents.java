package dev.kelpfs.filesystem.bucket;

import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.entry.DeletedDirectory;
import dev.kelpfs.entry.EntryName;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filesystem.encryption.ObjectKeys;
import dev.kelpfs.filesystem.object.StoredObject;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.EventNotification;
import dev.kelpfs.wire.filer.SubscribeMetadataResponse;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Translates the stored entries' events for one subscriber of the view. An event for a version becomes one for its file, with the file's state at the time of the translation. Not thread-safe.
 */
public final class FileEvents {
    private final BucketFiles files;
    /** The last state that was sent, because a new version follows the event for the one that it supersedes. */
    private Map.@Nullable Entry<EntryPath, Optional<Entry>> last;

    FileEvents(BucketFiles files) {
        this.files = files;
    }

    /** Returns the event to send in place of a stored one, if any. */
    public Optional<SubscribeMetadataResponse> translate(SubscribeMetadataResponse stored) throws IOException {
        SubscribeMetadataResponse event = withSseTypes(stored);
        EventNotification change = event.getEventNotification();
        Entry entry = change.hasOldEntry() ? change.getOldEntry() : change.getNewEntry();
        String buckets = files.parts().buckets().directory().toString();
        if (entry.getName().isEmpty() || !event.getDirectory().startsWith(buckets)) return Optional.of(event);
        EntryPath path = EntryPath.parseStored(new EntryName(event.getDirectory(), entry.getName()).path());
        // This filer has the event, and so the state that it led to.
        return files.parts().log().assumingCurrent(() -> translate(event, path, entry));
    }

    private Optional<SubscribeMetadataResponse> translate(SubscribeMetadataResponse event, EntryPath path, Entry entry)
            throws IOException {
        BucketRules rules = files.rules(path);
        EventNotification change = event.getEventNotification();
        boolean isMove = change.hasOldEntry()
                && change.hasNewEntry()
                && !(change.getNewParentPath().equals(event.getDirectory())
                        && change.getNewEntry().getName().equals(entry.getName()));
        if (!rules.isVersioned() || isMove) return rules.hides(path) ? Optional.empty() : Optional.of(event);
        EntryPath file = rules.objectOfVersion(path).orElse(path);
        if (rules.hides(file)) return Optional.empty();
        Optional<Entry> now = files.find(file);
        boolean existed = change.hasOldEntry()
                && !new StoredObject("", entry).isDeleteMarker()
                && !DeletedDirectory.isDeleted(entry);
        if (!existed && (now.isEmpty() || Map.entry(file, now).equals(last))) return Optional.empty();
        last = Map.entry(file, now);
        SubscribeMetadataResponse translated = of(file, existed ? Optional.of(entry) : Optional.empty(), now);
        return Optional.of(translated.toBuilder().setTsNs(event.getTsNs()).build());
    }

    /** Subscribers may read a file from the entry in its event. */
    private static SubscribeMetadataResponse withSseTypes(SubscribeMetadataResponse event) {
        Entry file = event.getEventNotification().getNewEntry();
        if (ObjectKeys.isPlain(file)) return event;
        SubscribeMetadataResponse.Builder typed = event.toBuilder();
        typed.getEventNotificationBuilder().setNewEntry(EntryContent.withSseTypes(file));
        return typed.build();
    }

    /** Builds the event for a change to one file, without a time. */
    static SubscribeMetadataResponse of(EntryPath path, Optional<Entry> before, Optional<Entry> after) {
        EventNotification.Builder change = EventNotification.newBuilder();
        before.ifPresent(entry -> change.setOldEntry(entry.toBuilder().setName(path.name())));
        after.ifPresent(entry ->
                change.setNewEntry(entry).setNewParentPath(path.parent().toString()));
        return SubscribeMetadataResponse.newBuilder()
                .setDirectory(path.parent().toString())
                .setEventNotification(change)
                .build();
    }
}
