package dev.kelpfs.storage.repair;

import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.storage.index.IndexEntry;
import dev.kelpfs.storage.index.IndexFile;
import dev.kelpfs.storage.index.NeedleIndex;
import dev.kelpfs.storage.index.RowBatch;
import dev.kelpfs.storage.index.VolumeCounters;
import dev.kelpfs.storage.needle.RecordVersion;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Semaphore;

/**
 * Replays an index file into memory, with later rows replacing earlier ones (docs/protocol/disk-format.md, Index file).
 * Also collects the data needed by the checks that run when a volume is opened.
 */
public final class IndexReplay {
    /** Upper bound on concurrent index loads. Loading is CPU-bound, so more loads than CPUs would only waste memory. */
    private static final int MAX_LOADERS = 16;

    private static final Semaphore LOADERS =
            new Semaphore(Math.min(MAX_LOADERS, Runtime.getRuntime().availableProcessors()));

    /** Minimum number of rows for which an index load uses a second thread, if a CPU is idle. */
    private static final int PARALLEL_LOAD_ROWS = 100_000;

    private static final int RECENT_ROWS = 128;
    private static final int MAX_SUSPECTS = 512;

    private final NeedleIndex index;
    private final VolumeCounters counters;
    private final RecordVersion version;
    private final long datBytes;

    /** Key and entry of the row whose record has the highest end offset; 0 if no row points to a record. */
    private long lastKey;

    private long lastEntry;
    private long lastOffset;
    private long end;

    /** Entry and offset of the last stored file; 0 if there is none. */
    private long lastFileEntry;

    private long lastFileOffset;

    /** The first row whose record extends past the end of the data file. */
    private long beyondKey;

    private long beyondEntry;

    /** True if a row is invalid, meaning that the file system lost part of the file. */
    private boolean holes;

    private long rows;

    /** Number of tombstone rows without a delete marker that precede the first row that points to a record. */
    private long leadingDeletions;

    private long firstOffset = Long.MAX_VALUE;

    /** True if every record starts after the previous row's record. */
    private boolean ascending = true;

    /** The previous row, where its record ends, and whether it is contiguous with its predecessor. */
    private long previousKey;

    private long previousEntry;
    private long previousEnd;
    private boolean previousContinues = true;

    /** Samples to verify against the data file: the most recent rows and the most recent suspicious rows. */
    private final RowSamples recent = new RowSamples(RECENT_ROWS);

    private final RowSamples suspects = new RowSamples(MAX_SUSPECTS);

    IndexReplay(NeedleIndex index, VolumeCounters counters, RecordVersion version, long datBytes) {
        this.index = index;
        this.counters = counters;
        this.version = version;
        this.datBytes = datBytes;
    }

    /**
     * Replays the whole file, blocking while too many other loads are running.
     *
     * @param totalRows the number of rows in the file
     */
    void run(DiskFile idx, long totalRows) throws IOException {
        if (totalRows == 0) return;
        int threads = acquirePermits(LOADERS, totalRows);
        try (RowBatch batch = new RowBatch(index, totalRows, threads > 1, this::count)) {
            IndexFile.walk(idx, 0, totalRows, (_, keyBits, entry) -> {
                if (track(keyBits, entry)) batch.add(keyBits, entry);
            });
            rows = totalRows;
        } finally {
            LOADERS.release(threads);
        }
        sample(datBytes);
    }

    /**
     * Acquires one permit, blocking if necessary. A large load also takes a second permit if one is free and no other
     * load is waiting.
     */
    static int acquirePermits(Semaphore free, long rows) {
        free.acquireUninterruptibly();
        return rows > PARALLEL_LOAD_ROWS && !free.hasQueuedThreads() && free.tryAcquire() ? 2 : 1;
    }

    private void count(long keyBits, long entry, long before) {
        if (IndexEntry.isLive(entry)) {
            counters.put(keyBits, IndexEntry.bodyBytes(entry), before);
        } else {
            counters.delete(keyBits, before);
        }
    }

    /** Updates the consistency check state with the next row, in file order. Returns false if the row is invalid. */
    private boolean track(long keyBits, long entry) {
        long offset = IndexEntry.offset(entry);
        int bodyBytes = IndexEntry.bodyBytes(entry);
        if (bodyBytes < IndexEntry.DELETED_BODY_BYTES || (offset == 0 && bodyBytes != IndexEntry.DELETED_BODY_BYTES)) {
            holes = true;
            return false;
        }
        boolean wrapped = isWrapped(offset, bodyBytes);
        if (wrapped) offset = end;
        if (offset == 0) {
            if (end == 0) leadingDeletions++;
            return true;
        }
        firstOffset = Math.min(firstOffset, offset);
        sample(offset);
        ascending &= offset >= end;
        long recordEnd = offset + version.recordBytes(bodyBytes);
        previousContinues = previousEntry == 0 || previousEnd == offset;
        previousKey = keyBits;
        previousEntry = wrapped ? 0 : entry;
        previousEnd = recordEnd;
        // Missing padding is harmless.
        if (recordEnd - version.paddingBytes(Math.max(0, bodyBytes)) > datBytes && beyondEntry == 0) {
            beyondKey = keyBits;
            beyondEntry = entry;
        }
        if (bodyBytes != IndexEntry.DELETED_BODY_BYTES && offset >= lastFileOffset) {
            lastFileEntry = entry;
            lastFileOffset = offset;
        }
        if (recordEnd > end) {
            end = recordEnd;
            lastKey = keyBits;
            lastEntry = entry;
            lastOffset = offset;
        }
        return true;
    }

    /**
     * Returns whether the row describes a delete marker whose offset exceeded the index's offset limit and wrapped
     * around to 0.
     */
    private boolean isWrapped(long offset, int bodyBytes) {
        return bodyBytes == IndexEntry.DELETED_BODY_BYTES
                && end >= IndexEntry.OFFSET_LIMIT_BYTES
                && offset == end - IndexEntry.OFFSET_LIMIT_BYTES
                && end < datBytes;
    }

    // A row that is not contiguous with the next may be corrupt, and an empty file's row may be a torn tombstone row.
    private void sample(long next) {
        if (previousEntry == 0) return;
        boolean contiguous = previousContinues && previousEnd == next;
        recent.add(previousKey, previousEntry, contiguous);
        if (!contiguous || IndexEntry.bodyBytes(previousEntry) == 0)
            suspects.add(previousKey, previousEntry, contiguous);
    }

    /**
     * Compares roughly the last hundred rows, plus the suspicious ones, with their records. Files sorted by other tools
     * have many suspicious rows, so only the last few hundred are checked.
     */
    public IndexCheck check(DiskFile dat, Path path, DiskFile idx) throws IOException {
        IndexCheck check = new IndexCheck(dat, path, version, index);
        check.compare(suspects);
        check.compare(recent);
        check.decide(idx);
        return check;
    }

    /** Returns whether the rows are in record order. */
    public boolean isAscending() {
        return ascending;
    }

    /**
     * Returns whether the index starts with tombstone rows that point to no record, while the first record in the data
     * file is not indexed. An old SeaweedFS bug overwrote the first index rows with such tombstone rows.
     */
    public boolean lacksFirstRecords(long firstRecordAt) {
        return leadingDeletions > 0 && firstOffset > firstRecordAt && firstRecordAt < datBytes;
    }

    /** Returns whether any row is invalid. */
    public boolean hasHoles() {
        return holes;
    }

    /** Applies a row that was appended to the file. */
    void added(long keyBits, long entry) {
        rows++;
        if (track(keyBits, entry)) count(keyBits, entry, index.apply(keyBits, entry));
    }

    /** Returns the number of rows in the file. */
    public long rows() {
        return rows;
    }

    /** Returns whether at least one row refers to a record. */
    public boolean hasRecords() {
        return end != 0;
    }

    /** Returns the end offset of the last indexed record. */
    public long end() {
        return end;
    }

    public long lastKey() {
        return lastKey;
    }

    public long lastEntry() {
        return lastEntry;
    }

    /**
     * Returns the entry of the file record with the highest offset, even if the file was overwritten or deleted, or 0
     * if there is none.
     */
    public long lastFileEntry() {
        return lastFileEntry;
    }

    /** Returns the start offset of the last indexed record. */
    public long lastOffset() {
        return lastOffset;
    }

    public boolean reachesBeyond() {
        return beyondEntry != 0;
    }

    public long beyondKey() {
        return beyondKey;
    }

    public long beyondEntry() {
        return beyondEntry;
    }
}
