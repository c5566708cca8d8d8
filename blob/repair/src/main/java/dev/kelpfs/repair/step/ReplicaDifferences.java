package dev.kelpfs.repair.step;

import dev.kelpfs.storage.files.Tombstones;
import dev.kelpfs.storage.index.IndexEntry;
import dev.kelpfs.storage.index.NeedleIndex;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The differences between two replicas of a volume, and how to resolve them. Immutable.
 *
 * <p>A file missing from a replica was either never stored there or was deleted. Deletions are recorded in the index
 * until the next vacuum, and afterwards in the replica's tombstones. If the tombstones are unknown because a SeaweedFS
 * server vacuumed the replica, missing files are counted but not restored.
 *
 * @param missing files to store in the second replica
 * @param deleted keys to delete from the second replica because they are deleted in the first replica
 * @param changed files whose lengths differ; the most recently stored version wins
 * @param removed files in the first replica that were deleted from the second replica before its last vacuum
 * @param unclear number of files missing from the second replica that may have been deleted and vacuumed there
 */
record ReplicaDifferences(List<Row> missing, List<Row> deleted, List<Row> changed, List<Row> removed, long unclear) {
    /** Maximum number of entries per list. Any others are found by the next comparison. */
    private static final int MAX_ROWS = 100_000;

    ReplicaDifferences {
        missing = List.copyOf(missing);
        deleted = List.copyOf(deleted);
        changed = List.copyOf(changed);
        removed = List.copyOf(removed);
    }

    /** A key with its index entry in each replica; see {@link IndexEntry}. */
    record Row(long keyBits, long first, long second) {}

    /**
     * Compares two indexes.
     *
     * @param tombstones the second replica's tombstones; empty if unknown
     */
    static ReplicaDifferences between(NeedleIndex first, NeedleIndex second, Optional<Tombstones> tombstones) {
        List<Row> missing = new ArrayList<>();
        List<Row> deleted = new ArrayList<>();
        List<Row> changed = new ArrayList<>();
        List<Row> removed = new ArrayList<>();
        long[] unclear = {0};
        first.forEach((keyBits, entry) -> {
            long other = second.find(keyBits);
            Row row = new Row(keyBits, entry, other);
            if (!IndexEntry.isLive(entry)) {
                if (IndexEntry.isLive(other)) add(deleted, row);
            } else if (other == IndexEntry.ABSENT) {
                if (tombstones.isEmpty()) unclear[0]++;
                else add(tombstones.get().contains(keyBits) ? removed : missing, row);
            } else if (IndexEntry.isLive(other) && IndexEntry.bodyBytes(other) != IndexEntry.bodyBytes(entry)) {
                add(changed, row);
            }
        });
        return new ReplicaDifferences(missing, deleted, changed, removed, unclear[0]);
    }

    private static void add(List<Row> rows, Row row) {
        if (rows.size() < MAX_ROWS) rows.add(row);
    }

    /** Returns a copy with only the given changed files. */
    ReplicaDifferences withChanged(List<Row> rows) {
        return new ReplicaDifferences(missing, deleted, rows, removed, unclear);
    }

    boolean isEmpty() {
        return missing.isEmpty() && deleted.isEmpty() && changed.isEmpty() && removed.isEmpty() && unclear == 0;
    }
}
