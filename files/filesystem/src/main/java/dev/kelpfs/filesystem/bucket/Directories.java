package dev.kelpfs.filesystem.bucket;

import com.google.protobuf.ByteString;
import dev.kelpfs.entry.DeletedDirectory;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.filesystem.object.FolderEntry;
import dev.kelpfs.filesystem.object.KeyLocation;
import dev.kelpfs.filesystem.object.StoredObject;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;

/** Writes and removes the directories of a versioned bucket, which may also hold versions and be objects themselves. */
record Directories(ObjectView view, StoredEntries stored) {
    /** Returns the object that is stored in a directory's entry, as a file. */
    static Optional<Entry> objectOf(Entry stored) {
        return EntryMode.isDirectory(stored)
                ? FolderEntry.of(stored).object().map(Directories::asFile)
                : Optional.empty();
    }

    /** Removes what an object's entry has gained by also being a directory. */
    static Entry asFile(Entry object) {
        Entry.Builder file = object.toBuilder().setIsDirectory(false);
        file.getAttributesBuilder()
                .setFileMode(file.getAttributes().getFileMode() & ~(EntryMode.DIRECTORY | EntryMode.SEARCHABLE));
        return file.build();
    }

    void put(EntryPath path, Entry directory) throws IOException {
        Optional<Entry> current = stored.find(path);
        if (current.isEmpty()) {
            stored.put(path, directory);
        } else if (!EntryMode.isDirectory(current.get())) {
            // The file is the null version of a deleted object, so the directory must keep it.
            StoredObject version = new StoredObject("", current.get());
            Entry object = current.get().toBuilder()
                    .putExtended(StoredObject.ETAG, ByteString.copyFromUtf8(version.etag()))
                    .build();
            stored.deleteKeepingData(path);
            stored.put(path, new FolderEntry(directory, Optional.of(object), Optional.empty()).toEntry());
        } else if (DeletedDirectory.isDeleted(current.get())
                || FolderEntry.of(directory).isPlain()) {
            FolderEntry old = FolderEntry.of(current.get());
            stored.put(path, new FolderEntry(directory, old.object(), old.marker()).toEntry());
        } else {
            stored.put(
                    path,
                    directory.toBuilder()
                            .addAllChunks(current.get().getChunksList())
                            .setContent(current.get().getContent())
                            .build());
        }
    }

    /** Removes a directory that shows no files, and deletes the object with its name and a slash. */
    void remove(EntryPath path, Instant now) throws IOException {
        KeyLocation marker = new KeyLocation(
                view.rules().bucket(), view.rules().location(path).key() + "/");
        if (view.latest(marker).isPresent())
            view.versions().delete(stored, view.rules().settings(), marker, "", now);
        Optional<FolderEntry> folder = stored.find(path).map(FolderEntry::of);
        if (folder.isEmpty()) return;
        FolderEntry old = folder.get();
        if (old.isPlain() && stored.isEmpty(path)) {
            stored.delete(path);
            return;
        }
        Entry hidden = DeletedDirectory.mark(
                old.directory().toBuilder().clearExtended().build());
        stored.put(path, new FolderEntry(hidden, old.object(), old.marker()).toEntry());
    }
}
