package dev.kelpfs.sync.notify;

import dev.kelpfs.core.json.JsonObject;
import dev.kelpfs.entry.EntryName;
import dev.kelpfs.sync.follow.Change;
import dev.kelpfs.sync.follow.Change.Located;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.EventNotification;
import dev.kelpfs.wire.filer.FileChunk;
import java.util.Locale;

/**
 * A change as delivered to receivers.
 *
 * @param key the path before the change, or the new path for a create
 * @param message the event, as delivered by {@code SubscribeMetadata}
 */
public record Notification(String key, Type type, EventNotification message) {
    /** The event type. */
    public enum Type {
        CREATE,
        UPDATE,
        DELETE,
        RENAME;

        String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    static Notification of(Change change) {
        Located known = change.before().or(change::after).orElseThrow();
        EventNotification.Builder message = EventNotification.newBuilder()
                .setDeleteChunks(change.deletesData())
                .setIsFromOtherCluster(change.isFromOtherCluster())
                .addAllSignatures(change.signatures());
        change.before().ifPresent(entry -> message.setOldEntry(entry.entry()));
        change.after()
                .ifPresent(entry -> message.setNewEntry(entry.entry())
                        .setNewParentPath(EntryName.of(entry.path()).directory()));
        return new Notification(known.path(), type(change), message.build());
    }

    private static Type type(Change change) {
        if (change.before().isEmpty()) return Type.CREATE;
        if (change.after().isEmpty()) return Type.DELETE;
        return change.isRename() ? Type.RENAME : Type.UPDATE;
    }

    /** Returns the path after the change, or the deleted path for a delete. */
    String pathAfter() {
        String parent = message.getNewParentPath();
        return message.hasNewEntry()
                ? new EntryName(parent, message.getNewEntry().getName()).path()
                : key;
    }

    /** Returns a copy without inline file contents and encryption keys, which must not be logged. */
    Notification forLog() {
        EventNotification.Builder clean = message.toBuilder();
        if (clean.hasOldEntry()) clean.setOldEntry(withoutSecrets(clean.getOldEntry()));
        if (clean.hasNewEntry()) clean.setNewEntry(withoutSecrets(clean.getNewEntry()));
        return new Notification(key, type, clean.build());
    }

    private static Entry withoutSecrets(Entry entry) {
        Entry.Builder clean = entry.toBuilder().clearContent();
        clean.getChunksBuilderList().forEach(FileChunk.Builder::clearCipherKey);
        return clean.build();
    }

    /**
     * Returns one line of JSON with {@code key}, {@code event_type} and {@code message}; the message uses proto field
     * names.
     */
    String json() {
        return JsonObject.of(
                json -> json.put("key", key).put("event_type", type.text()).raw("message", MessageJson.of(message)));
    }
}
