package dev.kelpfs.storage.vacuum;

import static dev.kelpfs.storage.vacuum.VacuumFixtures.FILES;
import static dev.kelpfs.storage.vacuum.VacuumFixtures.NO_OBSERVER;
import static dev.kelpfs.storage.vacuum.VacuumFixtures.VACUUM;
import static dev.kelpfs.storage.vacuum.VacuumFixtures.bytes;
import static dev.kelpfs.storage.vacuum.VacuumFixtures.delete;
import static dev.kelpfs.storage.vacuum.VacuumFixtures.get;
import static dev.kelpfs.storage.vacuum.VacuumFixtures.put;
import static dev.kelpfs.storage.vacuum.VacuumFixtures.vacuum;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.core.NeedleKey;
import dev.kelpfs.core.Ttl;
import dev.kelpfs.disk.Disk.Open;
import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.disk.faulty.Fault;
import dev.kelpfs.disk.faulty.FaultPlan.DiskCall;
import dev.kelpfs.disk.faulty.FaultyDisk;
import dev.kelpfs.disk.memory.MemoryDisk;
import dev.kelpfs.storage.files.VolumeFiles;
import dev.kelpfs.storage.index.IndexEntry;
import dev.kelpfs.storage.index.IndexFile;
import dev.kelpfs.storage.index.IndexRow;
import dev.kelpfs.storage.needle.RecordVersion;
import dev.kelpfs.storage.repair.IndexFix;
import dev.kelpfs.storage.volume.FindResult;
import dev.kelpfs.storage.volume.Volume;
import dev.kelpfs.storage.volume.VolumeStats;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the file contents after a vacuum and the I/O that it performs. */
class VacuumTest {
    private static final byte[] ONE = "one".getBytes(StandardCharsets.UTF_8);
    private static final byte[] TWO = "two, which is longer".getBytes(StandardCharsets.UTF_8);

    private final MemoryDisk disk;

    VacuumTest() throws IOException {
        disk = VacuumFixtures.disk();
    }

    @Test
    void preservesLiveRecordsVerbatimInAppendOrder() throws Exception {
        Volume volume = VacuumFixtures.create(disk);
        put(volume, 0x30, ONE);
        put(volume, 0x10, ONE);
        put(volume, 0x20, TWO);
        put(volume, 0x10, TWO);
        put(volume, 0x40, new byte[0]);
        put(volume, -1, ONE);
        delete(volume, 0x20);
        byte[] before = bytes(disk, FILES.dat());
        Map<Long, Long> rows = rows(FILES.idx());
        assertThat(VACUUM.garbageRatio(volume)).isGreaterThan(0.3);

        CommitResult result = vacuum(volume);

        ByteArrayOutputStream expected = new ByteArrayOutputStream();
        expected.write(HexFormat.of().parseHex("0300000000010000"));
        for (long key : new long[] {0x30, 0x10, 0x40, -1}) expected.write(record(before, rows.get(key)));
        assertThat(bytes(disk, FILES.dat())).isEqualTo(expected.toByteArray());
        assertThat(result).isEqualTo(new CommitResult.Committed(false, expected.size(), 1));
        assertThat(HexFormat.ofDelimiter(" ").formatHex(bytes(disk, FILES.idx())))
                .isEqualTo("00 00 00 00 00 00 00 30 00 00 00 01 00 00 00 0d "
                        + "00 00 00 00 00 00 00 10 00 00 00 07 00 00 00 1e "
                        + "00 00 00 00 00 00 00 40 00 00 00 0f 00 00 00 00 "
                        + "ff ff ff ff ff ff ff ff 00 00 00 13 00 00 00 0d");
        assertThat(disk.list(VacuumFixtures.DATA)).containsExactly("7.dat", "7.idx", "7.tombstones", "7.vif");
        assertThat(VACUUM.garbageRatio(volume)).isZero();
    }

    private Map<Long, Long> rows(Path idx) throws IOException {
        Map<Long, Long> rows = new TreeMap<>();
        try (DiskFile file = disk.open(idx, Open.READ)) {
            IndexFile.walk(file, 0, (_, key, entry) -> rows.put(key, entry));
        }
        return rows;
    }

    private static byte[] record(byte[] dat, long entry) {
        int offset = (int) IndexEntry.offset(entry);
        int fixed = 16 + IndexEntry.bodyBytes(entry) + 4 + 8;
        return Arrays.copyOfRange(dat, offset, offset + fixed + 8 - fixed % 8);
    }

    @Test
    void countersMatchReopenedVolume() throws Exception {
        Volume volume = VacuumFixtures.create(disk);
        for (int key = 1; key <= 50; key++) put(volume, key, new byte[key]);
        for (int key = 1; key <= 50; key += 2) delete(volume, key);
        vacuum(volume);
        put(volume, 2, ONE);
        delete(volume, 4);
        VolumeStats numbers = volume.stats();
        volume.unmount(true);
        VolumeStats opened = VacuumFixtures.open(disk).stats();
        assertThat(numbers.revision()).isEqualTo(1);
        assertThat(opened.files()).isEqualTo(numbers.files()).isEqualTo(26);
        assertThat(opened.fileBytes()).isEqualTo(numbers.fileBytes());
        assertThat(opened.deleted()).isEqualTo(numbers.deleted()).isEqualTo(2);
        assertThat(opened.deletedBytes()).isEqualTo(numbers.deletedBytes());
        assertThat(opened.datBytes()).isEqualTo(numbers.datBytes());
        assertThat(opened.idxBytes()).isEqualTo(numbers.idxBytes());
        assertThat(opened.maxKey()).isEqualTo(numbers.maxKey());
    }

    @Test
    void vacuumsEmptyAndFullyDeletedVolumes() throws Exception {
        Volume volume = VacuumFixtures.create(disk);
        assertThat(vacuum(volume)).isEqualTo(new CommitResult.Committed(false, 8, 1));
        put(volume, 1, ONE);
        delete(volume, 1);
        assertThat(vacuum(volume)).isEqualTo(new CommitResult.Committed(false, 8, 2));
        put(volume, 1, TWO);
        volume.unmount(true);
        assertThat(get(VacuumFixtures.open(disk), 1)).hasValue(TWO);
    }

    @ParameterizedTest
    @CsvSource({"plain,plain_12", "legacy,legacy_12", "ttl,ttl_18", "vacuumed,vacuumed_23"})
    void preservesContentsOfSeaweedVolumes(String set, String base) throws Exception {
        MemoryDisk seaweedDisk = VacuumFixtures.fixture(set, base);
        VolumeFiles files = VacuumFixtures.files(base);
        Volume volume = VacuumFixtures.open(seaweedDisk, files);
        Map<Long, String> before = contents(volume, seaweedDisk, files);
        assertThat(before).isNotEmpty();
        int revision = volume.stats().revision();
        vacuum(volume);
        assertThat(contents(volume, seaweedDisk, files)).isEqualTo(before);
        volume.unmount(true);
        Volume opened = VacuumFixtures.open(seaweedDisk, files);
        assertThat(opened.readOnly().reasons()).isEmpty();
        assertThat(opened.stats().revision()).isEqualTo(revision + 1);
        assertThat(contents(opened, seaweedDisk, files)).isEqualTo(before);
    }

    @ParameterizedTest
    @CsvSource({"plain,plain_12", "legacy,legacy_12", "ttl,ttl_18", "vacuumed,vacuumed_23"})
    void vacuumsSeaweedVolumesWithoutRowsForDeadRecords(String set, String base) throws Exception {
        MemoryDisk seaweedDisk = VacuumFixtures.fixture(set, base);
        VolumeFiles files = VacuumFixtures.files(base);
        Volume volume = VacuumFixtures.open(seaweedDisk, files);
        Map<Long, String> before = contents(volume, seaweedDisk, files);
        volume.unmount(true);
        IndexFix.run(seaweedDisk, new SplittableRandom(1), files, new IndexFix.Options(false, false), _ -> {});
        volume = VacuumFixtures.open(seaweedDisk, files);
        vacuum(volume);
        assertThat(contents(volume, seaweedDisk, files)).isEqualTo(before);
    }

    /** Returns the live records by key, without checksum, timestamp and padding. */
    private static Map<Long, String> contents(Volume volume, MemoryDisk disk, VolumeFiles files) throws IOException {
        List<Long> keys = new ArrayList<>();
        try (DiskFile idx = disk.open(files.idx(), Open.READ)) {
            IndexFile.walk(idx, 0, (_, key, _) -> keys.add(key));
        }
        Map<Long, String> contents = new TreeMap<>();
        for (long key : keys) {
            if (!(volume.find(new NeedleKey(key)) instanceof FindResult.Hit hit)) continue;
            try (hit) {
                ByteBuffer record = ByteBuffer.allocate((int) hit.needle().recordBytes());
                hit.needle().read(record);
                hit.needle().parse(record);
                contents.put(
                        key,
                        HexFormat.of()
                                .formatHex(record.array(), 0, 16 + hit.needle().bodyBytes()));
            }
        }
        return contents;
    }

    @Test
    void matchesSeaweedVacuumExceptForRevisionAndMetadataChecksums() throws Exception {
        MemoryDisk seaweedDisk = VacuumFixtures.fixture("vacuumed", "vacuumed_23");
        VolumeFiles files = VacuumFixtures.files("vacuumed_23");
        byte[] dat = bytes(seaweedDisk, files.dat());
        byte[] idx = bytes(seaweedDisk, files.idx());
        vacuum(VacuumFixtures.open(seaweedDisk, files));
        assertThat(dat[5]).isEqualTo((byte) 1);
        dat[5] = 2;
        byte[] written = bytes(seaweedDisk, files.dat());
        for (int row = 0; row < idx.length; row += IndexRow.BYTES) {
            long entry = IndexRow.entry(ByteBuffer.wrap(idx), row);
            int paddingBytes = RecordVersion.V3.paddingBytes(IndexEntry.bodyBytes(entry));
            int padding = (int) (IndexEntry.offset(entry) + RecordVersion.V3.recordBytes(IndexEntry.bodyBytes(entry)))
                    - paddingBytes;
            assertThat(written[padding]).as("the vacuum added a checksum").isNegative();
            System.arraycopy(dat, padding, written, padding, paddingBytes);
        }
        assertThat(written).isEqualTo(dat);
        assertThat(bytes(seaweedDisk, files.idx())).isEqualTo(idx);
    }

    @Test
    void legacyChecksumsBecomePlain() throws Exception {
        MemoryDisk plain = VacuumFixtures.fixture("plain", "plain_12");
        MemoryDisk legacy = VacuumFixtures.fixture("legacy", "legacy_12");
        vacuum(VacuumFixtures.open(plain, VacuumFixtures.files("plain_12")));
        vacuum(VacuumFixtures.open(legacy, VacuumFixtures.files("legacy_12")));
        assertThat(bytes(legacy, VacuumFixtures.files("legacy_12").dat()))
                .isEqualTo(bytes(plain, VacuumFixtures.files("plain_12").dat()));
    }

    @ParameterizedTest
    @CsvSource({
        "01,0a0b0c0d000000000000000500000003616263364b3fb700,3",
        "02,0a0b0c0d00000000000000050000000800000003616263 00364b3fb700000000,8"
    })
    void preservesOlderRecordVersions(String version, String hex, int bodyBytes) throws Exception {
        HexFormat format = HexFormat.of();
        String record = hex.replace(" ", "");
        String superblock = version + "00000000070000";
        VacuumFixtures.write(disk, FILES.dat(), format.parseHex(superblock + record + record));
        int second = (8 + record.length() / 2) / 8;
        VacuumFixtures.write(
                disk,
                FILES.idx(),
                format.parseHex(("0000000000000005" + "00000001" + "%08x" + "0000000000000005" + "%08x" + "%08x")
                        .formatted(bodyBytes, second, bodyBytes)));
        Volume volume = VacuumFixtures.open(disk);
        vacuum(volume);
        assertThat(format.formatHex(bytes(disk, FILES.dat()))).isEqualTo(version + "00000000080000" + record);
        assertThat(get(volume, 5)).hasValue("abc".getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void recordsLargerThanAnyBufferAreCopiedInPieces() throws Exception {
        Volume volume = VacuumFixtures.create(disk);
        byte[] large = new byte[5_000_003];
        new SplittableRandom(4).nextBytes(large);
        byte[] edge = Arrays.copyOf(large, (1 << 20) - 60);
        put(volume, 3, ONE);
        put(volume, 2, large);
        put(volume, 1, edge);
        put(volume, 3, TWO);
        vacuum(volume);
        volume.unmount(true);
        Volume opened = VacuumFixtures.open(disk);
        assertThat(get(opened, 1)).hasValue(edge);
        assertThat(get(opened, 2)).hasValue(large);
        assertThat(get(opened, 3)).hasValue(TWO);
    }

    /** The old file is read once, sequentially; for dead records, little more than the header is read. */
    @Test
    void onlyLiveRecordsAreRead() throws Exception {
        Volume volume = VacuumFixtures.create(disk);
        SplittableRandom random = new SplittableRandom(5);
        long[] keys = random.longs(60).toArray();
        for (long key : keys) put(volume, key, new byte[150_000]);
        for (int i = 0; i < keys.length; i += 2) delete(volume, keys[i]);
        volume.unmount(true);
        AtomicLong bytes = new AtomicLong();
        AtomicLong calls = new AtomicLong();
        FaultyDisk counting = new FaultyDisk(disk, call -> {
            if (call.kind() == DiskCall.Kind.READ && call.path().equals(FILES.dat())) {
                bytes.addAndGet(call.bytes());
                calls.incrementAndGet();
            }
            return Fault.NONE;
        });
        volume = VacuumFixtures.open(counting);
        bytes.set(0);
        calls.set(0);
        assertThat(VACUUM.compact(volume, CompactOptions.DEFAULT, NO_OBSERVER))
                .isInstanceOf(CompactResult.Compacted.class);
        assertThat(bytes.get()).isBetween(30 * 150_000L, 30 * 150_000L + 500_000);
        assertThat(calls.get()).isLessThan(4 * 60);
    }

    @Test
    void supportsSeparateIndexDirectory() throws Exception {
        VolumeFiles files = new VolumeFiles(FILES.name(), VacuumFixtures.DATA, VacuumFixtures.INDEX);
        Volume volume = VacuumFixtures.create(disk, files, Ttl.NONE, new VacuumFixtures.Clock());
        put(volume, 1, ONE);
        put(volume, 1, TWO);
        vacuum(volume);
        assertThat(disk.list(VacuumFixtures.DATA)).containsExactly("7.dat", "7.tombstones", "7.vif");
        assertThat(disk.list(VacuumFixtures.INDEX)).containsExactly("7.idx");
        volume.unmount(true);
        assertThat(get(VacuumFixtures.open(disk, files), 1)).hasValue(TWO);
    }

    @Test
    void changesDuringTheCopyAreApplied() throws Exception {
        Volume volume = VacuumFixtures.create(disk);
        for (int key = 1; key <= 9; key++) put(volume, key, ONE);
        int[] polls = {0};
        CompactObserver concurrentChanges = new CompactObserver() {
            @Override
            public void processed(long sourceBytes) {}

            @Override
            public boolean isCancelled() {
                try {
                    if (++polls[0] == 5) {
                        delete(volume, 1); // Already copied.
                        delete(volume, 9); // Not copied yet.
                        put(volume, 2, TWO);
                        put(volume, 8, TWO);
                        put(volume, 3, TWO);
                        delete(volume, 3);
                        put(volume, 20, TWO);
                        put(volume, 21, TWO);
                        delete(volume, 21);
                        put(volume, 22, new byte[0]);
                        put(volume, 4, new byte[0]);
                    }
                } catch (IOException e) {
                    throw new IllegalStateException(e);
                }
                return false;
            }
        };
        assertThat(VACUUM.compact(volume, CompactOptions.DEFAULT, concurrentChanges))
                .isInstanceOf(CompactResult.Compacted.class);
        delete(volume, 5);
        put(volume, 5, TWO);
        delete(volume, 6);
        assertThat(VACUUM.commit(volume)).isInstanceOf(CommitResult.Committed.class);
        check(volume);
        volume.unmount(true);
        Volume opened = VacuumFixtures.open(disk);
        check(opened);
        opened.unmount(true);
        disk.delete(FILES.idx());
        Volume rebuilt = VacuumFixtures.open(disk);
        assertThat(rebuilt.readOnly().reasons()).isEmpty();
        check(rebuilt);
    }

    private static void check(Volume volume) throws IOException {
        for (long gone : new long[] {1, 9, 3, 21, 6})
            assertThat(get(volume, gone)).as("key %d", gone).isEmpty();
        for (long two : new long[] {2, 8, 20, 5})
            assertThat(get(volume, two)).as("key %d", two).hasValue(TWO);
        for (long empty : new long[] {22, 4})
            assertThat(get(volume, empty)).as("key %d", empty).hasValue(new byte[0]);
        assertThat(get(volume, 7)).hasValue(ONE);
    }

    @Test
    void emptyUploadsSurviveIndexLossAfterVacuum() throws Exception {
        Volume volume = VacuumFixtures.create(disk);
        // Store in descending key order.
        for (int key = 9; key >= 1; key--) put(volume, key, key % 2 == 0 ? ONE : new byte[0]);
        vacuum(volume);
        volume.unmount(true);
        disk.delete(FILES.idx());
        Volume rebuilt = VacuumFixtures.open(disk);
        assertThat(rebuilt.readOnly().reasons()).isEmpty();
        for (int key = 9; key >= 1; key--) {
            assertThat(get(rebuilt, key)).as("key %d", key).hasValue(key % 2 == 0 ? ONE : new byte[0]);
        }
    }

    @Test
    void readersFinishOnTheOldFiles() throws Exception {
        Volume volume = VacuumFixtures.create(disk);
        put(volume, 1, ONE);
        put(volume, 2, TWO);
        delete(volume, 1);
        put(volume, 3, TWO);
        FindResult.Hit reader = (FindResult.Hit) volume.find(new NeedleKey(2));
        vacuum(volume);
        delete(volume, 2);
        vacuum(volume);
        put(volume, 2, ONE);
        assertThat(reader.needle().readRecord().data()).isEqualTo(ByteBuffer.wrap(TWO));
        assertThat(reader.needle().revision()).isZero();
        reader.close();
        assertThat(get(volume, 2)).hasValue(ONE);
        assertThat(get(volume, 3)).hasValue(TWO);
    }
}
