package dev.kelpfs.storage.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.disk.ForwardingDisk;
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
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Corrupts the key in a record header, which no checksum covers, by flipping each bit and by substituting every other
 * key in the volume. That record's file becomes unreadable, and all others keep their contents. This holds after
 * startup, after the server or a tool rebuilds the index, and after a vacuum, which reports the corrupt file and drops
 * no others.
 */
class CorruptKeyTest {
    private static final int KEYS = 6;
    /** Exceeds the number of rows that are checked against their records on open. */
    private static final int RECENT = 140;

    private static final Vacuum VACUUM = new Vacuum(() -> 0, _ -> {});

    /** The content of each key. */
    private final Map<Long, Optional<byte[]>> contents = new TreeMap<>();

    private byte[] dat;
    private byte[] idx;
    private byte[] vif;
    private int rows;

    private void writeVolume(RecordVersion version, boolean old) throws IOException {
        MemoryDisk disk = Volumes.disk();
        Volumes.createFiles(disk, version);
        Volume volume = Volumes.open(disk);
        for (long key = 1; key <= KEYS; key++) store(volume, key, "content of " + key);
        store(volume, 2, "second content of 2");
        delete(volume, 3);
        store(volume, 4, "");
        delete(volume, 6);
        store(volume, 6, "back again");
        rows = (int) volume.stats().idxBytes() / IndexRow.BYTES;
        for (long key = 1; old && key <= RECENT; key++) store(volume, key << 20 | 7, "recent " + key);
        volume.unmount(true);
        dat = Volumes.bytes(disk, Volumes.FILES.dat());
        idx = Volumes.bytes(disk, Volumes.FILES.idx());
        vif = Volumes.bytes(disk, Volumes.FILES.vif());
    }

    /** Returns a distinct cookie for each file, as if a master had assigned it. */
    private static int cookie(long key) {
        return Long.hashCode(key * 0x9e3779b97f4a7c15L);
    }

    private void store(Volume volume, long key, String text) throws IOException {
        byte[] data = text.getBytes(StandardCharsets.UTF_8);
        assertThat(Volumes.put(volume, key, cookie(key), data)).isInstanceOf(AppendResult.Stored.class);
        contents.put(key, Optional.of(data));
    }

    private void delete(Volume volume, long key) throws IOException {
        assertThat(volume.delete(Volumes.key(key), Optional.of(Volumes.cookie(cookie(key))), Durability.PROCESS_DEATH))
                .isInstanceOf(DeleteResult.Deleted.class);
        contents.put(key, Optional.empty());
    }

    private interface CorruptionCheck {
        void check(int row, long key, long other, String description) throws IOException;
    }

    private void forEachKeyCorruption(CorruptionCheck corruption) throws IOException {
        for (int row = 0; row < rows; row++) {
            long key = ByteBuffer.wrap(idx).getLong(row * IndexRow.BYTES);
            Set<Long> others = new TreeSet<>(contents.keySet());
            for (int bit = 0; bit < Long.SIZE; bit++) others.add(key ^ 1L << bit);
            others.remove(key);
            for (long other : others) {
                corruption.check(row, key, other, "row " + row + ", key " + key + " became " + Long.toHexString(other));
            }
        }
    }

    private int offset(int row) {
        return 8 * ByteBuffer.wrap(idx).getInt(row * IndexRow.BYTES + 8);
    }

    @ParameterizedTest
    @CsvSource({"V1, false", "V2, false", "V3, false", "V3, true"})
    void corruptHeaderLosesAtMostItsOwnFile(RecordVersion version, boolean old) throws IOException {
        writeVolume(version, old);
        forEachKeyCorruption((row, key, other, description) -> {
            byte[] bad = dat.clone();
            ByteBuffer.wrap(bad).putLong(offset(row) + 4, other);
            boolean affectsLiveFile = contents.get(key).isPresent() && lastRow(key) == row;
            Optional<Long> lost = affectsLiveFile ? Optional.of(key) : Optional.empty();
            MemoryDisk disk = disk(bad, idx);
            Volumes.open(disk).unmount(true);
            check(disk, lost, description);
            vacuum(disk, lost, description + ", vacuumed");

            disk = disk(bad, idx);
            IndexFix.Result fixed = fix(disk, false);
            if (affectsLiveFile) {
                assertThat(fixed)
                        .as(description)
                        .isInstanceOfSatisfying(
                                IndexFix.Result.Corrupt.class,
                                result -> assertThat(result.findings().messages())
                                        .as(description)
                                        .anyMatch(message -> message.contains("at offset " + offset(row))
                                                && message.contains("key " + key)));
            }
            fix(disk, true);
            check(disk, lost, description + ", fixed");
            fix(disk, true);
            check(disk, lost, description + ", fixed twice");
            vacuum(disk, lost, description + ", fixed and vacuumed");

            // An all-zero row, as left by a power loss, makes the server rebuild the index.
            disk = disk(bad, Arrays.copyOf(idx, idx.length + IndexRow.BYTES));
            Volume volume = Volumes.open(disk);
            if (affectsLiveFile)
                assertThat(volume.readOnly().reasons()).as(description).containsOnlyKeys(ReadOnlyCause.CORRUPT);
            volume.unmount(false);
            check(disk, lost, description + ", rebuilt");
        });
    }

    /** The opposite case: the record is valid, and its cookie identifies the key that it belongs to. */
    @ParameterizedTest
    @CsvSource({"V1, false", "V2, false", "V3, false", "V1, true", "V2, true", "V3, true"})
    void rowWithAnotherFilesKeyLosesNeitherFile(RecordVersion version, boolean old) throws IOException {
        writeVolume(version, old);
        for (int row = 0; row < rows; row++) {
            long key = ByteBuffer.wrap(idx).getLong(row * IndexRow.BYTES);
            for (long other = 1; other <= KEYS; other++) {
                if (other == key) continue;
                String description = "row " + row + " of key " + key + " became " + other;
                byte[] bad = idx.clone();
                ByteBuffer.wrap(bad).putLong(row * IndexRow.BYTES, other);
                MemoryDisk disk = disk(dat, bad);
                if (old) {
                    assertThat(fix(disk, false)).as(description).isInstanceOf(IndexFix.Result.Rebuilt.class);
                }
                Volumes.open(disk).unmount(true);
                check(disk, Optional.empty(), description);
                vacuum(disk, Optional.empty(), description + ", vacuumed");
            }
        }
    }

    private static IndexFix.Result fix(MemoryDisk disk, boolean ignoreCorruption) throws IOException {
        return IndexFix.run(
                disk, Volumes.random(), Volumes.FILES, new IndexFix.Options(true, ignoreCorruption), _ -> {});
    }

    private int lastRow(long key) {
        for (int row = rows - 1; ; row--) {
            if (ByteBuffer.wrap(idx).getLong(row * IndexRow.BYTES) == key) return row;
        }
    }

    /**
     * Opens the volume and checks that the index is not rebuilt: known corruption must not trigger a rebuild on every
     * start.
     */
    private void check(MemoryDisk disk, Optional<Long> lost, String description) throws IOException {
        Volume volume = Volumes.open(new ForwardingDisk(disk) {
            @Override
            public DiskFile open(Path path, Open mode) throws IOException {
                assertThat(path).as(description).isNotEqualTo(Volumes.FILES.stagedIdx());
                return super.open(path, mode);
            }
        });
        contents(volume, lost, description);
        if (lost.isPresent()) {
            assertThatThrownBy(() -> Volumes.get(volume, lost.get()))
                    .as(description)
                    .isInstanceOf(CorruptRecordException.class);
        }
        volume.unmount(false);
    }

    private void contents(Volume volume, Optional<Long> except, String description) throws IOException {
        for (var each : contents.entrySet()) {
            if (except.equals(Optional.of(each.getKey()))) continue;
            Optional<byte[]> found = Volumes.get(volume, each.getKey());
            assertThat(found.isPresent())
                    .as("%s: key %x", description, each.getKey())
                    .isEqualTo(each.getValue().isPresent());
            found.ifPresent(data -> assertThat(data)
                    .as("%s: key %x", description, each.getKey())
                    .isEqualTo(each.getValue().get()));
        }
    }

    private void vacuum(MemoryDisk disk, Optional<Long> lost, String description) throws IOException {
        Volume volume = Volumes.open(disk);
        CompactResult result = VACUUM.compact(volume, CompactOptions.DEFAULT, _ -> {});
        if (lost.isPresent()) {
            String reported = switch (result) {
                case CompactResult.Unreadable unreadable -> "key " + unreadable.keyBits();
                case CompactResult.Rejected rejected -> rejected.reason();
                default -> "";
            };
            assertThat(reported).as("%s: %s", description, result).contains("key " + lost.get());
        }
        VACUUM.cleanup(volume);
        Set<Long> dropped = new TreeSet<>();
        result = VACUUM.compact(volume, CompactOptions.DEFAULT.droppingUnreadable(), new Dropped(dropped));
        assertThat(result).as(description).isInstanceOf(CompactResult.Compacted.class);
        assertThat(VACUUM.commit(volume)).as(description).isInstanceOf(CommitResult.Committed.class);
        dropped.retainAll(contents.keySet());
        assertThat(dropped).as(description).isEqualTo(lost.map(Set::of).orElse(Set.of()));
        volume.unmount(true);
        volume = Volumes.open(disk);
        assertThat(volume.readOnly().reasons()).as(description).isEmpty();
        contents(volume, lost, description);
        if (lost.isPresent())
            assertThat(Volumes.get(volume, lost.get())).as(description).isEmpty();
        volume.unmount(true);
    }

    private record Dropped(Set<Long> keys) implements CompactObserver {
        @Override
        public void processed(long sourceBytes) {}

        @Override
        public void dropped(long keyBits, String detail) {
            keys.add(keyBits);
        }
    }

    private MemoryDisk disk(byte[] dat, byte[] idx) throws IOException {
        MemoryDisk disk = Volumes.disk();
        Volumes.write(disk, Volumes.FILES.dat(), dat);
        Volumes.write(disk, Volumes.FILES.idx(), idx);
        Volumes.write(disk, Volumes.FILES.vif(), vif);
        return disk;
    }
}
