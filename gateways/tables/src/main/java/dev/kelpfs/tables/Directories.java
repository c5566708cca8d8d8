package dev.kelpfs.tables;

import com.google.protobuf.ByteString;
import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.entry.NewEntries;
import dev.kelpfs.entry.TableAttributes;
import dev.kelpfs.filesystem.object.FolderEntry;
import dev.kelpfs.fs.Changes;
import dev.kelpfs.fs.FileApi;
import dev.kelpfs.tables.TableException.Reason;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Reads and edits the directories that make up the catalog. Thread-safe. */
record Directories(FileApi files, EntryPath buckets, InstantSource clock, RandomGenerator random) {
    private static final int MODE = EntryMode.DIRECTORY | 0777;
    private static final int TOKEN_BYTES = 16;

    EntryPath path(String bucket) {
        if (!NamespaceName.isValidName(bucket)) throw noBucket(bucket);
        return buckets.child(bucket);
    }

    EntryPath path(String bucket, String key) {
        return EntryPath.parse(path(bucket) + "/" + key);
    }

    EntryPath path(NamespaceName namespace) {
        if (!namespace.isValid()) throw namespace.notFound();
        return path(namespace.bucket()).child(namespace.toString());
    }

    EntryPath path(TableName table) {
        return path(table.namespace()).child(table.name());
    }

    static TableException noBucket(String bucket) {
        return Reason.NO_BUCKET.failure("Table bucket does not exist: " + bucket);
    }

    static CatalogEntry bucket(String name, Optional<Entry> found) {
        return new CatalogEntry(found.filter(TableAttributes::isTableBucket).orElseThrow(() -> noBucket(name)));
    }

    static CatalogEntry namespace(NamespaceName name, Optional<Entry> found) {
        return new CatalogEntry(found.filter(CatalogEntry::isDescribed).orElseThrow(name::notFound));
    }

    static Optional<TableEntry> table(TableName name, Optional<Entry> found) {
        return found.filter(CatalogEntry::isDescribed).map(entry -> new TableEntry(name, entry));
    }

    /** Returns 32 random hex digits. */
    String token() {
        byte[] bytes = new byte[TOKEN_BYTES];
        random.nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    /** Returns the fields that every new catalog entry has. */
    ObjectNode description(String owner) {
        return JsonNodeFactory.instance
                .objectNode()
                .put("createdAt", clock.instant().toString())
                .put("ownerAccountId", owner);
    }

    /** Sets attributes of a directory, and creates it if it is missing. */
    void set(Changes changes, EntryPath path, Map<String, String> attributes) throws IOException {
        Entry stored = changes.find(path)
                .orElseGet(() -> NewEntries.of(MODE, clock.instant())
                        .setName(path.name())
                        .build());
        if (!EntryMode.isDirectory(stored))
            throw Reason.ALREADY_EXISTS.failure("An object with this name already exists: " + path);
        // The directory may also be an S3 object, whose attributes are deleted with it.
        FolderEntry folder = FolderEntry.of(stored);
        Entry.Builder directory = folder.directory().toBuilder();
        attributes.forEach((name, value) -> directory.putExtended(name, ByteString.copyFromUtf8(value)));
        changes.put(path, new FolderEntry(directory.build(), folder.object(), folder.marker()).toEntry());
    }

    /** Removes attributes of a directory, and the directory too if nothing else is left of it. */
    void clear(Changes changes, EntryPath path, Collection<String> attributes) throws IOException {
        Optional<Entry> stored = changes.find(path).filter(EntryMode::isDirectory);
        if (stored.isEmpty()) return;
        FolderEntry folder = FolderEntry.of(stored.get());
        FolderEntry rest = new FolderEntry(
                without(folder.directory(), attributes),
                folder.object().map(object -> without(object, attributes)),
                folder.marker().map(marker -> without(marker, attributes)));
        changes.put(path, rest.toEntry());
        if (rest.isDisposable() && changes.isEmpty(path)) changes.delete(path);
    }

    private static Entry without(Entry entry, Collection<String> attributes) {
        Entry.Builder rest = entry.toBuilder();
        attributes.forEach(rest::removeExtended);
        return rest.build();
    }

    /** Returns up to {@code limit} children of a directory that pass the filter, in name order. */
    List<Entry> children(EntryPath directory, NameRange range, int limit, Predicate<Entry> filter) throws IOException {
        List<Entry> found = new ArrayList<>();
        files.list(directory, range, entry -> {
            if (filter.test(entry)) found.add(entry);
            return found.size() < limit;
        });
        return found;
    }
}
