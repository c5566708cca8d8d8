package dev.kelpfs.filesystem.quota;

import dev.kelpfs.entry.EntryMode;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.filesystem.FileTree;
import dev.kelpfs.filesystem.object.ObjectError;
import dev.kelpfs.filesystem.object.ObjectException;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Sums the file sizes in a bucket that is being modified concurrently. Entries are listed in batches. If the change log
 * shows that a batch changed while it was being listed, the scan retries with a smaller batch. Not thread-safe.
 */
final class SizeScan {
    private static final int MAX_BATCH_SIZE = 1000;
    private static final int MAX_ATTEMPTS = 50;

    /** Callback that applies all pending changes from the change log. */
    @FunctionalInterface
    interface Changes {
        void catchUp() throws IOException;
    }

    private final FileTree files;
    private final CountedBucket bucket;
    private final Changes changes;

    SizeScan(FileTree files, CountedBucket bucket, Changes changes) {
        this.files = files;
        this.bucket = bucket;
        this.changes = changes;
    }

    /**
     * Scans a bucket.
     *
     * @throws ObjectException SLOW_DOWN if a file changes continuously
     */
    void scan(EntryPath path) throws IOException {
        sum(path);
        bucket.listed(CountedBucket.END);
        bucket.add(0);
    }

    private void sum(EntryPath directory) throws IOException {
        String after = "";
        int batchSize = MAX_BATCH_SIZE;
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            changes.catchUp();
            List<Entry> batch = batch(directory, after, batchSize);
            Entry last = batch.isEmpty() ? Entry.getDefaultInstance() : batch.getLast();
            boolean isDirectory = !batch.isEmpty() && EntryMode.isDirectory(last);
            boolean isEnd = batch.size() < batchSize && !isDirectory;
            bucket.listed(isEnd ? end(directory) : CountedBucket.key(directory.child(last.getName())));
            changes.catchUp();
            if (!bucket.add(batch.stream().mapToLong(BucketUsage::size).sum())) {
                batchSize = Math.max(1, batchSize / 4);
                continue;
            }
            if (isEnd) return;
            if (isDirectory) sum(directory.child(last.getName()));
            after = last.getName();
            attempt = 0;
        }
        throw ObjectError.SLOW_DOWN.failure("the bucket is changing too fast to compute its size; try again");
    }

    /** Lists the next batch of entries, stopping at the first directory. */
    private List<Entry> batch(EntryPath directory, String after, int batchSize) throws IOException {
        List<Entry> batch = new ArrayList<>();
        files.list(directory, NameRange.after(after), entry -> {
            batch.add(entry);
            return batch.size() < batchSize && !EntryMode.isDirectory(entry);
        });
        return batch;
    }

    /** Returns a key that sorts after everything under a directory. */
    private static byte[] end(EntryPath directory) {
        byte[] key = CountedBucket.key(directory);
        byte[] end = Arrays.copyOf(key, key.length + 2);
        end[key.length + 1] = CountedBucket.END[0];
        return end;
    }
}
