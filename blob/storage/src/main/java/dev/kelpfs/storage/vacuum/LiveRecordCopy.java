package dev.kelpfs.storage.vacuum;

import dev.kelpfs.storage.index.IndexEntry;
import dev.kelpfs.storage.index.IndexRow;
import dev.kelpfs.storage.index.RowsByOffset;
import dev.kelpfs.storage.repair.DroppedRecordCheck;
import dev.kelpfs.storage.throttle.ByteRateLimiter;
import dev.kelpfs.storage.volume.RewrittenIndex;
import dev.kelpfs.storage.volume.VolumeRewrite;
import dev.kelpfs.storage.volume.VolumeRewrite.Ends;
import java.io.IOException;
import java.util.HashSet;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The first phase of a vacuum: copies all records that were live at the start and verifies that all skipped records are
 * dead. Copying in data file order keeps the record timestamps ascending. Records overwritten or deleted concurrently
 * may or may not be copied; the catch-up rounds reconcile them. Not thread-safe.
 */
final class LiveRecordCopy {
    private static final Logger LOG = LoggerFactory.getLogger(LiveRecordCopy.class);
    private static final long PROGRESS_INTERVAL_BYTES = 1 << 20;

    private final VolumeRewrite rewrite;
    private final RecordCopier copier;
    private final RewrittenIndex target;
    private final RemovedKeys removed;
    private final Ends start;
    private final long liveEnd;
    private final boolean dropUnreadable;
    private final RecordExpiry expiry;
    private final Set<Long> droppedKeys = new HashSet<>();
    private long copied;
    private long expired;
    private long processed;
    private long reported;

    /**
     * Creates the copy.
     *
     * @param target the index of the new files
     * @param removed collects the keys of expired files
     * @param start the end offsets of the old files; later rounds copy anything beyond them
     * @param liveEnd records at or beyond this offset do not count as live
     */
    LiveRecordCopy(
            VolumeRewrite rewrite,
            RecordCopier copier,
            RewrittenIndex target,
            RemovedKeys removed,
            Ends start,
            long liveEnd,
            boolean dropUnreadable) {
        this.rewrite = rewrite;
        this.copier = copier;
        this.target = target;
        this.removed = removed;
        this.start = start;
        this.liveEnd = liveEnd;
        this.dropUnreadable = dropUnreadable;
        this.expiry = new RecordExpiry(rewrite.volume().ttl(), rewrite.nowEpochNanos());
    }

    /**
     * Copies the records.
     *
     * @throws UnreadableRecordException if a record is corrupt or an unindexed record is not dead, unless such records
     *     are to be dropped
     */
    void run(ByteRateLimiter rate, CompactObserver observer, ByteRateLimiter.Checkpoint checkpoint) throws IOException {
        long rows = start.idxEnd() / IndexRow.BYTES;
        try (DroppedRecordCheck audit = rewrite.checkDroppedRecords(start, rate::acquire)) {
            RowsByOffset.walk(rewrite.idx(), rows, (_, keyBits, entry) -> {
                checkpoint.check();
                // No need to recheck: if the needle is overwritten or deleted after this point, a later index row
                // supersedes the record.
                if (rewrite.index().find(keyBits) == entry && LiveRecords.isLiveBefore(entry, liveEnd)) {
                    rewrite.guarded(() -> {
                        if (LiveRecords.isLiveBefore(entry, start.datEnd())) audit.addLive(entry);
                        return true;
                    });
                    if (!LiveRecords.isCopied(target, keyBits, entry, rewrite.version()))
                        copy(keyBits, entry, rate, observer);
                } else {
                    rewrite.guarded(() -> {
                        audit.addDead(keyBits, entry);
                        return true;
                    });
                }
            });
            copyWithoutRow(rate, observer, checkpoint);
            rewrite.guarded(() -> {
                audit.finish(rewrite.idx(), rows, (keyBits, detail) -> skip(keyBits, detail, observer));
                return true;
            });
        }
        observer.processed(processed);
    }

    // The in-memory index may have an entry with no matching row in the index file, if the row conflicted with its
    // record when the volume was opened or has been corrupted since.
    private void copyWithoutRow(ByteRateLimiter rate, CompactObserver observer, ByteRateLimiter.Checkpoint checkpoint)
            throws IOException {
        if (LiveRecords.missing(rewrite.index(), target, liveEnd, rewrite.version()) <= skipped()) return;
        Set<Long> keys = new HashSet<>();
        rewrite.index().forEach((keyBits, entry) -> {
            boolean copied = LiveRecords.isCopied(target, keyBits, entry, rewrite.version());
            if (LiveRecords.isLiveBefore(entry, liveEnd) && !copied && !droppedKeys.contains(keyBits))
                keys.add(keyBits);
        });
        // Reset the count, because the loop below visits the expired records again.
        expired = 0;
        for (long keyBits : keys) {
            checkpoint.check();
            long entry = rewrite.index().find(keyBits);
            if (LiveRecords.isLiveBefore(entry, liveEnd)) copy(keyBits, entry, rate, observer);
        }
    }

    private void copy(long keyBits, long entry, ByteRateLimiter rate, CompactObserver observer) throws IOException {
        try {
            boolean wasCopied = rewrite.guarded(() -> copier.copy(keyBits, entry, record -> !expiry.isExpired(record)));
            if (wasCopied) {
                copied++;
            } else {
                expired++;
                removed.add(keyBits);
            }
        } catch (UnreadableRecordException e) {
            if (!dropUnreadable) throw e;
            LOG.warn("{}: dropped key {}: {}", rewrite.volume(), Long.toHexString(keyBits), e.getMessage());
            observer.dropped(keyBits, String.valueOf(e.getMessage()));
            droppedKeys.add(keyBits);
        }
        long bytes = rewrite.version().recordBytes(IndexEntry.bodyBytes(entry));
        rate.acquire(bytes);
        processed += bytes;
        if (processed - reported < PROGRESS_INTERVAL_BYTES) return;
        reported = processed;
        observer.processed(processed);
    }

    private void skip(long keyBits, String detail, CompactObserver observer) throws IOException {
        if (!dropUnreadable) throw new UnreadableRecordException(keyBits, detail);
        LOG.warn(
                "{}: dropped the unreadable record for key {}: {}",
                rewrite.volume(),
                Long.toHexString(keyBits),
                detail);
        observer.dropped(keyBits, detail);
    }

    long copied() {
        return copied;
    }

    long expired() {
        return expired;
    }

    long dropped() {
        return droppedKeys.size();
    }

    /** Returns the number of live needles that were skipped intentionally. */
    long skipped() {
        return expired + dropped();
    }
}
