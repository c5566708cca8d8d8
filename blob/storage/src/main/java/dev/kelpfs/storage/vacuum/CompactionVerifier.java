package dev.kelpfs.storage.vacuum;

import dev.kelpfs.storage.files.RecordReader;
import dev.kelpfs.storage.index.IndexEntry;
import dev.kelpfs.storage.index.IndexFile;
import dev.kelpfs.storage.index.IndexRow;
import dev.kelpfs.storage.needle.CorruptRecordException;
import dev.kelpfs.storage.needle.NeedleRecord;
import dev.kelpfs.storage.needle.RecordVersion;
import dev.kelpfs.storage.throttle.ByteRateLimiter;
import dev.kelpfs.storage.volume.VolumeRewrite;
import java.io.IOException;

/**
 * Verifies compacted files before they are used, by reading back every index row and record and checking that no live
 * needle is missing.
 */
final class CompactionVerifier {
    private final VolumeRewrite rewrite;
    private final CompactedFiles copy;
    private final ByteRateLimiter rate;
    private final ByteRateLimiter.Checkpoint checkpoint;
    private final RecordSource records;

    CompactionVerifier(
            VolumeRewrite rewrite, CompactedFiles copy, ByteRateLimiter rate, ByteRateLimiter.Checkpoint checkpoint) {
        this.rewrite = rewrite;
        this.copy = copy;
        this.rate = rate;
        this.checkpoint = checkpoint;
        this.records = new RecordSource(
                copy.dat(),
                rewrite.files().compactedDat(),
                rewrite.version(),
                copy.ends().datEnd());
    }

    /**
     * Verifies the copy, which must have been fully written.
     *
     * @param datEnd the end of the old data file when the copy began
     * @param skipped number of live records that were skipped intentionally
     * @throws IOException if verification fails
     */
    void run(long datEnd, long skipped) throws IOException {
        try {
            IndexFile.walk(
                    copy.idx(), 0, copy.ends().idxEnd() / IndexRow.BYTES, (_, keyBits, entry) -> row(keyBits, entry));
        } catch (CorruptRecordException e) {
            throw new IOException(
                    "vacuum of " + rewrite.volume() + " failed read-back verification (" + e.getMessage()
                            + "); the old files remain in use, check the disk",
                    e);
        }
        long missing = LiveRecords.missing(rewrite.index(), copy.index(), datEnd, rewrite.version());
        if (missing > skipped) {
            throw new IOException("vacuum of " + rewrite.volume() + " missed " + (missing - skipped)
                    + " needles; the old files remain in use");
        }
    }

    private void row(long keyBits, long entry) throws IOException {
        checkpoint.check();
        long offset = IndexEntry.offset(entry);
        int bodyBytes = IndexEntry.bodyBytes(entry);
        RecordVersion version = rewrite.version();
        if (copy.index().find(keyBits) != entry) {
            throw new CorruptRecordException(
                    records.path(),
                    offset,
                    "the row for key " + Long.toHexString(keyBits) + " does not match what was written");
        }
        if (records.isSmall(bodyBytes)) {
            NeedleRecord.parse(records.record(offset, bodyBytes), version, keyBits, bodyBytes, records.path(), offset);
        } else {
            RecordReader.verify(records.file(), records.path(), version, offset, keyBits, bodyBytes);
        }
        rate.acquire(version.recordBytes(bodyBytes));
    }
}
