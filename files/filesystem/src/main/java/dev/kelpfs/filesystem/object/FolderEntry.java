package dev.kelpfs.filesystem.object;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.kelpfs.entry.DeletedDirectory;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.ImpliedDirectory;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FuseAttributes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A filer directory that is also an object. S3 allows the objects {@code a}, {@code a/} and {@code a/b} to coexist. The
 * directory entry holds the content and attributes of {@code a} or {@code a/}; if both exist, the entry holds
 * {@code a}, and {@code a/} is serialized into an attribute. Immutable.
 *
 * <p>Source: docs/protocol/s3.md, Keys that end in a slash.
 *
 * @param directory the directory entry with its own attributes, without object data
 * @param object the object without a trailing slash
 * @param marker the object with a trailing slash
 */
public record FolderEntry(Entry directory, Optional<Entry> object, Optional<Entry> marker) {
    /** Maximum size of a folder marker object, such as {@code a/}, whose content is stored inline in its entry. */
    public static final int MAX_CONTENT_BYTES = 4 << 10;

    /**
     * The attribute that holds the serialized folder marker object. An empty value means that the directory entry
     * itself is the marker.
     */
    private static final String MARKER = "Kelp-Folder-Marker";

    /**
     * The attribute that lists, one per line, the attributes that belong to the directory rather than to its objects,
     * such as the metadata of a table.
     */
    private static final String OWN = "Kelp-Folder-Attributes";

    private static final Set<String> FOLDER_TYPES = Set.of("httpd/unix-directory", "application/x-directory");

    public static FolderEntry of(Entry stored) {
        boolean isObject = stored.getChunksCount() > 0 || stored.containsExtended(StoredObject.ETAG);
        if (!isObject && !stored.containsExtended(MARKER) && !isMarker(stored))
            return new FolderEntry(ImpliedDirectory.unmark(stored), Optional.empty(), Optional.empty());
        Entry.Builder objects = stored.toBuilder().removeExtended(OWN);
        Map<String, ByteString> own = new HashMap<>();
        for (String name : stored.getExtendedOrDefault(OWN, ByteString.EMPTY)
                .toStringUtf8()
                .split("\n")) {
            if (stored.containsExtended(name)) own.put(name, stored.getExtendedOrThrow(name));
            objects.removeExtended(name);
        }
        Entry entry = objects.build();
        Entry plain = Entry.newBuilder()
                .putAllExtended(own)
                .setName(entry.getName())
                .setIsDirectory(true)
                .setAttributes(FuseAttributes.newBuilder()
                        .setFileMode(entry.getAttributes().getFileMode())
                        .setUid(entry.getAttributes().getUid())
                        .setGid(entry.getAttributes().getGid())
                        .setMtime(entry.getAttributes().getMtime())
                        .setCrtime(entry.getAttributes().getCrtime())
                        .setInode(entry.getAttributes().getInode()))
                .build();
        ByteString marker = entry.getExtendedOrDefault(MARKER, null);
        Entry embedded = marker == null
                ? entry
                : entry.toBuilder().removeExtended(MARKER).build();
        if (marker != null && !marker.isEmpty()) return new FolderEntry(plain, Optional.of(embedded), parse(marker));
        if (marker != null || isMarker(entry)) return new FolderEntry(plain, Optional.empty(), Optional.of(embedded));
        return new FolderEntry(plain, Optional.of(embedded), Optional.empty());
    }

    /** Returns whether SeaweedFS created this directory as an object with a trailing slash, whose content is inline. */
    private static boolean isMarker(Entry entry) {
        return entry.getChunksCount() == 0
                && (!entry.getContent().isEmpty()
                        || FOLDER_TYPES.contains(entry.getAttributes().getMime()));
    }

    private static Optional<Entry> parse(ByteString marker) {
        try {
            return Optional.of(Entry.parseFrom(marker));
        } catch (InvalidProtocolBufferException e) {
            return Optional.empty();
        }
    }

    FolderEntry withObject(Optional<Entry> changed) {
        return new FolderEntry(directory, changed, marker);
    }

    FolderEntry withMarker(Optional<Entry> changed) {
        return new FolderEntry(directory, object, changed);
    }

    public boolean isPlain() {
        return object.isEmpty() && marker.isEmpty();
    }

    /** Returns whether nothing is lost if the directory is removed once it is empty. */
    public boolean isDisposable() {
        return isPlain() && DeletedDirectory.unmark(directory).getExtendedCount() == 0 && directory.getQuota() == 0;
    }

    /**
     * Returns the directory entry in its stored form.
     *
     * @throws ObjectException NOT_IMPLEMENTED if both objects exist and {@code a/} has data on volume
     *     servers, because the filer would not see chunks inside the attribute and would delete them as unreferenced
     */
    public Entry toEntry() {
        if (isPlain()) return directory;
        if (object.isPresent()
                && marker.filter(each -> each.getChunksCount() > 0).isPresent()) {
            throw ObjectError.NOT_IMPLEMENTED.failure("objects " + directory.getName() + " and " + directory.getName()
                    + "/ can coexist only if the latter is unencrypted and at most " + MAX_CONTENT_BYTES
                    + " bytes; nothing was changed");
        }
        Entry.Builder entry = object.or(() -> marker).orElseThrow().toBuilder()
                .setName(directory.getName())
                .setIsDirectory(true);
        int mode = entry.getAttributes().getFileMode() | EntryMode.DIRECTORY | EntryMode.SEARCHABLE;
        entry.setAttributes(entry.getAttributes().toBuilder().setFileMode(mode).setTtlSec(0));
        marker.ifPresent(
                each -> entry.putExtended(MARKER, object.isPresent() ? each.toByteString() : ByteString.EMPTY));
        List<String> own = directory.getExtendedMap().keySet().stream()
                .filter(name -> !entry.containsExtended(name))
                .sorted()
                .toList();
        own.forEach(name -> entry.putExtended(name, directory.getExtendedOrThrow(name)));
        if (!own.isEmpty()) entry.putExtended(OWN, ByteString.copyFromUtf8(String.join("\n", own)));
        return entry.build();
    }
}
