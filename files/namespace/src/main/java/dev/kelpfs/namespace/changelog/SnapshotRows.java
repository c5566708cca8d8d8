package dev.kelpfs.namespace.changelog;

import com.google.protobuf.ByteString;
import dev.kelpfs.core.Hashes;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.namespace.store.EntryReader;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.EventNotification;
import dev.kelpfs.wire.filer.FuseAttributes;
import dev.kelpfs.wire.filer.SubscribeMetadataResponse;
import dev.kelpfs.wire.kelp.DirectorySnapshot;
import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The rows in which one snapshot preserves what has changed since it was created. They are written in the transaction
 * of the first change, and are stored as entries that the namespace never shows. Immutable.
 *
 * <pre>
 * /.kelp-snapshots/ID/HASH         a directory with changes; the content is its path
 * /.kelp-snapshots/ID/HASH/NAME    the content is the serialized Entry, or empty if there was none
 * /.kelp-snapshots/ID/links/HASH   the content is the shared state of a hard link
 * </pre>
 *
 * <p>Instead of its content, a row may have the name of one of the {@link SharedRows}.
 *
 * <p>Source: docs/design/undelete.md, Snapshots.
 */
public record SnapshotRows(long id) {
    /** The reserved directory of all rows. It has no entry itself, so no listing leads to it. */
    public static final EntryPath ROOT = EntryPath.parse("/.kelp-snapshots");

    private static final String LINKS = "links";

    /** The extended attribute of a row that names the shared row with its content. */
    private static final String SHARED = "shared";

    /** A larger entry is stored once for all snapshots that need it. */
    private static final int MAX_COPIED_BYTES = 1024;

    private static final int HASH_BYTES = 20;

    /** Returns the directory that lists the snapshot's directories of rows. */
    public EntryPath index() {
        return ROOT.child(Long.toString(id));
    }

    /** Returns the directory of the rows for hard links, which the index does not list. */
    public EntryPath links() {
        return index().child(LINKS);
    }

    /** Returns the directory of the rows for a directory's entries. */
    public EntryPath of(EntryPath directory) {
        return index().child(hash(ByteString.copyFromUtf8(directory.toString())));
    }

    /** Returns the row of a hard link's shared state. */
    public EntryPath link(ByteString linkId) {
        return links().child(hash(linkId));
    }

    /** Returns the entry that a row preserves, or empty if the path did not exist. */
    public static Optional<Entry> entry(Entry row, EntryReader store) throws IOException {
        ByteString content = row.getContent();
        if (row.containsExtended(SHARED)) {
            EntryPath shared =
                    SharedRows.ENTRIES.child(row.getExtendedOrThrow(SHARED).toStringUtf8());
            content = store.find(shared)
                    .orElseThrow(() -> new IOException("the snapshot was deleted while it was read"))
                    .getContent();
        }
        return content.isEmpty() ? Optional.empty() : Optional.of(Entry.parseFrom(content));
    }

    /** Stores the entry that a path has in this snapshot, or that it has none. Does not pin its chunks. */
    public void put(StoreTransaction transaction, EntryPath path, Optional<Entry> entry) throws IOException {
        EntryPath row = rowOf(path);
        transaction.putRow(
                row,
                row(row, entry.map(Entry::toByteString).orElse(ByteString.EMPTY))
                        .build());
        addToIndex(transaction, path.parent());
    }

    private EntryPath rowOf(EntryPath path) {
        return of(path.parent()).child(path.name());
    }

    private void addToIndex(StoreTransaction transaction, EntryPath directory) throws IOException {
        EntryPath row = of(directory);
        if (transaction.entries().find(row).isEmpty())
            transaction.putRow(
                    row, row(row, ByteString.copyFromUtf8(directory.toString())).build());
    }

    /** Adds the rows for everything that a transaction is the first to change. */
    static void preserve(StoreTransaction transaction, RetentionPolicy policy) throws IOException {
        if (policy.snapshots().isEmpty()) return;
        for (SubscribeMetadataResponse.Builder event : transaction.events) {
            EventNotification change = event.getEventNotification();
            if (change.hasOldEntry()) {
                EntryPath path = EntryPath.parseStored(event.getDirectory())
                        .child(change.getOldEntry().getName());
                preserve(transaction, policy, path, () -> Optional.of(change.getOldEntry()));
                preserveLink(transaction, policy, change.getOldEntry());
            }
            if (change.hasNewEntry()) {
                EntryPath path = EntryPath.parseStored(change.getNewParentPath())
                        .child(change.getNewEntry().getName());
                // A parent directory that replaces a file is announced as new.
                preserve(
                        transaction,
                        policy,
                        path,
                        () -> change.hasOldEntry()
                                ? Optional.empty()
                                : transaction.stored().find(path));
                preserveLink(transaction, policy, change.getNewEntry());
            }
        }
    }

    private interface OldEntry {
        Optional<Entry> read() throws IOException;
    }

    private static void preserve(StoreTransaction transaction, RetentionPolicy policy, EntryPath path, OldEntry old)
            throws IOException {
        Map<Long, EntryPath> missing = new TreeMap<>();
        for (EntryPath root = path; !root.isRoot(); root = root.parent()) {
            for (DirectorySnapshot snapshot : policy.snapshotsOf(root).reversed()) {
                SnapshotRows rows = new SnapshotRows(snapshot.getId());
                EntryPath row = rows.rowOf(path);
                // If a snapshot has the row, so have all older ones.
                if (transaction.entries().find(row).isPresent()) break;
                missing.put(rows.id, row);
                rows.addToIndex(transaction, path.parent());
            }
        }
        if (!missing.isEmpty()) putAll(transaction, missing, old.read());
    }

    /** The other paths of a hard-linked file are unknown, so every snapshot preserves it. */
    private static void preserveLink(StoreTransaction transaction, RetentionPolicy policy, Entry entry)
            throws IOException {
        if (entry.getHardLinkId().isEmpty()) return;
        Optional<ByteString> shared = transaction.stored().value(entry.getHardLinkId());
        Optional<Entry> old = shared.isEmpty() ? Optional.empty() : Optional.of(Entry.parseFrom(shared.get()));
        Map<Long, EntryPath> missing = new TreeMap<>();
        for (DirectorySnapshot snapshot : policy.state().getSnapshotsList()) {
            EntryPath row = new SnapshotRows(snapshot.getId()).link(entry.getHardLinkId());
            if (transaction.entries().find(row).isEmpty()) missing.put(snapshot.getId(), row);
        }
        putAll(transaction, missing, old);
    }

    /** Preserves one entry in the given row of each snapshot. */
    private static void putAll(StoreTransaction transaction, Map<Long, EntryPath> rows, Optional<Entry> entry) {
        ByteString content = entry.map(Entry::toByteString).orElse(ByteString.EMPTY);
        Map<String, ByteString> reference = Map.of();
        if (rows.size() > 1 && content.size() > MAX_COPIED_BYTES) {
            reference = Map.of(
                    SHARED, ByteString.copyFromUtf8(transaction.shared().share(List.copyOf(rows.keySet()), content)));
            content = ByteString.EMPTY;
        }
        for (EntryPath row : rows.values())
            transaction.putRow(row, row(row, content).putAllExtended(reference).build());
        if (entry.isPresent())
            transaction.shared().pin(rows.keySet(), entry.get().getChunksList());
    }

    static Entry.Builder row(EntryPath path, ByteString content) {
        return Entry.newBuilder()
                .setName(path.name())
                .setAttributes(FuseAttributes.newBuilder().setFileSize(content.size()))
                .setContent(content);
    }

    static String hash(ByteString bytes) {
        return HexFormat.of().formatHex(Hashes.sha256().digest(bytes.toByteArray()), 0, HASH_BYTES);
    }
}
