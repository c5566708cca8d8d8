package dev.kelpfs.storage.index;

import java.util.concurrent.ThreadFactory;
import org.jspecify.annotations.Nullable;

/**
 * Inserts index file rows into an index in cache-friendly batches. Keys are scattered across the index, so inserting in
 * file order causes a CPU cache miss on every row. This class buffers the rows for each partition of the index and
 * inserts them together, preserving the order of rows with the same key. Confined to one thread, which must close it.
 */
public final class RowBatch implements AutoCloseable {
    private static final int MAX_PARTS_BITS = 11;
    private static final int ROWS_PER_PART = 256;
    private static final ThreadFactory THREADS =
            Thread.ofPlatform().name("kelp-index-load").daemon().factory();

    private final NeedleIndex index;
    private final Observer observer;
    private final int partsBits;
    /**
     * The buffered keys. Each partition's rows are contiguous, starting at the partition number times
     * {@link #ROWS_PER_PART}.
     */
    private final long[] keys;

    private final long[] entries;
    private final int[] counts;
    private final @Nullable BackgroundIndexLoader backgroundLoader;

    /** Called for each row after it has been added to the index. */
    @FunctionalInterface
    public interface Observer {
        /**
         * Receives a row.
         *
         * @param before the key's previous entry, or {@link IndexEntry#ABSENT}
         */
        void row(long keyBits, long entry, long before);
    }

    /**
     * Creates a batch.
     *
     * @param expectedRows approximate row count, which determines the buffer size (at most 8 MB)
     * @param useBackgroundThread whether to insert rows and call the observer on a background thread; falls back to the
     *     calling thread if no thread can be started
     */
    public RowBatch(NeedleIndex index, long expectedRows, boolean useBackgroundThread, Observer observer) {
        this(index, expectedRows, useBackgroundThread, observer, THREADS);
    }

    RowBatch(
            NeedleIndex index,
            long expectedRows,
            boolean useBackgroundThread,
            Observer observer,
            ThreadFactory threads) {
        this.index = index;
        this.observer = observer;
        int bits = 0;
        while (bits < MAX_PARTS_BITS && expectedRows >>> bits > ROWS_PER_PART) bits++;
        partsBits = bits;
        keys = new long[ROWS_PER_PART << bits];
        entries = new long[ROWS_PER_PART << bits];
        counts = new int[1 << bits];
        backgroundLoader =
                useBackgroundThread ? BackgroundIndexLoader.start(index, observer, ROWS_PER_PART, threads) : null;
    }

    /** Buffers a row for later insertion; see {@link NeedleIndex#apply}. */
    public void add(long keyBits, long entry) {
        int part = partsBits == 0 ? 0 : (int) (index.order(keyBits) >>> (Long.SIZE - partsBits));
        int at = part * ROWS_PER_PART + counts[part]++;
        keys[at] = keyBits;
        entries[at] = entry;
        if (counts[part] == ROWS_PER_PART) flush(part);
    }

    /** Flushes the buffered rows to the index. */
    @Override
    public void close() {
        for (int part = 0; part < counts.length; part++) flush(part);
        if (backgroundLoader != null) backgroundLoader.finish();
    }

    private void flush(int part) {
        int from = part * ROWS_PER_PART;
        int count = counts[part];
        counts[part] = 0;
        if (count == 0) return;
        if (backgroundLoader == null) index.applyAll(keys, entries, from, from + count, observer);
        else backgroundLoader.submit(keys, entries, from, count);
    }
}
