package dev.kelpfs.storage.volume;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.core.Ttl;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.disk.real.RealDisk;
import dev.kelpfs.storage.files.VolumeFiles;
import dev.kelpfs.storage.files.VolumeName;
import dev.kelpfs.storage.index.IndexEntry;
import dev.kelpfs.storage.index.IndexRow;
import dev.kelpfs.storage.needle.RecordEncoder;
import dev.kelpfs.storage.needle.RecordVersion;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests repairs in a heap too small for one object per record; a volume can have hundreds of millions of records. */
class SmallHeapIT {
    private static final int DELETIONS = 300_000;
    private static final String HEAP = "-Xmx20m";

    @TempDir
    private Path directory;

    /** Opens the volume in a directory and exits with an error if it is not intact. */
    static final class OpenVolumeMain {
        private OpenVolumeMain() {}

        public static void main(String[] args) throws IOException {
            Volume volume = Volumes.open(RealDisk.create(), files(Path.of(args[0])));
            if (!volume.readOnly().isWritable())
                throw new IOException(volume.readOnly().toString());
            if (volume.stats().deleted() != DELETIONS)
                throw new IOException("only " + volume.stats().deleted() + " deletions");
            volume.unmount(false);
        }
    }

    private static VolumeFiles files(Path directory) {
        return new VolumeFiles(VolumeName.parse("7").orElseThrow(), directory, directory);
    }

    @Test
    void rebuildsIndexWithHole() throws Exception {
        open(rows -> rows.putLong(DELETIONS / 2 * IndexRow.BYTES, 0)
                .putLong(DELETIONS / 2 * IndexRow.BYTES + Long.BYTES, 0));
    }

    @Test
    void missingRowsAreAdded() throws Exception {
        open(rows -> rows.limit(IndexRow.BYTES));
    }

    private interface IndexCorruption {
        void apply(ByteBuffer rows);
    }

    private void open(IndexCorruption corruption) throws Exception {
        Disk disk = RealDisk.create();
        VolumeFiles files = files(directory);
        VolumeOpener.create(Volumes.context(disk), files, ReplicaPlacement.SINGLE, Ttl.NONE, 0)
                .unmount(false);
        RecordEncoder encoder = new RecordEncoder(RecordVersion.V3);
        ByteBuffer records = ByteBuffer.allocate(DELETIONS * (int) RecordVersion.V3.recordBytes(0));
        ByteBuffer rows = ByteBuffer.allocate(DELETIONS * IndexRow.BYTES);
        try (DiskFile dat = disk.open(files.dat(), Disk.Open.READ_WRITE);
                DiskFile idx = disk.open(files.idx(), Disk.Open.READ_WRITE)) {
            long start = dat.size();
            for (int i = 1; i <= DELETIONS; i++) {
                IndexRow.encode(rows, i, IndexEntry.of(start + records.position(), IndexEntry.DELETED_BODY_BYTES));
                records.put(encoder.encodeMarker(i, RecordEncoder.MARKER_COOKIE, 0, i));
            }
            dat.write(records.flip(), start);
            corruption.apply(rows.flip());
            idx.write(rows, 0);
        }
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        HEAP,
                        "-XX:+UseSerialGC",
                        "--enable-native-access=ALL-UNNAMED",
                        "-cp",
                        System.getProperty("java.class.path"),
                        OpenVolumeMain.class.getName(),
                        directory.toString())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor(1, TimeUnit.MINUTES)).isTrue();
        assertThat(process.exitValue()).as(output).isZero();
    }
}
