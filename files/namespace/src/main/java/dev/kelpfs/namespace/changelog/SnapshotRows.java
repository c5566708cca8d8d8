package dev.kelpfs.namespace.changelog;

import com.google.protobuf.ByteString;
import dev.kelpfs.core.Hashes;
import dev.kelpfs.entry.ChunkIds;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.EventNotification;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.filer.FuseAttributes;
import dev.kelpfs.wire.filer.SubscribeMetadataResponse;
import dev.kelpfs.wire.kelp.DataDeletion;
import dev.kelpfs.wire.kelp.DirectorySnapshot;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/**
 * The rows in which one snapshot preserves what has changed since it was created. They are written in the transaction
 * of the first change, and are stored as entries that the namespace never shows. Immutable.
 *
 * <pre>
 * /.kelp-snapshots/ID/HASH         a directory with changes; the content is its path
 * /.kelp-snapshots/ID/HASH/NAME    the content is the serialized Entry, or empty if there was none
 * /.kelp-snapshots/ID/links/HASH   the content is the shared state of a hard link
 * /.kelp-snapshots/ID/pins/FID     a chunk that a preserved entry references
 * </pre>
 *
 * <p>Source: docs/design/undelete.md, Snapshots.
 */
public record SnapshotRows(long id) {
    /** The reserved directory of all rows. It has no entry itself, so no listing leads to it. */
    public static final EntryPath ROOT = EntryPath.parse("/.kelp-snapshots");

    private static final String LINKS = "links";
    private static final String PINS = "pins";
    private static final int HASH_BYTES = 20;

    /** Returns the directory that lists the snapshot's directories of rows. */
    public EntryPath index() {
        return ROOT.child(Long.toString(id));
    }

    /** Returns the directories of rows that the index does not list. */
    public List<EntryPath> unlisted() {
        return List.of(index().child(LINKS), index().child(PINS));
    }

    /** Returns the directory of the rows for a directory's entries. */
    public EntryPath of(EntryPath directory) {
        return index().child(hash(ByteString.copyFromUtf8(directory.toString())));
    }

    /** Returns the row of a hard link's shared state. */
    public EntryPath link(ByteString linkId) {
        return index().child(LINKS).child(hash(linkId));
    }

    /** Returns the entry that a row preserves, or empty if the path did not exist. */
    public static Optional<Entry> entry(Entry row) throws IOException {
        return row.getContent().isEmpty() ? Optional.empty() : Optional.of(Entry.parseFrom(row.getContent()));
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
        for (EntryPath root = path; !root.isRoot(); root = root.parent()) {
            for (DirectorySnapshot snapshot : policy.snapshotsOf(root).reversed()) {
                SnapshotRows rows = new SnapshotRows(snapshot.getId());
                EntryPath directory = rows.of(path.parent());
                // If a snapshot has the row, so have all older ones.
                if (!rows.addOnce(transaction, directory.child(path.name()), old)) break;
                if (transaction.entries().find(directory).isEmpty())
                    put(
                            transaction,
                            directory,
                            ByteString.copyFromUtf8(path.parent().toString()));
            }
        }
    }

    /** The other paths of a hard-linked file are unknown, so every snapshot preserves it. */
    private static void preserveLink(StoreTransaction transaction, RetentionPolicy policy, Entry entry)
            throws IOException {
        if (entry.getHardLinkId().isEmpty()) return;
        Optional<ByteString> shared = transaction.stored().value(entry.getHardLinkId());
        Optional<Entry> old = shared.isEmpty() ? Optional.empty() : Optional.of(Entry.parseFrom(shared.get()));
        for (DirectorySnapshot snapshot : policy.state().getSnapshotsList()) {
            SnapshotRows rows = new SnapshotRows(snapshot.getId());
            rows.addOnce(transaction, rows.link(entry.getHardLinkId()), () -> old);
        }
    }

    private boolean addOnce(StoreTransaction transaction, EntryPath row, OldEntry old) throws IOException {
        if (transaction.entries().find(row).isPresent()) return false;
        Optional<Entry> entry = old.read();
        put(transaction, row, entry.map(Entry::toByteString).orElse(ByteString.EMPTY));
        if (entry.isPresent()) pin(transaction, entry.get().getChunksList());
        return true;
    }

    /** Returns the snapshots that reference any of the data in a deletion. */
    static List<Long> pins(StoreTransaction transaction, RetentionPolicy policy, DataDeletion deletion)
            throws IOException {
        List<Long> pins = new ArrayList<>();
        for (DirectorySnapshot snapshot : policy.state().getSnapshotsList()) {
            SnapshotRows rows = new SnapshotRows(snapshot.getId());
            if (!rows.pinsAny(transaction, deletion.getChunksList())) continue;
            pins.add(snapshot.getId());
            // The data may have moved into or out of a manifest, and live on under another id.
            rows.pin(transaction, deletion.getKeptList());
        }
        return pins;
    }

    private boolean pinsAny(StoreTransaction transaction, List<FileChunk> chunks) throws IOException {
        for (EntryPath row : pinRows(chunks)) {
            if (transaction.entries().find(row).isPresent()) return true;
        }
        return false;
    }

    /** Makes the snapshot keep chunks once their entry drops them. */
    public void pin(StoreTransaction transaction, List<FileChunk> chunks) {
        pinRows(chunks).forEach(row -> put(transaction, row, ByteString.EMPTY));
    }

    private List<EntryPath> pinRows(List<FileChunk> chunks) {
        EntryPath directory = index().child(PINS);
        return chunks.stream()
                .flatMap(chunk -> ChunkIds.of(chunk).stream())
                .map(chunk -> directory.child(chunk.toString()))
                .toList();
    }

    private static void put(StoreTransaction transaction, EntryPath row, ByteString content) {
        transaction.putRow(
                row,
                Entry.newBuilder()
                        .setName(row.name())
                        .setAttributes(FuseAttributes.newBuilder().setFileSize(content.size()))
                        .setContent(content)
                        .build());
    }

    static String hash(ByteString bytes) {
        return HexFormat.of().formatHex(Hashes.sha256().digest(bytes.toByteArray()), 0, HASH_BYTES);
    }
}
