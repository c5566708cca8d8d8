package dev.kelpfs.storage.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.core.Ttl;
import dev.kelpfs.disk.memory.MemoryDisk;
import dev.kelpfs.storage.needle.CorruptRecordException;
import dev.kelpfs.storage.needle.NeedleChecksum;
import dev.kelpfs.storage.needle.NeedleDraft;
import dev.kelpfs.storage.needle.NeedleMetadata;
import dev.kelpfs.storage.needle.RawRecord;
import dev.kelpfs.storage.needle.RecordVersion;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests records that are copied verbatim from one replica of a volume to another. */
class RawRecordTest {
    private static final byte[] HELLO = "hello, other copy".getBytes(StandardCharsets.UTF_8);

    private final MemoryDisk sourceDisk = Volumes.disk();
    private final MemoryDisk targetDisk = Volumes.disk();

    private static NeedleDraft draft(long key, int cookie, byte[] data) {
        return NeedleDraft.of(Volumes.key(key), Volumes.cookie(cookie))
                .data(ByteBuffer.wrap(data))
                .name("a.txt")
                .mime("text/plain")
                .pairs("{\"Color\":\"red\"}".getBytes(StandardCharsets.UTF_8))
                .lastModified(1_600_000_000)
                .ttl(Ttl.parse("3w"))
                .build();
    }

    /** Stores a file in one volume and returns its record. */
    private RawRecord record(RecordVersion version, NeedleDraft draft) throws IOException {
        Volumes.createFiles(sourceDisk, version);
        Volume volume = Volumes.open(sourceDisk);
        assertThat(volume.append(draft, Durability.PROCESS_DEATH)).isInstanceOf(AppendResult.Stored.class);
        RawRecord record =
                volume.records().recordAt(8, draft.bodyBytes(version)).orElseThrow();
        volume.unmount(true);
        assertThat(volume.records().recordAt(8, draft.bodyBytes(version))).isEmpty();
        return record;
    }

    private static AppendResult append(Volume volume, long key, RawRecord record) throws IOException {
        return volume.append(Volumes.key(key), record, Durability.PROCESS_DEATH);
    }

    @Test
    void restoresOnlyCorruptRecord() throws IOException {
        byte[] newer = HELLO.clone();
        newer[0]++;
        RawRecord old = record(RecordVersion.V3, draft(5, 7, HELLO));
        Volumes.createFiles(targetDisk, RecordVersion.V3);
        Volume volume = Volumes.open(targetDisk);
        volume.append(draft(5, 7, newer), Durability.PROCESS_DEATH);
        assertThat(volume.records().restore(Volumes.key(5), old))
                .as("a client write won the race")
                .isEmpty();
        assertThat(Volumes.get(volume, 5)).hasValue(newer);
        volume.unmount(false);
    }

    @ParameterizedTest
    @EnumSource
    void copyIsIdenticalExceptForTimestamp(RecordVersion version) throws IOException {
        RawRecord record = record(version, draft(5, 7, HELLO));
        Volumes.createFiles(targetDisk, version);
        Volume volume = Volumes.open(targetDisk);
        Volumes.put(volume, 1, 1, new byte[] {1});
        assertThat(append(volume, 5, record)).isInstanceOf(AppendResult.Stored.class);
        VolumeStats once = volume.stats();
        assertThat(append(volume, 5, record))
                .isEqualTo(new AppendResult.Unchanged(HELLO.length, NeedleChecksum.of(ByteBuffer.wrap(HELLO))));
        assertThat(volume.stats()).isEqualTo(once);
        volume.unmount(false);

        volume = Volumes.open(targetDisk);
        assertThat(volume.readOnly().reasons()).isEmpty();
        assertThat(Volumes.get(volume, 5)).hasValue(HELLO);
        byte[] all = Volumes.bytes(targetDisk, Volumes.FILES.dat());
        ByteBuffer stored = ByteBuffer.wrap(
                        all,
                        all.length - record.bytes().remaining(),
                        record.bytes().remaining())
                .slice();
        ByteBuffer sent = ByteBuffer.allocate(record.bytes().remaining()).put(record.bytes());
        if (version == RecordVersion.V3) {
            int timeAt = 16 + record.bodyBytes() + 4;
            assertThat(stored.getLong(timeAt)).isGreaterThan(sent.getLong(timeAt));
            sent.putLong(timeAt, stored.getLong(timeAt));
        }
        assertThat(stored).isEqualTo(sent.flip());
    }

    @Test
    void replacesExistingRecordRegardlessOfCookie() throws IOException {
        RawRecord record = record(RecordVersion.V3, draft(5, 7, HELLO));
        Volume volume = Volumes.create(targetDisk);
        Volumes.put(volume, 5, 1, HELLO);
        assertThat(append(volume, 5, record)).isInstanceOf(AppendResult.Stored.class);
        assertThat(metadata(volume, 5).cookie()).isEqualTo(Volumes.cookie(7));
        assertThat(metadata(volume, 5).name()).isEqualTo("a.txt");
        volume.delete(Volumes.key(5), Optional.empty(), Durability.PROCESS_DEATH);
        assertThat(append(volume, 5, record)).isInstanceOf(AppendResult.Stored.class);
        assertThat(Volumes.get(volume, 5)).hasValue(HELLO);
    }

    private static NeedleMetadata metadata(Volume volume, long key) throws IOException {
        try (FindResult.Hit hit = (FindResult.Hit) volume.find(Volumes.key(key))) {
            return hit.needle().readRecord().metadata();
        }
    }

    /** The record is stored under the requested key; with a different key in its header, it would look corrupt. */
    @Test
    void rewritesKeyWhenStoredUnderAnotherKey() throws IOException {
        RawRecord record = record(RecordVersion.V3, draft(5, 7, HELLO));
        Volume volume = Volumes.create(targetDisk);
        assertThat(append(volume, 6, record)).isInstanceOf(AppendResult.Stored.class);
        volume.unmount(false);
        volume = Volumes.open(targetDisk);
        assertThat(volume.readOnly().reasons()).isEmpty();
        assertThat(Volumes.get(volume, 6)).hasValue(HELLO);
        assertThat(metadata(volume, 6).key()).isEqualTo(Volumes.key(6));
        assertThat(Volumes.get(volume, 5)).isEmpty();
    }

    @Test
    void repairsCorruptRecord() throws IOException {
        RawRecord record = record(RecordVersion.V3, draft(5, 7, HELLO));
        Volume volume = Volumes.create(targetDisk);
        assertThat(append(volume, 5, record)).isInstanceOf(AppendResult.Stored.class);
        Volumes.put(volume, 6, 1, HELLO);
        volume.unmount(true);
        int repaired = 0;
        for (int at : new int[] {12, 30, 40}) {
            byte[] dat = Volumes.bytes(targetDisk, Volumes.FILES.dat());
            dat[at] ^= 1;
            MemoryDisk corrupt = Volumes.disk();
            Volumes.write(corrupt, Volumes.FILES.dat(), dat);
            Volumes.write(corrupt, Volumes.FILES.idx(), Volumes.bytes(targetDisk, Volumes.FILES.idx()));
            Volume opened = Volumes.open(corrupt);
            if (!opened.readOnly().isWritable()) {
                assertThat(append(opened, 5, record)).as("byte %d", at).isInstanceOf(AppendResult.ReadOnly.class);
                continue;
            }
            assertThatThrownBy(() -> Volumes.get(opened, 5)).isInstanceOf(CorruptRecordException.class);
            assertThat(append(opened, 5, record)).as("byte %d", at).isInstanceOf(AppendResult.Stored.class);
            assertThat(Volumes.get(opened, 5)).hasValue(HELLO);
            repaired++;
        }
        assertThat(repaired)
                .as("opening detects a corrupt header, but not corruption in checksummed data")
                .isEqualTo(2);
    }

    @ParameterizedTest
    @EnumSource
    void recordWithoutBodyIsEmptyFile(RecordVersion version) throws IOException {
        RawRecord record = record(version, draft(5, 7, new byte[0]));
        Volumes.createFiles(targetDisk, version);
        Volume volume = Volumes.open(targetDisk);
        assertThat(append(volume, 5, record)).isInstanceOf(AppendResult.Stored.class);
        assertThat(append(volume, 5, record)).isInstanceOf(AppendResult.Unchanged.class);
        volume.unmount(true);
        targetDisk.delete(Volumes.FILES.idx());
        volume = Volumes.open(targetDisk);
        assertThat(Volumes.get(volume, 5)).as("also after an index rebuild").hasValue(new byte[0]);
    }

    @Test
    void rejectsIncompleteRecords() throws IOException {
        RawRecord record = record(RecordVersion.V3, draft(5, 7, HELLO));
        byte[] bytes = new byte[record.bytes().remaining()];
        record.bytes().get(bytes);
        int body = record.bodyBytes();
        assertThatThrownBy(() -> check(bytes, body + 1)).hasMessageContaining("needle_blob at 0");
        assertThatThrownBy(() -> check(bytes, -1)).isInstanceOf(CorruptRecordException.class);
        assertThatThrownBy(() -> check(new byte[15], body)).hasMessageContaining("too short: got 15 bytes");
        for (int length = 0; length < 16 + body + 12; length++) {
            byte[] cut = Arrays.copyOf(bytes, length);
            assertThatThrownBy(() -> check(cut, body))
                    .as("truncated to %d", length)
                    .isInstanceOf(CorruptRecordException.class);
        }
        for (int at = 20; at < 20 + HELLO.length; at++) {
            byte[] corrupt = bytes.clone();
            corrupt[at] ^= 0x10;
            assertThatThrownBy(() -> check(corrupt, body)).as("byte %d", at).hasMessageContaining("checksum");
        }
        Volumes.createFiles(targetDisk, RecordVersion.V2);
        Volume older = Volumes.open(targetDisk);
        assertThatThrownBy(() -> append(older, 5, record)).hasMessageContaining("version");
        assertThat(older.stats().datBytes()).isEqualTo(8);
        older.markReadOnly(false, false);
        assertThat(append(older, 5, record)).isInstanceOf(AppendResult.ReadOnly.class);
    }

    private static void check(byte[] bytes, int bodyBytes) throws CorruptRecordException {
        RawRecord.of(ByteBuffer.wrap(bytes), RecordVersion.V3, bodyBytes, Path.of("needle_blob"), 0);
    }

    @Test
    void readsOnlyAtRecordOffsets() throws IOException {
        Volume volume = Volumes.create(targetDisk);
        Volumes.put(volume, 5, 7, HELLO);
        int body = Volumes.draft(5, 7, HELLO).bodyBytes(RecordVersion.V3);
        long deletionAt = volume.stats().datBytes();
        volume.delete(Volumes.key(5), Optional.of(Volumes.cookie(7)), Durability.PROCESS_DEATH);
        assertThat(volume.records().recordAt(8, body).orElseThrow().metadata().key())
                .isEqualTo(Volumes.key(5));
        RawRecord deletion = volume.records().recordAt(deletionAt, -1).orElseThrow();
        assertThat(deletion.metadata().cookie()).isEqualTo(Volumes.cookie(7));
        assertThat(deletion.metadata().appendEpochNanos()).isPositive();
        long[][] wrong = {
            {0, body},
            {-8, body},
            {16, body},
            {12, body},
            {8, body + 1},
            {8, 0},
            {1 << 20, body},
            {Long.MAX_VALUE - 7, body},
            {8, Integer.MAX_VALUE},
            {deletionAt + 32, 0}
        };
        for (long[] each : wrong) {
            assertThatThrownBy(() -> volume.records().recordAt(each[0], (int) each[1]))
                    .as("%d, %d", each[0], each[1])
                    .isInstanceOf(CorruptRecordException.class);
        }
    }
}
