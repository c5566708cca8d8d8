package dev.kelpfs.storage.index;

import java.util.concurrent.ThreadFactory;
import org.jspecify.annotations.Nullable;

/**
 * Puts the rows of an index file into an index, grouped for the processor's caches. Keys are scattered over the index,
 * so rows that are added in file order miss the caches one by one. Here the rows for the same part of the index are
 * collected first and then added together. Rows of the same key keep their order. Used by one thread, which closes it.
 */
public final class RowBatch implements AutoCloseable {
    private static final int MAX_PARTS_BITS = 11;
    private static final int ROWS_IN_PART = 256;
    private static final ThreadFactory THREADS = Thread.ofPlatform().name("kelp-index-load").daemon().factory();

    private final NeedleIndex index;
    private final Observer observer;
    private final int partsBits;
    /** The rows of a part are adjacent, from its number times {@link #ROWS_IN_PART} on. */
    private final long[] keys;
    private final long[] entries;
    private final int[] counts;
    private final @Nullable BackgroundIndexLoader second;

    /** Called for each row after it was added to the index. */
    @FunctionalInterface
    public interface Observer {
        /** @param before the entry that the key had, or {@link IndexEntry#ABSENT} */
        void row(long keyBits, long entry, long before);
    }

    /**
     * @param expectedRows approximate number of rows; determines the memory, 8 MB at most
     * @param twoThreads whether a second thread may add rows to the index, and call the observer, while this one
     *     collects; if no thread can be started, this one does both
     */
    public RowBatch(NeedleIndex index, long expectedRows, boolean twoThreads, Observer observer) {
        this(index, expectedRows, twoThreads, observer, THREADS);
    }

    RowBatch(NeedleIndex index, long expectedRows, boolean twoThreads, Observer observer, ThreadFactory threads) {
        this.index = index;
        this.observer = observer;
        int bits = 0;
        while (bits < MAX_PARTS_BITS && expectedRows >>> bits > ROWS_IN_PART) bits++;
        partsBits = bits;
        keys = new long[ROWS_IN_PART << bits];
        entries = new long[ROWS_IN_PART << bits];
        counts = new int[1 << bits];
        second = twoThreads ? BackgroundIndexLoader.start(index, observer, ROWS_IN_PART, threads) : null;
    }

    /** Takes a row, see {@link NeedleIndex#apply}; it may be added to the index only later. */
    public void add(long keyBits, long entry) {
        int part = partsBits == 0 ? 0 : (int) (index.order(keyBits) >>> (Long.SIZE - partsBits));
        int at = part * ROWS_IN_PART + counts[part]++;
        keys[at] = keyBits;
        entries[at] = entry;
        if (counts[part] == ROWS_IN_PART) flush(part);
    }

    /** Adds the collected rows to the index. */
    @Override
    public void close() {
        for (int part = 0; part < counts.length; part++) flush(part);
        if (second != null) second.finish();
    }

    private void flush(int part) {
        int from = part * ROWS_IN_PART;
        int count = counts[part];
        counts[part] = 0;
        if (count == 0) return;
        if (second == null) index.applyAll(keys, entries, from, from + count, observer);
        else second.take(keys, entries, from, count);
    }
}
