package dev.kelpfs.storage.volume;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.disk.memory.MemoryDisk;
import dev.kelpfs.storage.index.IndexRow;
import dev.kelpfs.storage.needle.NeedleHeader;
import dev.kelpfs.storage.needle.RecordVersion;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Verifies that a corrupt volume's read-only reason includes the file, offset and key, and that rejected writes report
 * it.
 */
class CorruptionReasonTest {
    private static final int KEY_OFFSET = 4;
    private static final int BODY_BYTES_OFFSET = 12;

    private final MemoryDisk disk = Volumes.disk();
    private byte[] dat;
    private byte[] idx;

    private void writeVolume(RecordVersion version) throws IOException {
        Volumes.createFiles(disk, version);
        Volume volume = Volumes.open(disk);
        for (long key = 0x1a; key <= 0x1e; key++) Volumes.put(volume, key, 1, new byte[] {1, 2, 3, 4, 5, (byte) key});
        volume.unmount(true);
        dat = Volumes.bytes(disk, Volumes.FILES.dat());
        idx = Volumes.bytes(disk, Volumes.FILES.idx());
    }

    private int offsetOf(int row) {
        return ByteBuffer.wrap(idx).getInt(row * IndexRow.BYTES + 8) * RecordVersion.UNIT_BYTES;
    }

    private String reasonAfter(int at, int flip) throws IOException {
        byte[] bad = dat.clone();
        bad[at] ^= (byte) flip;
        Volumes.write(disk, Volumes.FILES.dat(), bad);
        Volume volume = Volumes.open(disk);
        assertThat(volume.readOnly().reasons()).containsOnlyKeys(ReadOnlyCause.CORRUPT);
        String reason = volume.readOnly().writeRejection().orElseThrow();
        assertThat(Volumes.put(volume, 99, 1, new byte[] {1})).isEqualTo(new AppendResult.ReadOnly(reason));
        volume.unmount(false);
        assertThat(Volumes.bytes(disk, Volumes.FILES.dat()))
                .as("nothing is truncated")
                .isEqualTo(bad);
        return reason;
    }

    @ParameterizedTest
    @EnumSource
    void reportsCorruptLastRecord(RecordVersion version) throws IOException {
        writeVolume(version);
        int offset = offsetOf(4);
        assertThat(reasonAfter(offset + NeedleHeader.BYTES + 5, 0x10))
                .contains("/data/7.dat at " + offset, "key 1e", "checksum");
    }

    @ParameterizedTest
    @EnumSource
    void reportsHeaderThatMismatchesItsRow(RecordVersion version) throws IOException {
        writeVolume(version);
        for (int row = 0; row < 5; row++) {
            int offset = offsetOf(row);
            String key = Integer.toHexString(0x1a + row);
            assertThat(reasonAfter(offset + KEY_OFFSET + 7, 0x40))
                    .as("row %d", row)
                    .contains(
                            "/data/7.dat",
                            "/data/7.idx",
                            "the record at offset " + offset + " has key",
                            "the index has key " + key + ";");
            assertThat(reasonAfter(offset + BODY_BYTES_OFFSET + 3, 1))
                    .as("row %d", row)
                    .contains(
                            "/data/7.dat",
                            "/data/7.idx",
                            "the record at offset " + offset + " has key " + key,
                            "the index has key " + key);
        }
    }
}
