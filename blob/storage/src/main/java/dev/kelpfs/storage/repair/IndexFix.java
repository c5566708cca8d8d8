package dev.kelpfs.storage.repair;

import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.Disk.Open;
import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.storage.files.ReadOnlyDat;
import dev.kelpfs.storage.files.VolumeFiles;
import dev.kelpfs.storage.files.VolumeRejectedException;
import dev.kelpfs.storage.index.IndexEntry;
import dev.kelpfs.storage.index.IndexFile;
import dev.kelpfs.storage.index.IndexRow;
import dev.kelpfs.storage.index.NeedleIndex;
import dev.kelpfs.storage.index.VolumeCounters;
import dev.kelpfs.storage.repair.IndexRebuild.ScanObserver;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Rebuilds a volume's index file from its data file, for offline tools. The volume must not be served, so the caller
 * must hold the directory lock. The data file is only read, and the old index stays in place until the new one is
 * complete and durable. The old index also disambiguates bodiless records that could be either live empty files or
 * deletions.
 */
public final class IndexFix {
    private static final int CHUNK_ROWS = 4096;

    private final RandomGenerator random;
    private final Disk disk;
    private final VolumeFiles files;

    private IndexFix(Disk disk, RandomGenerator random, VolumeFiles files) {
        this.disk = disk;
        this.random = random;
        this.files = files.located(disk);
    }

    /**
     * Rebuild options.
     *
     * @param withDeletions whether to also write rows for deletions and for deleted or overwritten records; otherwise
     *     only live rows, and the rows after the last live one, are written
     * @param allowCorruption whether to rebuild even if parts of the data file are corrupt; a corrupt record keeps its
     *     row if its key is known
     */
    public record Options(boolean withDeletions, boolean allowCorruption) {}

    /**
     * The findings of a rebuild.
     *
     * @param rows number of rows in the new index file
     * @param liveNeedles number of live needles in the new index file
     * @param deadRecords number of overwritten or deleted records in the data file
     * @param guesses number of bodiless records that were assumed to be deletions for lack of an old index, although
     *     they might be live empty files
     * @param corruptions number of regions inside the data file without a valid record
     * @param messages human-readable descriptions of the first few corrupt regions
     * @param tornBytes trailing bytes that do not form a complete record, as after a crash; the next server start
     *     truncates them and saves them to a file
     */
    public record Findings(
            long rows,
            long liveNeedles,
            long deadRecords,
            long guesses,
            long corruptions,
            List<String> messages,
            long tornBytes) {
        public Findings {
            messages = List.copyOf(messages);
        }
    }

    /** The result of a rebuild. */
    public sealed interface Result {
        /** The new index file is durably in place. */
        record Rebuilt(Findings findings) implements Result {}

        /** The data file is corrupt and {@code allowCorruption} is not set. The old index file is still in place. */
        record Corrupt(Findings findings) implements Result {}
    }

    /**
     * Rebuilds the index file; may take a long time.
     *
     * @throws VolumeRejectedException if the volume does not exist or its format is unsupported
     * @throws IOException on a disk error, in which case the old index file is still in place
     */
    public static Result run(
            Disk disk, RandomGenerator random, VolumeFiles files, Options options, ScanObserver observer)
            throws IOException {
        return new IndexFix(disk, random, files).run(options, observer);
    }

    private Result run(Options options, ScanObserver observer) throws IOException {
        try (ReadOnlyDat dat = ReadOnlyDat.open(disk, files);
                NeedleIndex index = new NeedleIndex(random.nextLong())) {
            RebuildReport report = IndexRebuild.stage(
                    disk, files, dat.file(), dat.version(), dat.superblock().firstRecordAt(), Long.MAX_VALUE, observer);
            VolumeCounters counters = new VolumeCounters();
            try (DiskFile staged = disk.open(files.stagedIdx(), Open.READ_WRITE)) {
                new IndexReplay(index, counters, dat.version(), dat.file().size())
                        .run(staged, staged.size() / IndexRow.BYTES);
                if (report.corruptions() > 0 && !options.allowCorruption()) {
                    return new Result.Corrupt(findings(report.rows(), index, counters, report));
                }
                long rows = options.withDeletions() ? report.rows() : keepLive(staged, index);
                Findings findings = findings(rows, index, counters, report);
                staged.sync();
                IndexRebuild.install(disk, files);
                return new Result.Rebuilt(findings);
            }
        } finally {
            disk.delete(files.stagedIdx());
        }
    }

    private static Findings findings(long rows, NeedleIndex index, VolumeCounters counters, RebuildReport report) {
        long[] live = {0};
        index.forEach((_, entry) -> {
            if (IndexEntry.isLive(entry)) live[0]++;
        });
        return new Findings(
                rows,
                live[0],
                counters.puts() - live[0],
                report.guesses(),
                report.corruptions(),
                report.messages(),
                report.tornBytes());
    }

    /**
     * Moves the live rows to the start of the file. Rows after the last live one are kept: without them, the next start
     * would mistake their records for crash leftovers, and deleted needles could reappear.
     *
     * @return the number of rows remaining
     */
    private static long keepLive(DiskFile idx, NeedleIndex index) throws IOException {
        long[] lastLive = {-1};
        long totalRows = IndexFile.walk(idx, 0, (number, keyBits, entry) -> {
            if (isLive(index, keyBits, entry)) lastLive[0] = number;
        });
        Rows kept = new Rows(idx);
        IndexFile.walk(idx, 0, totalRows, (number, keyBits, entry) -> {
            if (number > lastLive[0] || isLive(index, keyBits, entry)) kept.add(keyBits, entry);
        });
        kept.flush();
        idx.truncate(kept.written);
        return kept.written / IndexRow.BYTES;
    }

    private static boolean isLive(NeedleIndex index, long keyBits, long entry) {
        return IndexEntry.isLive(entry) && index.find(keyBits) == entry;
    }

    /** Compacts index rows in place. The write position never overtakes the read position. */
    private static final class Rows {
        private final DiskFile idx;
        private final ByteBuffer chunk = ByteBuffer.allocate(CHUNK_ROWS * IndexRow.BYTES);
        private long written;

        Rows(DiskFile idx) {
            this.idx = idx;
        }

        void add(long keyBits, long entry) throws IOException {
            if (!chunk.hasRemaining()) flush();
            IndexRow.encode(chunk, keyBits, entry);
        }

        void flush() throws IOException {
            int bytes = chunk.flip().remaining();
            if (bytes > 0) idx.write(chunk, written);
            written += bytes;
            chunk.clear();
        }
    }
}
