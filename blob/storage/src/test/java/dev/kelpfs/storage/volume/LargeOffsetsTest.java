package dev.kelpfs.storage.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.core.Ttl;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.Disk.Open;
import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.disk.real.RealDisk;
import dev.kelpfs.storage.files.LargeIndexRows;
import dev.kelpfs.storage.files.VolumeFiles;
import dev.kelpfs.storage.files.VolumeRejectedException;
import dev.kelpfs.storage.needle.NeedleDraft;
import dev.kelpfs.storage.needle.RecordEncoder;
import dev.kelpfs.storage.needle.RecordVersion;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests volumes from SeaweedFS's large-disk build whose info file does not declare that format. */
class LargeOffsetsTest {
    /**
     * The example from docs/protocol/disk-format.md, Worked examples; key abcd, unit 312345678 (hexadecimal), size 100.
     */
    private static final byte[] ROW =
            HexFormat.ofDelimiter(" ").parseHex("00 00 00 00 00 00 ab cd 12 34 56 78 03 00 00 00 64");

    private static final long OFFSET = 105_522_574_272L;

    @TempDir
    private Path directory;

    private final Disk disk = RealDisk.create();

    /** Creates a volume whose sparse data file has one record at the given offset. */
    private VolumeFiles volume(long recordAt) throws IOException {
        VolumeFiles files = new VolumeFiles(Volumes.FILES.name(), directory, directory);
        VolumeOpener.create(Volumes.context(disk), files, ReplicaPlacement.SINGLE, Ttl.NONE, 0)
                .unmount(true);
        disk.delete(files.vif());
        NeedleDraft draft = NeedleDraft.of(Volumes.key(0xabcd), Volumes.cookie(1))
                .data(ByteBuffer.wrap(new byte[95]))
                .build();
        assertThat(draft.bodyBytes(RecordVersion.V3)).isEqualTo(100);
        try (DiskFile dat = disk.open(files.dat(), Open.READ_WRITE)) {
            dat.write(new RecordEncoder(RecordVersion.V3).encode(draft, Volumes.cookie(1), 1), recordAt);
        }
        Volumes.write(disk, files.idx(), ROW);
        return files;
    }

    @Test
    void detectsFiveByteOffsetAndLeavesVolumeUntouched() throws IOException {
        VolumeFiles files = volume(OFFSET);
        // Check this first: treating the index as corrupt would trigger a scan of the entire sparse file.
        assertThat(isRecognized(files)).isTrue();
        assertThatThrownBy(() -> VolumeOpener.open(Volumes.context(disk), files))
                .isInstanceOf(VolumeRejectedException.class)
                .hasMessageContaining(files.idx().toString())
                .hasMessageContaining("5-byte offsets (large-disk build)")
                .hasMessageContaining("this server supports only 4-byte offsets")
                .hasMessageContaining("serve the volume with the server that wrote it");
        assertThat(Volumes.bytes(disk, files.idx())).isEqualTo(ROW);
        assertThat(disk.exists(files.vif())).as("no other file is written").isFalse();
    }

    @Test
    void requiresRecordAtFiveByteOffset() throws IOException {
        // The same row without its high byte: nothing in the index matches, so it is treated as a corrupt index with
        // regular rows.
        VolumeFiles files = volume(OFFSET - (3L << 32) * RecordVersion.UNIT_BYTES);
        assertThat(isRecognized(files)).isFalse();
    }

    private boolean isRecognized(VolumeFiles files) throws IOException {
        try (DiskFile idx = disk.open(files.idx(), Open.READ);
                DiskFile dat = disk.open(files.dat(), Open.READ)) {
            return LargeIndexRows.areUsedIn(idx, dat);
        }
    }
}
