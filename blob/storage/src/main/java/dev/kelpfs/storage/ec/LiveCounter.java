package dev.kelpfs.storage.ec;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.storage.index.IndexEntry;
import dev.kelpfs.storage.needle.RecordVersion;
import java.io.IOException;
import java.util.Arrays;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Counts the files of an erasure-coded volume that are not deleted. The first call reads the whole index; later ones
 * look up only the new deletions. Thread-safe.
 */
final class LiveCounter {
    private final ShardIndex index;
    private final DeletionJournal journal;
    private final RecordVersion version;
    private final ReentrantLock lock = new ReentrantLock();

    @GuardedBy("lock")
    private boolean isCounted;

    @GuardedBy("lock")
    private long files;

    @GuardedBy("lock")
    private long bytes;

    LiveCounter(ShardIndex index, DeletionJournal journal, RecordVersion version) {
        this.index = index;
        this.journal = journal;
        this.version = version;
    }

    EcVolume.Live count() throws IOException {
        lock.lock();
        try {
            if (!isCounted) countIndex();
            // A failed lookup loses the keys that were taken, so the next call must start over.
            isCounted = false;
            long[] deleted = journal.takeNew();
            Arrays.sort(deleted);
            for (long key : deleted) {
                long entry = index.find(key);
                if (!IndexEntry.isLive(entry)) continue;
                files--;
                bytes -= version.recordBytes(IndexEntry.bodyBytes(entry));
            }
            isCounted = true;
            return new EcVolume.Live(files, bytes);
        } finally {
            lock.unlock();
        }
    }

    @GuardedBy("lock")
    private void countIndex() throws IOException {
        long[] sums = new long[2];
        index.forEach((_, _, entry) -> {
            if (!IndexEntry.isLive(entry)) return;
            sums[0]++;
            sums[1] += version.recordBytes(IndexEntry.bodyBytes(entry));
        });
        files = sums[0];
        bytes = sums[1];
        journal.retakeAll();
    }
}
