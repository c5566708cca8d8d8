package dev.kelpfs.s3.object;

import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.filesystem.EntryLookup;
import dev.kelpfs.filesystem.FileTree.Changes;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.util.Optional;

/**
 * Objects stored directly at their own path: all objects in unversioned buckets, and the null versions in versioned
 * ones. Source: docs/protocol/s3.md, Objects on the filer.
 */
final class PlainObjects {
    private static final int FILE_MODE = 0660;

    private PlainObjects() {}

    static Optional<StoredObject> find(EntryLookup entries, KeyPlace place) throws IOException {
        return entries.find(place.object()).flatMap(entry -> at(entry, place.isMarker()))
                .map(entry -> new StoredObject(place.key(), entry));
    }

    /**
     * Returns the object in an entry.
     *
     * @param marker whether its key ends with a slash
     */
    static Optional<Entry> at(Entry entry, boolean marker) {
        if (!EntryMode.isDirectory(entry)) return marker ? Optional.empty() : Optional.of(entry);
        FolderEntry folder = FolderEntry.of(entry);
        return marker ? folder.marker() : folder.object();
    }

    /** Creates or replaces an object. */
    static void put(Changes changes, KeyPlace place, Entry object) throws IOException {
        Optional<Entry> current = changes.find(place.object());
        boolean isDirectory = current.isPresent() && EntryMode.isDirectory(current.get());
        if (!place.isMarker()) {
            Entry file = asFile(object);
            changes.put(place.object(), isDirectory ? FolderEntry.of(current.get()).withObject(Optional.of(file)).toEntry() : file);
            return;
        }
        if (isDirectory) {
            changes.put(place.object(), FolderEntry.of(current.get()).withMarker(Optional.of(object)).toEntry());
            return;
        }
        Entry directory = Entry.newBuilder().setName(place.object().name()).setIsDirectory(true)
                .setAttributes(object.getAttributes().toBuilder().setFileMode(EntryMode.DIRECTORY | FILE_MODE | EntryMode.SEARCHABLE))
                .build();
        // A directory cannot replace a file, so delete the file first; the new entry keeps its content.
        if (current.isPresent()) changes.deleteKeepingData(place.object());
        changes.put(place.object(), new FolderEntry(directory, current, Optional.of(object)).toEntry());
    }

    static Entry asFile(Entry object) {
        return object.toBuilder().setIsDirectory(false).setAttributes(object.getAttributes().toBuilder().setFileMode(FILE_MODE)).build();
    }

    /** Deletes an object if it exists, but not the objects under it. */
    static void delete(Changes changes, KeyPlace place) throws IOException {
        Optional<Entry> current = changes.find(place.object());
        if (current.isEmpty() || at(current.get(), place.isMarker()).isEmpty()) return;
        if (!EntryMode.isDirectory(current.get())) {
            changes.delete(place.object());
            return;
        }
        FolderEntry folder = FolderEntry.of(current.get());
        FolderEntry rest = place.isMarker() ? folder.withMarker(Optional.empty()) : folder.withObject(Optional.empty());
        if (rest.isPlain() && changes.isEmpty(place.object())) changes.delete(place.object());
        else changes.put(place.object(), rest.toEntry());
    }
}
