package dev.kelpfs.storage.volume;

import static dev.kelpfs.storage.volume.Volumes.FILES;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.disk.faulty.FaultPlan;
import dev.kelpfs.disk.faulty.FaultyDisk;
import dev.kelpfs.disk.faulty.PowerLossEnumerator;
import dev.kelpfs.disk.memory.MemoryDisk;
import dev.kelpfs.storage.index.IndexRow;
import dev.kelpfs.storage.needle.NeedleHeader;
import dev.kelpfs.storage.needle.RecordVersion;
import dev.kelpfs.storage.vacuum.CommitResult;
import dev.kelpfs.storage.vacuum.CompactOptions;
import dev.kelpfs.storage.vacuum.CompactResult;
import dev.kelpfs.storage.vacuum.Vacuum;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests complete records that follow a torn one, as after a power loss when neither was synced. */
class TornTailTest {
    private static final byte[] FIRST = "was synced".getBytes(StandardCharsets.UTF_8);
    private static final byte[] LAST = "was written last".getBytes(StandardCharsets.UTF_8);

    private final MemoryDisk disk = Volumes.disk();
    private byte[] dat;
    /** Offsets of the second and the third record. */
    private int second;

    private int third;

    /** Writes three records, the second with the given data. */
    private void write(RecordVersion version, byte[] data) throws IOException {
        Volumes.createFiles(disk, version);
        Volume volume = Volumes.open(disk);
        Volumes.put(volume, 1, 1, FIRST);
        second = (int) volume.stats().datBytes();
        Volumes.put(volume, 2, 1, data);
        third = (int) volume.stats().datBytes();
        Volumes.put(volume, 3, 1, LAST);
        volume.unmount(true);
        dat = Volumes.bytes(disk, FILES.dat());
    }

    private Volume openWithRows(int... rows) throws IOException {
        leaveRows(rows);
        return Volumes.open(disk);
    }

    private void leaveRows(int... rows) throws IOException {
        byte[] idx = Volumes.bytes(disk, FILES.idx());
        ByteBuffer left = ByteBuffer.allocate(rows.length * IndexRow.BYTES);
        for (int row : rows) left.put(idx, row * IndexRow.BYTES, IndexRow.BYTES);
        Volumes.write(disk, FILES.idx(), left.array());
        Volumes.write(disk, FILES.dat(), dat);
    }

    @ParameterizedTest
    @EnumSource
    void keepsRecordsAfterTornRecordOfKnownLength(RecordVersion version) throws IOException {
        write(version, new byte[500]);
        dat[second + 100] ^= 1;
        Volume volume = openWithRows(0);
        assertThat(volume.readOnly().reasons()).isEmpty();
        assertThat(Volumes.get(volume, 1)).hasValue(FIRST);
        assertThat(Volumes.get(volume, 2)).isEmpty();
        assertThat(Volumes.get(volume, 3)).hasValue(LAST);
        volume.unmount(true);
        assertThat(Volumes.bytes(disk, FILES.dat())).isEqualTo(dat);
        assertVacuumRemovesHole();
    }

    private void assertVacuumRemovesHole() throws IOException {
        Vacuum vacuum = new Vacuum(() -> 0, _ -> {});
        Volume volume = Volumes.open(disk);
        assertThat(vacuum.compact(volume, CompactOptions.DEFAULT, _ -> {})).isInstanceOf(CompactResult.Compacted.class);
        assertThat(vacuum.commit(volume)).isInstanceOf(CommitResult.Committed.class);
        assertThat(Volumes.get(volume, 1)).hasValue(FIRST);
        assertThat(Volumes.get(volume, 2)).isEmpty();
        assertThat(Volumes.get(volume, 3)).hasValue(LAST);
        volume.unmount(true);
        assertThat(Volumes.bytes(disk, FILES.dat())).hasSize(second + dat.length - third);
    }

    @ParameterizedTest
    @EnumSource
    void keepsIndexedRecordsAfterTornRecord(RecordVersion version) throws IOException {
        write(version, new byte[500]);
        Arrays.fill(dat, second, second + 64, (byte) 0);
        Volume volume = openWithRows(0, 2);
        assertThat(volume.readOnly().reasons()).isEmpty();
        assertThat(Volumes.get(volume, 2)).isEmpty();
        assertThat(Volumes.get(volume, 3)).hasValue(LAST);
        volume.unmount(true);
        assertThat(Volumes.bytes(disk, FILES.dat())).isEqualTo(dat);
        assertVacuumRemovesHole();
    }

    /**
     * The torn record's data came from a client and may contain a complete record for another key, with a valid
     * checksum.
     */
    @ParameterizedTest
    @EnumSource
    void truncatesAndSavesOtherRecordsAfterTornRecord(RecordVersion version) throws IOException {
        write(version, new byte[100]);
        byte[] forged = Arrays.copyOfRange(dat, third, dat.length);
        ByteBuffer.wrap(forged).putLong(4, 1);
        byte[] upload = new byte[600];
        // Place it at every boundary, wherever the data starts.
        for (int at = 64; at + forged.length + 8 <= upload.length; at += forged.length) {
            System.arraycopy(forged, 0, upload, at, forged.length);
        }
        for (int shift = 0; shift < 8; shift++) {
            TornTailTest forgedRecord = new TornTailTest();
            byte[] shifted = new byte[600];
            System.arraycopy(upload, 0, shifted, shift, upload.length - shift);
            forgedRecord.write(version, shifted);
            byte[] torn = forgedRecord.dat;
            Arrays.fill(torn, forgedRecord.second, forgedRecord.second + 40, (byte) 0);
            Volume volume = forgedRecord.openWithRows(0);
            assertThat(volume.readOnly().reasons()).isEmpty();
            assertThat(Volumes.get(volume, 1)).as("shifted by %d", shift).hasValue(FIRST);
            assertThat(Volumes.get(volume, 3)).isEmpty();
            volume.unmount(true);
            assertThat(Volumes.bytes(forgedRecord.disk, FILES.dat()))
                    .isEqualTo(Arrays.copyOf(torn, forgedRecord.second));
            assertThat(Volumes.bytes(forgedRecord.disk, FILES.truncatedTail(forgedRecord.second)))
                    .isEqualTo(Arrays.copyOfRange(torn, forgedRecord.second, torn.length));
        }
    }

    /**
     * Without its mark, an empty file looks like a delete, and a power loss can destroy a new volume's entire index.
     */
    @Test
    void unmarkedEmptyUploadDoesNotDeleteEarlierContent() throws IOException {
        Volumes.createFiles(disk, RecordVersion.V3);
        Volume volume = Volumes.open(disk);
        Volumes.put(volume, 1, 1, FIRST);
        Volumes.put(volume, 1, 1, new byte[0]);
        volume.unmount(true);
        dat = Volumes.bytes(disk, FILES.dat());
        Arrays.fill(dat, dat.length - Integer.BYTES, dat.length, (byte) 0);
        assertThat(Volumes.get(openWithRows(), 1)).hasValue(FIRST);
    }

    @Test
    void removedTailSurvivesPowerLoss() throws IOException {
        write(RecordVersion.V3, new byte[100]);
        Arrays.fill(dat, second, second + 40, (byte) 0);
        byte[] tail = Arrays.copyOfRange(dat, second, dat.length);
        leaveRows(0);
        for (int crash = 1; ; crash++) {
            FaultyDisk repairing =
                    new FaultyDisk(Volumes.disk(disk.directories(), disk.snapshot()), FaultPlan.crashAt(crash, 9));
            try {
                Volumes.open(repairing).unmount(false);
            } catch (IOException e) {
                if (!repairing.hasCrashed()) throw e;
            }
            PowerLossEnumerator losses = new PowerLossEnumerator();
            do {
                MemoryDisk left = repairing.afterPowerLoss(losses);
                boolean cut = left.exists(FILES.truncatedTail(second))
                        && Arrays.equals(Volumes.bytes(left, FILES.truncatedTail(second)), tail);
                assertThat(cut || Arrays.equals(Volumes.bytes(left, FILES.dat()), dat))
                        .as("crash in call %d", crash)
                        .isTrue();
            } while (losses.next());
            if (!repairing.hasCrashed()) return;
        }
    }

    /**
     * In what remains of a file after a power loss, some bytes can look like a header whose record ends where others
     * look like a delete marker.
     */
    @Test
    void ignoresInvalidRecordsInGap() throws IOException {
        // A record's data starts at byte 20, so four more bytes reach a boundary.
        ByteBuffer data = ByteBuffer.allocate(300).position(4);
        int claimedBytes = (int) RecordVersion.V3.recordBytes(24);
        data.putInt(5).putLong(9).putInt(24).position(4 + claimedBytes);
        data.putInt(0).putLong(1).putInt(0).putInt(7).putLong(1L << 40).putInt(0);
        write(RecordVersion.V3, data.array());
        Arrays.fill(dat, second, second + NeedleHeader.BYTES, (byte) 0);
        Volumes.write(disk, FILES.dat(), dat);
        disk.delete(FILES.idx());
        Volume opened = Volumes.open(disk);
        assertThat(Volumes.get(opened, 1)).hasValue(FIRST);
        opened.unmount(true);
    }
}
