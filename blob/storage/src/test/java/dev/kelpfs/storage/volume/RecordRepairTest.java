package dev.kelpfs.storage.volume;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.disk.memory.MemoryDisk;
import dev.kelpfs.storage.needle.NeedleDraft;
import dev.kelpfs.storage.needle.NeedleHeader;
import dev.kelpfs.storage.needle.RecordVersion;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Replaces a corrupt record with that of another replica, which may be stale. */
class RecordRepairTest {
    private static final byte[] OLD = "first content".getBytes(StandardCharsets.UTF_8);
    private static final byte[] NEW = "later content".getBytes(StandardCharsets.UTF_8);
    private static final int BODY_BYTES = draft(NEW).bodyBytes(RecordVersion.V3);
    private static final int RECORD_BYTES = (int) RecordVersion.V3.recordBytes(BODY_BYTES);
    private static final int DATA_AT = 22;

    private MemoryDisk disk = Volumes.disk();

    @Test
    void acceptsOnlySameVersionAfterAnyBitFlip() throws IOException {
        for (int bit = 0; bit < (NeedleHeader.BYTES + BODY_BYTES + Integer.BYTES) * 8; bit++) {
            int flipped = bit;
            // Without an older record, only the checksums reveal that the other replica is stale.
            Volume volume = corruptVolume(record -> record[flipped / 8] ^= (byte) (1 << flipped % 8), NEW);
            assertThat(restore(volume, OLD)).as("bit %d", bit).isEmpty();
            assertRepairs(volume);
        }
    }

    @Test
    void rejectsStaleVersionIfOnlyTheStartOfTheRecordIsLost() throws IOException {
        Volume volume = corruptVolume(record -> Arrays.fill(record, 0, DATA_AT + 4, (byte) 0), NEW);
        assertThat(restore(volume, OLD)).isEmpty();
        assertRepairs(volume);
    }

    @Test
    void rejectsOverwrittenVersionIfChecksumIsLostToo() throws IOException {
        Volume volume = corruptVolume(record -> Arrays.fill(record, (byte) 0), OLD, NEW);
        assertThat(restore(volume, OLD)).isEmpty();
        assertRepairs(volume);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void repairsVolumeThatIsMarkedReadOnly(boolean canDelete) throws IOException {
        Volume volume = corruptVolume(record -> record[DATA_AT] ^= 1, NEW);
        volume.markReadOnly(canDelete, true);
        assertRepairs(volume);
        assertThat(Volumes.put(volume, 6, 1, NEW)).isInstanceOf(AppendResult.ReadOnly.class);
    }

    @ParameterizedTest
    @ValueSource(ints = {11, DATA_AT})
    void repairsRecordThatMadeVolumeReadOnlyAtStartup(int at) throws IOException {
        corruptVolume(record -> record[at] ^= 0x40, OLD, NEW).unmount(true);
        Volume volume = Volumes.open(disk);
        assertThat(volume.readOnly().reasons()).containsOnlyKeys(ReadOnlyCause.CORRUPT);
        assertRepairs(volume);
        volume.unmount(true);
        assertThat(Volumes.open(disk).readOnly().reasons()).isEmpty();
    }

    @Test
    void appendsNothingWhereIndexedRecordsAreMissing() throws IOException {
        corruptVolume(_ -> {}, NEW).unmount(true);
        try (DiskFile dat = disk.open(Volumes.FILES.dat(), Disk.Open.READ_WRITE)) {
            dat.truncate(DATA_AT);
        }
        assertThat(restore(Volumes.open(disk), NEW)).containsInstanceOf(AppendResult.ReadOnly.class);
    }

    /** Stores the versions of one file in a new volume, and corrupts the last record. */
    private Volume corruptVolume(Consumer<byte[]> corruption, byte[]... versions) throws IOException {
        disk = Volumes.disk();
        Volume volume = Volumes.create(disk);
        for (byte[] version : versions) volume.append(draft(version), Durability.PROCESS_DEATH);
        byte[] all = Volumes.bytes(disk, Volumes.FILES.dat());
        byte[] record = Arrays.copyOfRange(all, all.length - RECORD_BYTES, all.length);
        corruption.accept(record);
        try (DiskFile dat = disk.open(Volumes.FILES.dat(), Disk.Open.READ_WRITE)) {
            dat.write(ByteBuffer.wrap(record), all.length - RECORD_BYTES);
        }
        return volume;
    }

    private static void assertRepairs(Volume volume) throws IOException {
        assertThat(restore(volume, NEW)).containsInstanceOf(AppendResult.Stored.class);
        assertThat(Volumes.get(volume, 5)).hasValue(NEW);
    }

    private static Optional<AppendResult> restore(Volume volume, byte[] content) throws IOException {
        return volume.records().restore(Volumes.key(5), Volumes.raw(RecordVersion.V3, draft(content)));
    }

    private static NeedleDraft draft(byte[] content) {
        return Volumes.draft(5, 7, content);
    }
}
