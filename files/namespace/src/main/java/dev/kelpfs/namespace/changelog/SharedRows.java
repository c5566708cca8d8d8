package dev.kelpfs.namespace.changelog;

import com.google.protobuf.ByteString;
import dev.kelpfs.entry.ChunkIds;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.wire.filer.Entry;
import dev.kelpfs.wire.filer.FileChunk;
import dev.kelpfs.wire.kelp.DataDeletion;
import dev.kelpfs.wire.kelp.SnapshotIds;
import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The rows that several snapshots share, as one transaction changes them. Each row lists its snapshots, and is garbage
 * once none of them exists. The size of a change therefore does not grow with chunks times snapshots. Not thread-safe.
 *
 * <pre>
 * /.kelp-snapshots/pins/FID       a chunk that an entry owns and snapshots reference
 * /.kelp-snapshots/entries/HASH   the content is a large serialized Entry
 * </pre>
 *
 * <p>Source: docs/design/undelete.md, Snapshots.
 */
public final class SharedRows {
    private static final EntryPath PINS = SnapshotRows.ROOT.child("pins");
    static final EntryPath ENTRIES = SnapshotRows.ROOT.child("entries");

    /** The directories of the rows. */
    public static final List<EntryPath> DIRECTORIES = List.of(PINS, ENTRIES);

    /** The extended attribute of a row that holds its {@link SnapshotIds}. */
    private static final String SNAPSHOTS = "snapshots";

    private final StoreTransaction transaction;
    private final Map<EntryPath, Set<Long>> added = new LinkedHashMap<>();
    private final Map<EntryPath, List<Long>> stored = new HashMap<>();

    SharedRows(StoreTransaction transaction) {
        this.transaction = transaction;
    }

    /** Returns whether no snapshot needs a row, including those that are newer than the policy. */
    public static boolean isGarbage(Entry row, RetentionPolicy policy) throws IOException {
        return snapshots(row).stream().allMatch(policy::isDeleted);
    }

    /** Makes snapshots keep chunks once their entry drops them. */
    public void pin(Collection<Long> snapshots, List<FileChunk> chunks) {
        if (snapshots.isEmpty()) return;
        for (EntryPath row : pinRows(chunks))
            added.computeIfAbsent(row, _ -> new TreeSet<>()).addAll(snapshots);
    }

    /** Returns the snapshots that reference any data of a deletion. Its held record must list them. */
    Set<Long> pinsOf(DataDeletion deletion, RetentionPolicy policy) throws IOException {

        Set<Long> pins = new TreeSet<>();
        for (EntryPath row : pinRows(deletion.getChunksList())) {
            pins.addAll(stored(row));
            pins.addAll(added.getOrDefault(row, Set.of()));
        }
        pins.removeIf(policy::isDeleted);
        // The data may have moved into or out of a manifest, and live on under another id.
        pin(pins, deletion.getKeptList());
        return pins;
    }

    /** Stores an entry for some snapshots, and returns the name of its row, which never changes. */
    String share(List<Long> snapshots, ByteString entry) {
        ByteString ids = encode(snapshots);
        EntryPath row = ENTRIES.child(SnapshotRows.hash(ids.concat(entry)));
        transaction.putRow(
                row, SnapshotRows.row(row, entry).putExtended(SNAPSHOTS, ids).build());
        return row.name();
    }

    /**
     * Adds the new pins to the transaction, after its deletions have been decided.
     *
     * @return whether it has written any
     */
    boolean flush(RetentionPolicy policy) throws IOException {
        if (added.isEmpty()) return false;
        // A chunk that has just passed to a held record needs no row.
        for (DataDeletion deletion : transaction.unneeded) {
            if (deletion.getSnapshotsCount() > 0 && deletion.getKeptCount() == 0)
                pinRows(deletion.getChunksList()).forEach(added::remove);
        }
        for (Map.Entry<EntryPath, Set<Long>> each : added.entrySet()) {
            Set<Long> pins = each.getValue();
            pins.addAll(stored(each.getKey()));
            pins.removeIf(policy::isDeleted);
            transaction.putRow(
                    each.getKey(),
                    SnapshotRows.row(each.getKey(), ByteString.EMPTY)
                            .putExtended(SNAPSHOTS, encode(pins))
                            .build());
        }
        return !added.isEmpty();
    }

    private List<Long> stored(EntryPath row) throws IOException {
        List<Long> known = stored.get(row);
        if (known != null) return known;
        Optional<Entry> found = transaction.stored().find(row);
        List<Long> pins = found.isEmpty() ? List.of() : snapshots(found.get());
        stored.put(row, pins);
        return pins;
    }

    private static List<Long> snapshots(Entry row) throws IOException {
        return SnapshotIds.parseFrom(row.getExtendedOrDefault(SNAPSHOTS, ByteString.EMPTY))
                .getIdsList();
    }

    private static ByteString encode(Collection<Long> snapshots) {
        return SnapshotIds.newBuilder().addAllIds(snapshots).build().toByteString();
    }

    private static List<EntryPath> pinRows(List<FileChunk> chunks) {
        return chunks.stream()
                .flatMap(chunk -> ChunkIds.of(chunk).stream())
                .map(chunk -> PINS.child(chunk.toString()))
                .toList();
    }
}
