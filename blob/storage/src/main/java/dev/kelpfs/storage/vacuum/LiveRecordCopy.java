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
 * The first step of a vacuum: copies everything that was live at its start, in the order of the data file, and makes
 * sure that what it leaves out is dead. This keeps the times of the records ascending, and the last one the latest.
 * Records that are overwritten or deleted meanwhile may be copied or not; the later rounds correct that. Used by one
 * thread.
 */
final class LiveRecordCopy {
    private static final Logger LOG = LoggerFactory.getLogger(LiveRecordCopy.class);
    private static final long REPORT_BYTES = 1 << 20;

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
     * @param target index of the new files
     * @param removed gets the keys of expired files
     * @param start ends of the old files; the later rounds copy what is after them
     * @param liveEnd records from here on do not count as live
     */
    LiveRecordCopy(
            VolumeRewrite rewrite, RecordCopier copier, RewrittenIndex target, RemovedKeys removed, Ends start, long liveEnd,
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
     * @throws UnreadableRecordException if a record is damaged, or one that the index does not lead to is not dead; not
     *     if such records are to be dropped
     */
    void run(ByteRateLimiter rate, CompactObserver observer, ByteRateLimiter.Checkpoint checkpoint) throws IOException {
        long rows = start.idxEnd() / IndexRow.BYTES;
        try (DroppedRecordCheck audit = rewrite.checkDroppedRecords(start, rate::acquire)) {
            RowsByOffset.walk(rewrite.idx(), rows, (_, keyBits, entry) -> {
                checkpoint.check();
                // Checked only once: if the row stops being live later, a later row of its key makes its record dead.
                if (rewrite.index().find(keyBits) == entry && LiveRecords.counts(entry, liveEnd)) {
                    rewrite.reading(() -> {
                        if (LiveRecords.counts(entry, start.datEnd())) audit.addLive(entry);
                        return true;
                    });
                    if (!LiveRecords.isCopied(target, keyBits, entry, rewrite.version())) copy(keyBits, entry, rate, observer);
                } else {
                    rewrite.reading(() -> {
                        audit.addDead(keyBits, entry);
                        return true;
                    });
                }
            });
            copyWithoutRow(rate, observer, checkpoint);
            rewrite.reading(() -> {
                audit.finish(rewrite.idx(), rows, (keyBits, detail) -> skip(keyBits, detail, observer));
                return true;
            });
        }
        observer.processed(processed);
    }

    // The index may have an entry without a matching row: because the row contradicted its record when the volume was
    // opened, or because it was damaged since.
    private void copyWithoutRow(ByteRateLimiter rate, CompactObserver observer, ByteRateLimiter.Checkpoint checkpoint) throws IOException {
        if (LiveRecords.missing(rewrite.index(), target, liveEnd, rewrite.version()) <= skipped()) return;
        Set<Long> keys = new HashSet<>();
        rewrite.index().forEach((keyBits, entry) -> {
            boolean copied = LiveRecords.isCopied(target, keyBits, entry, rewrite.version());
            if (LiveRecords.counts(entry, liveEnd) && !copied && !droppedKeys.contains(keyBits)) keys.add(keyBits);
        });
        // The walk over the index counts the expired ones again.
        expired = 0;
        for (long keyBits : keys) {
            checkpoint.check();
            long entry = rewrite.index().find(keyBits);
            if (LiveRecords.counts(entry, liveEnd)) copy(keyBits, entry, rate, observer);
        }
    }

    private void copy(long keyBits, long entry, ByteRateLimiter rate, CompactObserver observer) throws IOException {
        try {
            boolean taken = rewrite.reading(() -> copier.copy(keyBits, entry, record -> !expiry.isExpired(record)));
            if (taken) {
                copied++;
            } else {
                expired++;
                removed.add(keyBits);
            }
        } catch (UnreadableRecordException damaged) {
            if (!dropUnreadable) throw damaged;
            LOG.warn("{}: dropped key {}: {}", rewrite.volume(), Long.toHexString(keyBits), damaged.getMessage());
            observer.dropped(keyBits, String.valueOf(damaged.getMessage()));
            droppedKeys.add(keyBits);
        }
        long bytes = rewrite.version().recordBytes(IndexEntry.bodyBytes(entry));
        rate.acquire(bytes);
        processed += bytes;
        if (processed - reported < REPORT_BYTES) return;
        reported = processed;
        observer.processed(processed);
    }

    private void skip(long keyBits, String detail, CompactObserver observer) throws IOException {
        if (!dropUnreadable) throw new UnreadableRecordException(keyBits, detail);
        LOG.warn("{}: dropped the unreadable record for key {}: {}", rewrite.volume(), Long.toHexString(keyBits), detail);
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

    /** Number of live needles that were left out on purpose. */
    long skipped() {
        return expired + dropped();
    }
}
