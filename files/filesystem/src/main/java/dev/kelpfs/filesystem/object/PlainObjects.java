package dev.kelpfs.filesystem.object;

import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.filesystem.EntryLookup;
import dev.kelpfs.fs.Changes;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.util.Optional;

/**
 * Objects stored directly at their own path: all objects in unversioned buckets, and the null versions in versioned
 * ones. Source: docs/protocol/s3.md, Objects on the filer.
 */
public final class PlainObjects {
    private static final int FILE_MODE = 0660;

    private PlainObjects() {}

    static Optional<StoredObject> find(EntryLookup entries, KeyLocation location) throws IOException {
        return entries.find(location.object())
                .flatMap(entry -> at(entry, location.isMarker()))
                .map(entry -> new StoredObject(location.key(), entry));
    }

    /**
     * Extracts the object stored in an entry, if any.
     *
     * @param marker whether to look for the key with a trailing slash
     */
    public static Optional<Entry> at(Entry entry, boolean marker) {
        if (!EntryMode.isDirectory(entry)) return marker ? Optional.empty() : Optional.of(entry);
        FolderEntry folder = FolderEntry.of(entry);
        return marker ? folder.marker() : folder.object();
    }

    /** Creates or replaces an object. */
    static void put(Changes changes, KeyLocation location, Entry object) throws IOException {
        Optional<Entry> current = changes.find(location.object());
        boolean isDirectory = current.isPresent() && EntryMode.isDirectory(current.get());
        if (!location.isMarker()) {

            changes.put(
                    location.object(),
                    isDirectory
                            ? FolderEntry.of(current.get())
                                    .withObject(Optional.of(object))
                                    .toEntry()
                            : object);
            return;
        }
        if (isDirectory) {
            changes.put(
                    location.object(),
                    FolderEntry.of(current.get())
                            .withMarker(Optional.of(object))
                            .toEntry());
            return;
        }
        Entry directory = Entry.newBuilder()
                .setName(location.object().name())
                .setIsDirectory(true)
                .setAttributes(object.getAttributes().toBuilder()
                        .setFileMode(EntryMode.DIRECTORY | FILE_MODE | EntryMode.SEARCHABLE))
                .build();
        // A directory cannot replace a file, so delete the file first; the new entry keeps its content.
        if (current.isPresent()) changes.deleteKeepingData(location.object());
        changes.put(location.object(), new FolderEntry(directory, current, Optional.of(object)).toEntry());
    }

    /** Returns an object as a regular file with the default permissions. */
    public static Entry asFile(Entry object) {
        return object.toBuilder()
                .setIsDirectory(false)
                .setAttributes(object.getAttributes().toBuilder().setFileMode(FILE_MODE))
                .build();
    }

    /** Deletes an object if it exists, but not the objects under it. */
    public static void delete(Changes changes, KeyLocation location) throws IOException {
        Optional<Entry> current = changes.find(location.object());
        if (current.isEmpty() || at(current.get(), location.isMarker()).isEmpty()) return;
        if (!EntryMode.isDirectory(current.get())) {
            changes.delete(location.object());
            return;
        }
        FolderEntry folder = FolderEntry.of(current.get());
        FolderEntry rest =
                location.isMarker() ? folder.withMarker(Optional.empty()) : folder.withObject(Optional.empty());
        if (rest.isDisposable() && changes.isEmpty(location.object())) changes.delete(location.object());
        else changes.put(location.object(), rest.toEntry());
    }
}
