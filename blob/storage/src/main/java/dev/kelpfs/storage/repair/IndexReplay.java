package dev.kelpfs.storage.repair;

import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.storage.index.IndexEntry;
import dev.kelpfs.storage.index.IndexFile;
import dev.kelpfs.storage.index.IndexRow;
import dev.kelpfs.storage.index.NeedleIndex;
import dev.kelpfs.storage.index.RowBatch;
import dev.kelpfs.storage.index.VolumeCounters;
import dev.kelpfs.storage.needle.RecordVersion;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Semaphore;

/**
 * Reads an index file into memory, row by row; later rows replace earlier ones (docs/protocol/disk-format.md, Index
 * file). Also records what the checks at opening need.
 */
public final class IndexReplay {
    /** Loading needs the processor: more concurrent loads than processors would only take more memory. */
    private static final int MAX_LOADERS = 16;
    private static final Semaphore LOADERS = new Semaphore(Math.min(MAX_LOADERS, Runtime.getRuntime().availableProcessors()));

    /** A load of at least this many rows uses a second processor if one is idle. */
    private static final int MANY_ROWS = 100_000;

    private static final int RECENT_ROWS = 128;
    private static final int MAX_SUSPECTS = 512;

    private final NeedleIndex index;
    private final VolumeCounters counters;
    private final RecordVersion version;
    private final long datBytes;

    /** The row whose record ends last: its key and entry, 0 if no row has a record. */
    private long lastKey;
    private long lastEntry;
    private long lastOffset;
    private long end;

    /** The row of the last stored file, 0 if there is none; where its record starts. */
    private long lastFileEntry;
    private long lastFileOffset;

    /** First row whose record ends past the end of the data file. */
    private long beyondKey;
    private long beyondEntry;

    /** True if a row is invalid: the file system lost a part of the file. */
    private boolean holes;
    private long rows;

    /** Number of deletions without a marker before the first row that has a record. */
    private long leadingDeletions;
    private long firstOffset = Long.MAX_VALUE;

    /** True if every record starts after that of the previous row. */
    private boolean ascending = true;

    /** The previous row: where its record ends, and whether it starts where the one before it ends. */
    private long previousKey;
    private long previousEntry;
    private long previousEnd;
    private boolean previousContinues = true;

    /** The last rows, and the last suspicious ones. */
    private final RowSamples recent = new RowSamples(RECENT_ROWS);
    private final RowSamples suspects = new RowSamples(MAX_SUSPECTS);

    IndexReplay(NeedleIndex index, VolumeCounters counters, RecordVersion version, long datBytes) {
        this.index = index;
        this.counters = counters;
        this.version = version;
        this.datBytes = datBytes;
    }

    /**
     * Reads the whole file. Waits while too many others are being loaded.
     *
     * @param all how many rows it has
     */
    void run(DiskFile idx, long all) throws IOException {
        if (all == 0) return;
        int threads = takeThreads(LOADERS, all);
        try (RowBatch batch = new RowBatch(index, all, threads > 1, this::count)) {
            IndexFile.walk(idx, 0, all, (_, keyBits, entry) -> {
                if (note(keyBits, entry)) batch.add(keyBits, entry);
            });
            rows = all;
        } finally {
            LOADERS.release(threads);
        }
        sample(datBytes);
    }

    /** Waits for one permit. Takes a second one for many rows, if it is free and no other load waits for its first. */
    static int takeThreads(Semaphore free, long rows) {
        free.acquireUninterruptibly();
        return rows > MANY_ROWS && !free.hasQueuedThreads() && free.tryAcquire() ? 2 : 1;
    }

    private void count(long keyBits, long entry, long before) {
        if (IndexEntry.isLive(entry)) {
            counters.put(keyBits, IndexEntry.bodyBytes(entry), before);
        } else {
            counters.delete(keyBits, before);
        }
    }

    /** Records what the checks need of a row, in the order of the file; returns false if the row is invalid. */
    private boolean note(long keyBits, long entry) {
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
        // Missing padding is no loss.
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
     * True for the marker of a deletion past the largest offset that a row can express; offsets wrap around to 0
     * there.
     */
    private boolean isWrapped(long offset, int bodyBytes) {
        return bodyBytes == IndexEntry.DELETED_BODY_BYTES && end >= IndexEntry.OFFSET_LIMIT_BYTES
                && offset == end - IndexEntry.OFFSET_LIMIT_BYTES && end < datBytes;
    }

    // A row that the next one does not join may be damaged, and the row of an empty file may be the torn one of a
    // deletion.
    private void sample(long next) {
        if (previousEntry == 0) return;
        boolean inLine = previousContinues && previousEnd == next;
        recent.add(previousKey, previousEntry, inLine);
        if (!inLine || IndexEntry.bodyBytes(previousEntry) == 0) suspects.add(previousKey, previousEntry, inLine);
    }

    /**
     * Compares about the last hundred rows, and the suspicious ones, with their records. Files that other tools have
     * sorted have many suspicious rows, so only the last few hundred of them are checked.
     */
    public IndexCheck check(DiskFile dat, Path path, DiskFile idx) throws IOException {
        IndexCheck check = new IndexCheck(dat, path, version, index);
        check.compare(suspects);
        check.compare(recent);
        check.decide(idx);
        return check;
    }

    /** True if the rows are in the order of their records. */
    public boolean isAscending() {
        return ascending;
    }

    /**
     * True if the file begins with rows of deletions that have no record, and the first record has no row. This is an
     * old defect of SeaweedFS, which wrote such rows in place of those of the first records.
     */
    public boolean lacksFirstRecords(long firstRecordAt) {
        return leadingDeletions > 0 && firstOffset > firstRecordAt && firstRecordAt < datBytes;
    }

    /** True if a row is invalid. */
    public boolean hasHoles() {
        return holes;
    }

    /** Takes a row that was appended to the file. */
    void added(long keyBits, long entry) {
        rows++;
        if (note(keyBits, entry)) count(keyBits, entry, index.apply(keyBits, entry));
    }

    /** Number of rows in the file. */
    public long rows() {
        return rows;
    }

    /** True if at least one row has a record. */
    public boolean namesRecords() {
        return end != 0;
    }

    /** End of the last record that has a row. */
    public long end() {
        return end;
    }

    public long lastKey() {
        return lastKey;
    }

    public long lastEntry() {
        return lastEntry;
    }

    /** Entry of the stored file whose record starts last, overwritten and deleted ones included; 0 if there is none. */
    public long lastFileEntry() {
        return lastFileEntry;
    }

    /** Start of the record that ends last. */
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
