package dev.kelpfs.storage.repair;

import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.Disk.Open;
import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.storage.files.VolumeFiles;
import dev.kelpfs.storage.index.ExpectedKeys;
import dev.kelpfs.storage.index.IndexRow;
import dev.kelpfs.storage.index.NeedleIndex;
import dev.kelpfs.storage.index.VolumeCounters;
import dev.kelpfs.storage.needle.RecordVersion;
import java.io.IOException;
import java.util.random.RandomGenerator;

/** An open index file and its in-memory index, not yet attached to a volume's file generation. */
public record LoadedIndex(DiskFile file, NeedleIndex index, VolumeCounters counters, IndexReplay replay) {
    public static LoadedIndex load(
            Disk disk,
            RandomGenerator random,
            VolumeFiles files,
            RecordVersion version,
            long datBytes,
            boolean writable)
            throws IOException {
        DiskFile file = disk.open(files.idx(), writable ? Open.READ_WRITE : Open.READ);
        try {
            long bytes = file.size();
            long torn = bytes % IndexRow.BYTES;
            // Drop a partially written last row. If its record is complete, the row is restored from the data file.
            if (writable && torn != 0) file.truncate(bytes - torn);
            return load(random, file, bytes / IndexRow.BYTES, version, datBytes);
        } catch (IOException | RuntimeException | Error e) {
            file.close();
            throw e;
        }
    }

    private static LoadedIndex load(
            RandomGenerator random, DiskFile file, long rows, RecordVersion version, long datBytes) throws IOException {
        NeedleIndex index = new NeedleIndex(random.nextLong(), ExpectedKeys.estimate(file, rows));
        try {
            VolumeCounters counters = new VolumeCounters();
            IndexReplay replay = new IndexReplay(index, counters, version, datBytes);
            replay.run(file, rows);
            return new LoadedIndex(file, index, counters, replay);
        } catch (IOException | RuntimeException | Error e) {
            index.close();
            throw e;
        }
    }

    public void close() throws IOException {
        index.close();
        file.close();
    }
}
