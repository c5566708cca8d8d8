package dev.kelpfs.storage.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.disk.memory.MemoryDisk;
import dev.kelpfs.storage.files.Superblock;
import dev.kelpfs.storage.files.VolumeRejectedException;
import dev.kelpfs.storage.index.IndexEntry;
import dev.kelpfs.storage.index.IndexRow;
import dev.kelpfs.storage.needle.CorruptRecordException;
import dev.kelpfs.storage.needle.RecordVersion;
import dev.kelpfs.storage.vacuum.CommitResult;
import dev.kelpfs.storage.vacuum.CompactOptions;
import dev.kelpfs.storage.vacuum.CompactResult;
import dev.kelpfs.storage.vacuum.Vacuum;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Truncates the data file at every byte while the index stays complete. Each key either has its latest content or is
 * unreadable because that content was lost. Older contents never reappear, even after a vacuum or restart.
 */
class DataTruncationTest {
    private static final Vacuum VACUUM = new Vacuum(() -> 0, _ -> {});

    /** The location of a record according to its key's last row. */
    private record Extent(long offset, long end, boolean live) {}

    private final Map<Long, Optional<byte[]>> newest = new TreeMap<>();
    private final Map<Long, Extent> extents = new TreeMap<>();
    private final List<String> expectedReasons = new ArrayList<>();
    private byte[] dat;
    private byte[] idx;
    private byte[] vif;

    private void writeVolume(RecordVersion version) throws IOException {
        MemoryDisk disk = Volumes.disk();
        Volumes.createFiles(disk, version);
        Volume volume = Volumes.open(disk);
        for (long key = 1; key <= 5; key++) store(volume, key, "content of " + key);
        store(volume, 2, "second content of 2");
        delete(volume, 3);
        store(volume, 4, "");
        store(volume, 1, "x");
        delete(volume, 5);
        store(volume, 5, "back again");
        volume.unmount(true);
        dat = Volumes.bytes(disk, Volumes.FILES.dat());
        idx = Volumes.bytes(disk, Volumes.FILES.idx());
        vif = Volumes.bytes(disk, Volumes.FILES.vif());
        for (int at = 0; at < idx.length; at += IndexRow.BYTES) {
            ByteBuffer row = ByteBuffer.wrap(idx, at, IndexRow.BYTES);
            long key = row.getLong();
            long offset = Integer.toUnsignedLong(row.getInt()) * RecordVersion.UNIT_BYTES;
            int bodyBytes = row.getInt();
            // The content of the padding does not matter.
            long end = offset + version.recordBytes(bodyBytes) - version.paddingBytes(Math.max(0, bodyBytes));
            extents.put(key, new Extent(offset, end, bodyBytes != IndexEntry.DELETED_BODY_BYTES));
            expectedReasons.add("at " + offset + ": the record for key " + Long.toHexString(key)
                    + " extends past the end of the file");
        }
    }

    private void store(Volume volume, long key, String content) throws IOException {
        assertThat(Volumes.put(volume, key, 1, bytes(content))).isInstanceOf(AppendResult.Stored.class);
        newest.put(key, Optional.of(bytes(content)));
    }

    private void delete(Volume volume, long key) throws IOException {
        assertThat(volume.delete(Volumes.key(key), Optional.empty(), Durability.PROCESS_DEATH))
                .isInstanceOf(DeleteResult.Deleted.class);
        newest.put(key, Optional.empty());
    }

    private MemoryDisk truncateTo(int length) throws IOException {
        MemoryDisk disk = Volumes.disk();
        Volumes.write(disk, Volumes.FILES.dat(), Arrays.copyOf(dat, length));
        Volumes.write(disk, Volumes.FILES.idx(), idx);
        Volumes.write(disk, Volumes.FILES.vif(), vif);
        return disk;
    }

    @ParameterizedTest
    @EnumSource
    void remainingRecordsAreServedAndLostOnesReported(RecordVersion version) throws IOException {
        writeVolume(version);
        int last = (int) extents.get(5L).end();
        for (int length = Superblock.BYTES; length < last; length++) {
            String description = ".dat truncated to " + length;
            MemoryDisk disk = truncateTo(length);
            Volume volume = Volumes.open(disk);
            assertThat(volume.readOnly().reasons()).as(description).containsOnlyKeys(ReadOnlyCause.CORRUPT);
            String reason = volume.readOnly().writeRejection().orElseThrow();
            assertThat(reason).as(description).startsWith("/data/7.dat at ");
            assertThat(expectedReasons).as(description).anyMatch(reason::endsWith);
            assertContents(volume, description, length);
            assertThat(Volumes.put(volume, 99, 1, bytes("new")))
                    .as(description)
                    .isInstanceOf(AppendResult.ReadOnly.class);
            assertThat(volume.delete(Volumes.key(1), Optional.empty(), Durability.PROCESS_DEATH))
                    .as(description)
                    .isInstanceOf(DeleteResult.ReadOnly.class);
            assertThat(VACUUM.compact(volume, CompactOptions.DEFAULT, _ -> {}))
                    .as(description)
                    .isInstanceOf(CompactResult.Rejected.class);
            assertThat(VACUUM.compact(volume, CompactOptions.DEFAULT.includingMarkedReadOnly(), _ -> {}))
                    .as(description)
                    .isNotInstanceOf(CompactResult.Compacted.class);
            assertContents(volume, description + ", not vacuumed", length);
            volume.unmount(true);
            assertThat(Volumes.bytes(disk, Volumes.FILES.dat())).as(description).isEqualTo(Arrays.copyOf(dat, length));
            assertThat(Volumes.bytes(disk, Volumes.FILES.idx())).as(description).isEqualTo(idx);
            assertThat(disk.list(Volumes.DATA)).as(description).containsExactly("7.dat", "7.idx", "7.vif");
        }
    }

    @ParameterizedTest
    @EnumSource
    void vacuumDropsLostRecordsOnlyOnRequest(RecordVersion version) throws IOException {
        writeVolume(version);
        int last = (int) extents.get(5L).end();
        for (int length = Superblock.BYTES; length < last; length++) {
            String description = ".dat truncated to " + length;
            MemoryDisk disk = truncateTo(length);
            Volume volume = Volumes.open(disk);
            CompactOptions dropping = CompactOptions.DEFAULT.droppingUnreadable();
            int cut = length;
            long lostFiles = extents.values().stream()
                    .filter(extent -> extent.live() && extent.end() > cut)
                    .count();
            assertThat(VACUUM.compact(volume, dropping, _ -> {}))
                    .as(description)
                    .isInstanceOfSatisfying(
                            CompactResult.Compacted.class,
                            done -> assertThat(done.dropped()).isEqualTo(lostFiles));
            assertThat(VACUUM.commit(volume)).as(description).isInstanceOf(CommitResult.Committed.class);
            volume.unmount(true);
            volume = Volumes.open(disk);
            assertThat(volume.readOnly().reasons()).as(description).isEmpty();
            for (long key : newest.keySet()) {
                Optional<byte[]> expected = extents.get(key).end() > length ? Optional.empty() : newest.get(key);
                assertSame(Volumes.get(volume, key), expected, description + ", vacuumed, key " + key);
            }
            writeAndReopen(disk, volume, description);
        }
    }

    @ParameterizedTest
    @EnumSource
    void restoresMissingPadding(RecordVersion version) throws IOException {
        writeVolume(version);
        for (int length = (int) extents.get(5L).end(); length < dat.length; length++) {
            String description = ".dat truncated to " + length;
            MemoryDisk disk = truncateTo(length);
            Volume volume = Volumes.open(disk);
            assertThat(volume.readOnly().reasons()).as(description).isEmpty();
            assertContents(volume, description, length);
            assertThat(VACUUM.compact(volume, CompactOptions.DEFAULT, _ -> {}))
                    .as(description)
                    .isInstanceOf(CompactResult.Compacted.class);
            assertThat(VACUUM.commit(volume)).as(description).isInstanceOf(CommitResult.Committed.class);
            assertContents(volume, description + ", vacuumed", length);
            writeAndReopen(disk, volume, description);
        }
    }

    @ParameterizedTest
    @EnumSource
    void rejectsFileWithIncompleteSuperblock(RecordVersion version) throws IOException {
        writeVolume(version);
        for (int length = 0; length < Superblock.BYTES; length++) {
            MemoryDisk disk = truncateTo(length);
            assertThatThrownBy(() -> Volumes.open(disk))
                    .isInstanceOf(VolumeRejectedException.class)
                    .hasMessageContaining("/data/7.dat")
                    .hasMessageContaining("too short for a superblock");
            assertThat(Volumes.bytes(disk, Volumes.FILES.dat())).hasSize(length);
            assertThat(Volumes.bytes(disk, Volumes.FILES.idx())).isEqualTo(idx);
        }
    }

    private static void writeAndReopen(MemoryDisk disk, Volume volume, String description) throws IOException {
        assertThat(Volumes.put(volume, 99, 1, bytes("new"))).as(description).isInstanceOf(AppendResult.Stored.class);
        volume.unmount(true);
        Volume opened = Volumes.open(disk);
        assertThat(opened.readOnly().reasons()).as(description).isEmpty();
        assertThat(Volumes.get(opened, 99)).as(description).hasValue(bytes("new"));
        opened.unmount(true);
    }

    /** Checks that each key either has its latest content or fails with an incomplete record. */
    private void assertContents(Volume volume, String description, int length) throws IOException {
        for (long key : newest.keySet()) {
            Extent extent = extents.get(key);
            String message = description + ", key " + key;
            if (extent.live() && extent.end() > length) {
                assertThatThrownBy(() -> Volumes.get(volume, key))
                        .as(message)
                        .isInstanceOf(CorruptRecordException.class)
                        .hasMessageContaining("/data/7.dat at " + extent.offset())
                        .hasMessageContaining("unexpected end of file");
            } else {
                assertSame(Volumes.get(volume, key), newest.get(key), message);
            }
        }
    }

    private static void assertSame(Optional<byte[]> found, Optional<byte[]> expected, String description) {
        assertThat(found.map(Arrays::toString)).as(description).isEqualTo(expected.map(Arrays::toString));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
