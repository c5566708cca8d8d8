package dev.kelpfs.storage.volume;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.disk.Disk.Open;
import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.disk.memory.MemoryDisk;
import dev.kelpfs.storage.index.IndexRow;
import dev.kelpfs.storage.needle.CorruptRecordException;
import dev.kelpfs.storage.needle.RecordVersion;
import dev.kelpfs.storage.repair.IndexFix;
import dev.kelpfs.storage.vacuum.CommitResult;
import dev.kelpfs.storage.vacuum.CompactObserver;
import dev.kelpfs.storage.vacuum.CompactOptions;
import dev.kelpfs.storage.vacuum.CompactResult;
import dev.kelpfs.storage.vacuum.Vacuum;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Flips every bit of the index rows that are not checked against their records on open. A vacuum must not drop anything
 * that an index rebuild would find, nor resurrect anything that a rebuild would find deleted.
 */
class CorruptIndexVacuumTest {
    private static final int[] FLIPS = {1, 2, 4, 8, 0x10, 0x20, 0x40, 0x80, 0xff};
    /** Number of rows after the old ones; more than are checked on open. */
    private static final int RECENT = 140;

    private static final Vacuum VACUUM = new Vacuum(() -> 0, _ -> {});

    /** The content of each key. */
    private final Map<Long, Optional<byte[]>> contents = new TreeMap<>();

    private byte[] dat;
    private byte[] idx;
    private byte[] vif;
    private int oldRows;

    private void writeVolume(RecordVersion version) throws IOException {
        writeVolume(version, 0);
    }

    /**
     * Writes the test volume.
     *
     * @param emptyFiles number of empty files; if this exceeds the number checked on open, the old ones are not checked
     */
    private void writeVolume(RecordVersion version, int emptyFiles) throws IOException {
        MemoryDisk disk = Volumes.disk();
        Volumes.createFiles(disk, version);
        Volume volume = Volumes.open(disk);
        for (long key = 1; key <= 6; key++) store(volume, key, "content of " + key);
        store(volume, 2, "second content of 2");
        delete(volume, 3);
        delete(volume, 6);
        store(volume, 4, "");
        store(volume, 6, "back again");
        delete(volume, 5);
        oldRows = (int) volume.stats().idxBytes() / IndexRow.BYTES;
        // These include the keys that result from flipping a bit in the old keys, and one old key.
        for (long key = 0; key < RECENT; key++) store(volume, 0x101 + key, "recent " + key);
        for (long key = 1; key <= emptyFiles; key++) store(volume, 0x1000 + key, "");
        for (long key = 1; key <= 7; key++) store(volume, key << 56 | 3, "far " + key);
        for (long key = 7; key <= 24; key++) store(volume, key, "recent content of " + key);
        delete(volume, 24);
        store(volume, 1, "second content of 1");
        volume.unmount(true);
        dat = Volumes.bytes(disk, Volumes.FILES.dat());
        idx = Volumes.bytes(disk, Volumes.FILES.idx());
        vif = Volumes.bytes(disk, Volumes.FILES.vif());
    }

    private void store(Volume volume, long key, String text) throws IOException {
        byte[] data = text.getBytes(StandardCharsets.UTF_8);
        assertThat(Volumes.put(volume, key, cookie(key), data)).isInstanceOf(AppendResult.Stored.class);
        contents.put(key, Optional.of(data));
    }

    private void delete(Volume volume, long key) throws IOException {
        volume.delete(Volumes.key(key), Optional.of(Volumes.cookie(cookie(key))), Durability.PROCESS_DEATH);
        contents.put(key, Optional.empty());
    }

    /** Returns a distinct cookie for each file, as if a master had assigned it. */
    private static int cookie(long key) {
        return Long.hashCode(key * 0x9e3779b97f4a7c15L);
    }

    @ParameterizedTest
    @EnumSource
    void losesNothingForAnyBitFlipInOldRow(RecordVersion version) throws IOException {
        writeVolume(version);
        int stopped = 0;
        int vacuumed = 0;
        int ambiguous = 0;
        for (int at = 0; at < oldRows * IndexRow.BYTES; at++) {
            for (int flip : FLIPS) {
                byte[] bad = idx.clone();
                bad[at] ^= (byte) flip;
                String description = "byte " + at + " of .idx ^ " + flip;
                MemoryDisk disk = disk(dat, bad, vif);
                Volume volume = Volumes.open(disk);
                boolean writable = volume.readOnly().isWritable();
                CompactResult result = VACUUM.compact(volume, CompactOptions.DEFAULT, _ -> {});
                if (result instanceof CompactResult.Compacted) {
                    vacuumed++;
                    assertThat(VACUUM.commit(volume)).as(description).isInstanceOf(CommitResult.Committed.class);
                } else {
                    stopped++;
                    assertThat(result instanceof CompactResult.Unreadable || !writable)
                            .as("%s: %s", description, result)
                            .isTrue();
                    assertThat(Volumes.bytes(disk, Volumes.FILES.dat()))
                            .as(description)
                            .isEqualTo(dat);
                    assertThat(disk.list(Volumes.DATA)).as(description).containsExactly("7.dat", "7.idx", "7.vif");
                }
                volume.unmount(true);
                IndexFix.Options strict = new IndexFix.Options(true, false);
                IndexFix.Result fixed = IndexFix.run(disk, Volumes.random(), Volumes.FILES, strict, _ -> {});
                if (fixed instanceof IndexFix.Result.Corrupt corrupt) {
                    // No other record has this key, so the key in the header may be the corrupt one.
                    ambiguous++;
                    assertThat(at % IndexRow.BYTES).as(description).isLessThan(Long.BYTES);
                    assertIntactExcept(
                            disk,
                            ByteBuffer.wrap(idx).getLong(at / IndexRow.BYTES * IndexRow.BYTES),
                            corrupt,
                            description);
                } else {
                    assertIntact(disk, description + ", fixed");
                }
                disk.delete(Volumes.FILES.idx());
                assertIntact(disk, description + ", rebuilt");
            }
        }
        // Many bits do not affect what is live; a good share do, and are detected.
        assertThat(stopped).isGreaterThan(300);
        assertThat(vacuumed).isGreaterThan(300);
        assertThat(ambiguous).isLessThan(300);
    }

    /** Checks that the corrupt row's file is either intact or unreadable, and that all other files are intact. */
    private void assertIntactExcept(MemoryDisk disk, long key, IndexFix.Result.Corrupt corrupt, String description)
            throws IOException {
        assertThat(corrupt.findings().messages())
                .as(description)
                .singleElement()
                .asString()
                .contains("has key " + key + ", but the index");
        IndexFix.run(disk, Volumes.random(), Volumes.FILES, new IndexFix.Options(true, true), _ -> {});
        Volume volume = Volumes.open(disk);
        assertThat(volume.readOnly().reasons()).as(description).containsOnlyKeys(ReadOnlyCause.CORRUPT);
        for (var each : contents.entrySet()) {
            try {
                assertThat(Volumes.get(volume, each.getKey()).map(ByteBuffer::wrap))
                        .as("%s: key %x", description, each.getKey())
                        .isEqualTo(each.getValue().map(ByteBuffer::wrap));
            } catch (CorruptRecordException e) {
                assertThat(each.getKey()).as(description).isEqualTo(key);
            }
        }
        volume.unmount(true);
    }

    private void assertIntact(MemoryDisk disk, String description) throws IOException {
        Volume volume = Volumes.open(disk);
        assertThat(volume.readOnly().reasons()).as(description).isEmpty();
        for (var each : contents.entrySet()) {
            Optional<byte[]> found = Volumes.get(volume, each.getKey());
            assertThat(found.isPresent())
                    .as("%s: key %x", description, each.getKey())
                    .isEqualTo(each.getValue().isPresent());
            found.ifPresent(data -> assertThat(data)
                    .as("%s: key %x", description, each.getKey())
                    .isEqualTo(each.getValue().get()));
        }
        volume.unmount(true);
    }

    /** Returns an index in which an intact file's row has a key that also appears in a later row. */
    private byte[] hidden(int row, long key) {
        byte[] bad = idx.clone();
        ByteBuffer.wrap(bad).putLong(row * IndexRow.BYTES, key);
        return bad;
    }

    @Test
    void reportsFileOffsetKeyAndRemedy() throws IOException {
        writeVolume(RecordVersion.V3);
        long offset = 8L * ByteBuffer.wrap(idx).getInt(6 * IndexRow.BYTES + 8);
        MemoryDisk disk = disk(dat, hidden(6, 0x103), vif);
        Volume volume = Volumes.open(disk);
        assertThat(volume.readOnly().reasons()).isEmpty();
        CompactResult.Unreadable hidden =
                (CompactResult.Unreadable) VACUUM.compact(volume, CompactOptions.DEFAULT, _ -> {});
        assertThat(hidden.keyBits()).isEqualTo(2);
        assertThat(hidden.detail())
                .contains("/data/7.dat at offset " + offset, "record for key 2 ", "/data/7.idx", "weed fix");
        volume.unmount(true);
        // The row for the delete of key 3 has a different key, so key 3 reappears; this must not become permanent.
        disk = disk(dat, hidden(7, 0x103), vif);
        volume = Volumes.open(disk);
        assertThat(Volumes.get(volume, 3)).isPresent();
        hidden = (CompactResult.Unreadable) VACUUM.compact(volume, CompactOptions.DEFAULT, _ -> {});
        assertThat(hidden.keyBits()).isEqualTo(3);
        assertThat(hidden.detail()).contains("key 3 is deleted in the data file", "weed fix");
        volume.unmount(true);
        // The row for the delete of a since-rewritten key has a different key, which only that row deletes.
        disk = disk(dat, hidden(8, 2), vif);
        volume = Volumes.open(disk);
        assertThat(Volumes.get(volume, 2)).isEmpty();
        hidden = (CompactResult.Unreadable) VACUUM.compact(volume, CompactOptions.DEFAULT, _ -> {});
        assertThat(hidden.keyBits()).isEqualTo(2);
        assertThat(hidden.detail()).contains("has key 6", "a deletion of key 2", "weed fix");
    }

    /** SeaweedFS marks neither empty files nor batch deletes; only the row distinguishes them. */
    @ParameterizedTest
    @EnumSource
    void unmarkedEmptyRecordsAreClassifiedByTheirRows(RecordVersion version) throws IOException {
        writeVolume(version, 600);
        for (int row : new int[] {7, 8, 9, 11}) {
            int offset = 8 * ByteBuffer.wrap(idx).getInt(row * IndexRow.BYTES + 8);
            long key = ByteBuffer.wrap(idx).getLong(row * IndexRow.BYTES);
            ByteBuffer.wrap(dat).putInt(offset, cookie(key)).putInt(offset + 16, 0);
            Arrays.fill(
                    dat, offset + (int) version.recordBytes(0) - 4, offset + (int) version.recordBytes(0), (byte) 0);
        }
        for (int row : new int[] {7, 9, 11}) {
            MemoryDisk disk = disk(dat, hidden(row, 0x103), vif);
            Volume volume = Volumes.open(disk);
            assertThat(volume.readOnly().reasons()).isEmpty();
            CompactResult result = VACUUM.compact(volume, CompactOptions.DEFAULT, _ -> {});
            assertThat(result).as("row %d", row).isInstanceOf(CompactResult.Unreadable.class);
            assertThat(((CompactResult.Unreadable) result).keyBits())
                    .isEqualTo(ByteBuffer.wrap(idx).getLong(row * IndexRow.BYTES));
        }
        MemoryDisk intact = disk(dat, idx, vif);
        vacuum(intact);
        Volume volume = Volumes.open(intact);
        assertThat(Volumes.get(volume, 3)).isEmpty();
        assertThat(Volumes.get(volume, 4)).hasValue(new byte[0]);
    }

    @Test
    void trustsIndexOnRequest() throws IOException {
        writeVolume(RecordVersion.V3);
        MemoryDisk disk = disk(dat, hidden(6, 0x103), vif);
        Volume volume = Volumes.open(disk);
        List<Long> droppedKeys = new ArrayList<>();
        CompactResult result = VACUUM.compact(
                volume, CompactOptions.DEFAULT.droppingUnreadable(), new DroppedKeyCollector(droppedKeys));
        assertThat(result).isInstanceOf(CompactResult.Compacted.class);
        assertThat(droppedKeys).containsExactly(2L);
        assertThat(VACUUM.commit(volume)).isInstanceOf(CommitResult.Committed.class);
        assertThat(Volumes.get(volume, 0x103)).isPresent();
    }

    @ParameterizedTest
    @EnumSource
    void acceptsIndexWithoutDeadRows(RecordVersion version) throws IOException {
        writeVolume(version);
        MemoryDisk disk = disk(dat, idx, vif);
        IndexFix.run(disk, Volumes.random(), Volumes.FILES, new IndexFix.Options(false, false), _ -> {});
        assertThat(Volumes.bytes(disk, Volumes.FILES.idx())).hasSizeLessThan(idx.length);
        vacuum(disk);
        assertIntact(disk, "without dead rows");
    }

    /** SeaweedFS keeps rows only for the last record of each live key and for deletions. */
    @ParameterizedTest
    @EnumSource
    void acceptsIndexRebuiltBySeaweed(RecordVersion version) throws IOException {
        writeVolume(version);
        ByteBuffer rows = ByteBuffer.allocate(idx.length);
        for (int at = 0; at < idx.length; at += IndexRow.BYTES) {
            long key = ByteBuffer.wrap(idx).getLong(at);
            boolean deletion = ByteBuffer.wrap(idx).getInt(at + 12) == -1;
            boolean last = true;
            for (int later = at + IndexRow.BYTES; later < idx.length; later += IndexRow.BYTES) {
                last &= ByteBuffer.wrap(idx).getLong(later) != key;
            }
            if (deletion || last) rows.put(idx, at, IndexRow.BYTES);
        }
        assertThat(rows.position()).isLessThan(idx.length - 4 * IndexRow.BYTES);
        MemoryDisk disk = disk(dat, Arrays.copyOf(rows.array(), rows.position()), vif);
        vacuum(disk);
        assertIntact(disk, "as SeaweedFS rebuilds it");
    }

    /** It is unknown which of the two keys is correct; no row matches the in-memory index entries. */
    @Test
    void dropsKeysCorruptAtStartupOnlyOnRequest() throws IOException {
        writeVolume(RecordVersion.V3);
        int last = idx.length / IndexRow.BYTES - 3;
        MemoryDisk disk = disk(dat, hidden(last, 0x7777), vif);
        Volume volume = Volumes.open(disk);
        assertThat(volume.readOnly().reasons()).containsOnlyKeys(ReadOnlyCause.CORRUPT);
        List<Long> droppedKeys = new ArrayList<>();
        CompactResult result = VACUUM.compact(
                volume, CompactOptions.DEFAULT.droppingUnreadable(), new DroppedKeyCollector(droppedKeys));
        assertThat(result)
                .isInstanceOfSatisfying(
                        CompactResult.Compacted.class,
                        compacted -> assertThat(compacted.dropped()).isOne());
        assertThat(droppedKeys).containsExactly(0x7777L);
        assertThat(VACUUM.commit(volume)).isInstanceOf(CommitResult.Committed.class);
        volume.unmount(true);
        assertIntact(disk, "dropped");
    }

    @Test
    void rowCorruptedAfterStartupLosesNothing() throws IOException {
        writeVolume(RecordVersion.V3);
        MemoryDisk disk = disk(dat, idx, vif);
        Volume volume = Volumes.open(disk);
        try (DiskFile file = disk.open(Volumes.FILES.idx(), Open.READ_WRITE)) {
            file.write(ByteBuffer.wrap(hidden(6, 0x103)), 0);
        }
        assertThat(VACUUM.compact(volume, CompactOptions.DEFAULT, _ -> {})).isInstanceOf(CompactResult.Compacted.class);
        assertThat(VACUUM.commit(volume)).isInstanceOf(CommitResult.Committed.class);
        volume.unmount(true);
        assertIntact(disk, "corrupted after startup");
    }

    private record DroppedKeyCollector(List<Long> keys) implements CompactObserver {
        @Override
        public void processed(long sourceBytes) {}

        @Override
        public void dropped(long keyBits, String detail) {
            keys.add(keyBits);
        }
    }

    @Test
    void honorsDeletionWithWrongMarkerOffset() throws IOException {
        writeVolume(RecordVersion.V3, 600);
        byte[] bad = idx.clone();
        // Key 5 is deleted; its row points to a dead record for key 2.
        ByteBuffer.wrap(bad)
                .putInt(11 * IndexRow.BYTES + 8, ByteBuffer.wrap(idx).getInt(IndexRow.BYTES + 8));
        MemoryDisk disk = disk(dat, bad, vif);
        Volumes.open(disk).unmount(true);
        assertThat(Volumes.bytes(disk, Volumes.FILES.idx())).isEqualTo(bad);
        vacuum(disk);
        assertIntact(disk, "elsewhere");
    }

    @ParameterizedTest
    @EnumSource
    void acceptsIndexSortedByKey(RecordVersion version) throws IOException {
        writeVolume(version);
        MemoryDisk disk = disk(dat, idx, vif);
        IndexFix.run(disk, Volumes.random(), Volumes.FILES, new IndexFix.Options(false, false), _ -> {});
        byte[] live = Volumes.bytes(disk, Volumes.FILES.idx());
        List<ByteBuffer> rows = new ArrayList<>();
        for (int at = 0; at < live.length; at += IndexRow.BYTES)
            rows.add(ByteBuffer.wrap(live, at, IndexRow.BYTES).slice());
        rows.sort(Comparator.comparingLong(row -> row.getLong(0)));
        ByteBuffer sorted = ByteBuffer.allocate(live.length);
        rows.forEach(sorted::put);
        Volumes.write(disk, Volumes.FILES.idx(), sorted.array());
        vacuum(disk);
        assertIntact(disk, "sorted by key");
        // The records are back in their original order.
        assertThat(Arrays.copyOfRange(Volumes.bytes(disk, Volumes.FILES.idx()), 0, 8))
                .isNotEqualTo(Arrays.copyOf(sorted.array(), 8));
    }

    private static void vacuum(MemoryDisk disk) throws IOException {
        Volume volume = Volumes.open(disk);
        assertThat(VACUUM.compact(volume, CompactOptions.DEFAULT, _ -> {})).isInstanceOf(CompactResult.Compacted.class);
        assertThat(VACUUM.commit(volume)).isInstanceOf(CommitResult.Committed.class);
        volume.unmount(true);
    }

    private static MemoryDisk disk(byte[] dat, byte[] idx, byte[] vif) throws IOException {
        MemoryDisk disk = Volumes.disk();
        Volumes.write(disk, Volumes.FILES.dat(), dat);
        Volumes.write(disk, Volumes.FILES.idx(), idx);
        Volumes.write(disk, Volumes.FILES.vif(), vif);
        return disk;
    }
}
