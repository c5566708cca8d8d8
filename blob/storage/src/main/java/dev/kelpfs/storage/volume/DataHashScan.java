package dev.kelpfs.storage.volume;

import dev.kelpfs.core.VolumeDigest;
import dev.kelpfs.storage.index.IndexEntry;
import dev.kelpfs.storage.index.IndexFile;
import dev.kelpfs.storage.index.IndexRow;
import dev.kelpfs.storage.index.RowsByOffset;
import dev.kelpfs.storage.throttle.ByteRateLimiter;
import java.io.IOException;
import java.util.function.IntPredicate;

/**
 * Reads the checksums of a volume's files, a few bytes per record, while the volume continues to serve reads and
 * writes. Single use; not thread-safe.
 */
public final class DataHashScan {
    private static final int BATCH_ROWS = 1024;
    private static final int PAGE_BYTES = 4096;

    private final Volume volume;
    private final FileGeneration generation;
    private final DataHashes hashes;
    private final ByteRateLimiter rate;
    private final PriorRecord record;
    private final long[] keys = new long[BATCH_ROWS];
    private final long[] entries = new long[BATCH_ROWS];
    private final int[] checksums = new int[BATCH_ROWS];
    private int count;

    private DataHashScan(Volume volume, FileGeneration generation, DataHashes hashes, ByteRateLimiter rate) {
        this.volume = volume;
        this.generation = generation;
        this.hashes = hashes;
        this.rate = rate;
        this.record = new PriorRecord(generation);
    }

    /** Receives a live file's checksum as stored in its record. */
    @FunctionalInterface
    public interface Visitor {
        void visit(long keyBits, long entry, int checksum) throws IOException;
    }

    /**
     * Computes the missing part of the data hash in the volume's digest.
     *
     * @param rate throttles the reads and can cancel the scan
     * @return false if the volume was vacuumed or unmounted during the scan, in which case the caller should retry
     * @throws IOException if a record is corrupt, or on a disk error
     */
    public static boolean complete(Volume volume, ByteRateLimiter rate) throws IOException {
        // A tiered volume would need a request per file, and its replicas share their data anyway.
        if (volume.digest().dataHash().isPresent() || volume.tierObject().isPresent()) return true;
        FileGeneration generation = volume.acquire();
        if (generation == null) return false;
        try {
            return new DataHashScan(volume, generation, volume.writer().dataHashes(), rate).complete();
        } finally {
            generation.release();
        }
    }

    /**
     * Visits the live files of the selected groups in record order. Does nothing if the volume is not mounted.
     *
     * @param groupFilter selects the groups; see {@link VolumeDigest#group}
     */
    public static void visit(Volume volume, IntPredicate groupFilter, ByteRateLimiter rate, Visitor visitor)
            throws IOException {
        FileGeneration generation = volume.acquire();
        if (generation == null) return;
        try {
            PriorRecord record = new PriorRecord(generation);
            long rows = generation.idx.size() / IndexRow.BYTES;
            RowsByOffset.walk(generation.idx, rows, (_, keyBits, entry) -> {
                if (!groupFilter.test(VolumeDigest.group(keyBits)) || !isLive(generation, keyBits, entry)) return;
                rate.acquire(bytes(entry));
                record.load(generation, keyBits, entry, true);
                visitor.visit(keyBits, entry, IndexEntry.bodyBytes(entry) == 0 ? 0 : record.checksum());
            });
        } finally {
            generation.release();
        }
    }

    private static boolean isLive(FileGeneration generation, long keyBits, long entry) {
        return IndexEntry.bodyBytes(entry) >= 0 && generation.index.find(keyBits) == entry;
    }

    private static long bytes(long entry) {
        return Math.min(IndexEntry.bodyBytes(entry), 2 * PAGE_BYTES);
    }

    private boolean complete() throws IOException {
        long done = -1;
        while (true) {
            AppendLog log = volume.log();
            // Read the end of the index first, so that the records of all counted rows are fully written.
            long rows = log.idxEnd() / IndexRow.BYTES;
            if (log.generation != generation) return false;
            if (done >= 0 && rows - done <= BATCH_ROWS) break;
            IndexFile.Rows reader = (_, keyBits, entry) -> {
                rate.acquire(bytes(entry));
                add(keyBits, entry);
            };
            if (done < 0) RowsByOffset.walk(generation.idx, rows, reader);
            else IndexFile.walk(generation.idx, done, rows, reader);
            if (!volume.withWriteLock(this::count)) return false;
            done = rows;
        }
        long first = done;
        return volume.withWriteLock(() -> {
            if (volume.writer().dataHashes() != hashes) return false;
            IndexFile.walk(
                    generation.idx,
                    first,
                    volume.log().idxEnd() / IndexRow.BYTES,
                    (_, keyBits, entry) -> add(keyBits, entry));
            if (!count()) return false;
            hashes.cover(volume.log().datEnd());
            return true;
        });
    }

    private void add(long keyBits, long entry) throws IOException {
        if (IndexEntry.offset(entry) < hashes.end() || !isLive(generation, keyBits, entry)) return;
        record.load(generation, keyBits, entry, true);
        keys[count] = keyBits;
        entries[count] = entry;
        checksums[count++] = record.checksum();
        if (count == BATCH_ROWS) volume.withWriteLock(this::count);
    }

    /**
     * Adds the batch's files that are still live to the hashes. Runs under the write lock to exclude concurrent
     * overwrites.
     */
    private boolean count() {
        boolean isCurrent = volume.writer().dataHashes() == hashes;
        for (int i = 0; isCurrent && i < count; i++) {
            // A concurrent scan may have counted the file already.
            boolean isCounted = IndexEntry.offset(entries[i]) < hashes.end();
            if (!isCounted && isLive(generation, keys[i], entries[i])) hashes.found(keys[i], entries[i], checksums[i]);
        }
        if (isCurrent && count > 0) hashes.cover(Math.max(hashes.end(), IndexEntry.offset(entries[count - 1]) + 1));
        count = 0;
        return isCurrent;
    }
}
