package dev.kelpfs.storage.vacuum;

import dev.kelpfs.storage.index.IndexEntry;
import dev.kelpfs.storage.index.IndexFile;
import dev.kelpfs.storage.index.IndexRow;
import dev.kelpfs.storage.throttle.ByteRateLimiter;
import dev.kelpfs.storage.volume.VolumeRewrite;
import dev.kelpfs.storage.volume.VolumeRewrite.Ends;
import java.io.IOException;

/**
 * Copies the writes and deletions made since the vacuum began to the new files, by tailing the old index file. A row
 * that differs from the in-memory index has been superseded and is skipped. Concurrent writes are therefore harmless,
 * as is any overlap with the initial copy. Not thread-safe. After an exception the new files are unusable.
 */
final class IncrementalCopy {
    private final VolumeRewrite rewrite;
    private final RecordSource source;
    private final RecordCopier copier;
    private final CompactedFiles target;
    private final RemovedKeys removed;
    private Ends done;

    /**
     * Creates the catch-up copy.
     *
     * @param removed collects the keys of files deleted during the vacuum
     * @param from the end offsets of the old files when the copy began
     */
    IncrementalCopy(
            VolumeRewrite rewrite,
            RecordSource source,
            RecordCopier copier,
            CompactedFiles target,
            RemovedKeys removed,
            Ends from) {
        this.rewrite = rewrite;
        this.source = source;
        this.copier = copier;
        this.target = target;
        this.removed = removed;
        this.done = from;
    }

    /** Returns the number of data file bytes not yet processed. */
    long gapBytes(Ends now) {
        return now.datEnd() - done.datEnd();
    }

    /**
     * Processes all rows up to the given end offsets.
     *
     * @throws UnreadableRecordException if a live record is corrupt
     */
    void round(Ends to, ByteRateLimiter rate) throws IOException {
        source.limit(to.datEnd());
        IndexFile.walk(
                rewrite.idx(), done.idxEnd() / IndexRow.BYTES, to.idxEnd() / IndexRow.BYTES, (_, keyBits, entry) -> {
                    rewrite.guarded(() -> copyRow(keyBits, entry));
                    rate.acquire(rewrite.version().recordBytes(IndexEntry.bodyBytes(entry)));
                });
        done = to;
    }

    private boolean copyRow(long keyBits, long entry) throws IOException {
        long now = rewrite.index().find(keyBits);
        if (IndexEntry.isLive(entry)) {
            boolean isCurrent = IndexEntry.isLive(now) && IndexEntry.offset(now) == IndexEntry.offset(entry);
            return isCurrent && copier.copy(keyBits, now, RecordCopier.Filter.ALL);
        }
        boolean deleted =
                !IndexEntry.isLive(now) && IndexEntry.isLive(target.index().find(keyBits));
        if (deleted) copier.copyDeletion(keyBits, entry, rewrite.nowEpochNanos());
        else if (!IndexEntry.isLive(now)) removed.add(keyBits);
        return deleted;
    }
}
