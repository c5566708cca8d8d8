package dev.kelpfs.storage.index;

import java.util.concurrent.locks.StampedLock;

/**
 * A volume's in-memory index, mapping keys to {@link IndexEntry} values. Supports one writer and any number of
 * concurrent readers.
 *
 * <p>The structure is an extendible hash table. Keys are scrambled by a secret bijection, and entries are sorted by
 * scrambled key in segments that each cover a key range. Within a segment, an entry is at or just after its home slot,
 * so a lookup reads one directory entry, one segment and usually one cache line of slots. A full segment grows in place
 * by an eighth, and splits in two at about 3,500 entries. No operation moves more than one segment, which bounds pauses
 * to tens of microseconds. Only the directory, which takes a few words per segment, ever doubles in size. Slots are
 * allocated off-heap in chunks of 64, so the garbage collector does not scan them. At 16 bytes per slot and an 80 to
 * 90% load factor, a needle takes about 19 bytes.
 *
 * <p>Sorted runs would suit mostly ascending keys, but would need a binary search per run, whereas hashing costs the
 * same for any key pattern. The bijection is secret to prevent hash flooding, since clients choose the keys.
 *
 * <p>Readers use optimistic reads and never block the writer. Slots are freed only by {@link #close}, which must be
 * called after the last reader has finished.
 */
public final class NeedleIndex implements AutoCloseable {
    private static final int MAX_DIRECTORY_BITS = 24;

    /** Maximum number of keys per segment when presizing. */
    private static final int PRESIZED_SEGMENT_KEYS = 3000;

    private final KeyScrambler scrambler;
    private final StampedLock lock = new StampedLock();

    // The fields below are written under the write lock, and read under the read lock or a validated optimistic read.
    private final SlotStore slots;
    private IndexSegment[] directory;
    private long count;
    private int segments;

    /**
     * Creates an empty index.
     *
     * @param secret a random number that makes the key order unpredictable
     */
    public NeedleIndex(long secret) {
        this(secret, 0);
    }

    /**
     * Creates a presized index.
     *
     * @param expected the number of keys to be added; presizing makes adding them faster
     */
    public NeedleIndex(long secret, long expected) {
        this(secret, expected, new SlotStore());
    }

    NeedleIndex(long secret, long expected, SlotStore slots) {
        this.slots = slots;
        scrambler = new KeyScrambler(secret);
        int depth = 0;
        while (depth < MAX_DIRECTORY_BITS && expected >>> depth > PRESIZED_SEGMENT_KEYS) depth++;
        directory = new IndexSegment[1 << depth];
        segments = directory.length;
        try {
            for (int i = 0; i < directory.length; i++)
                directory[i] = new IndexSegment(slots, depth, i, (int) (expected >>> depth));
        } catch (RuntimeException | Error e) {
            slots.close();
            throw e;
        }
    }

    /** Returns the key's entry, or {@link IndexEntry#ABSENT} if there is none. May be called from any thread. */
    public long find(long keyBits) {
        long order = scrambler.scramble(keyBits);
        long stamp = lock.tryOptimisticRead();
        if (stamp != 0) {
            try {
                long entry = segmentOf(order).find(slots, order);
                if (lock.validate(stamp)) return entry;
            } catch (IndexOutOfBoundsException | NullPointerException e) {
                // Raced with a writer and saw inconsistent state; fall back to the read lock below.
            }
        }
        stamp = lock.readLock();
        try {
            return segmentOf(order).find(slots, order);
        } finally {
            lock.unlockRead(stamp);
        }
    }

    /** Returns the unsigned scrambled key. Keys that are adjacent in this order are adjacent in memory. */
    long order(long keyBits) {
        return scrambler.scramble(keyBits);
    }

    private IndexSegment segmentOf(long order) {
        IndexSegment[] all = directory;
        return all.length == 1 ? all[0] : all[(int) (order >>> (Long.numberOfLeadingZeros(all.length) + 1))];
    }

    /**
     * Sets a key's entry.
     *
     * @param entry must not be {@link IndexEntry#ABSENT}
     * @return the previous entry, or {@link IndexEntry#ABSENT}
     */
    public long put(long keyBits, long entry) {
        if (entry >>> 32 == 0) throw new IllegalArgumentException("entry must have a non-zero offset");
        long order = scrambler.scramble(keyBits);
        long stamp = lock.writeLock();
        try {
            return set(order, entry);
        } finally {
            lock.unlockWrite(stamp);
        }
    }

    /**
     * Applies an index file row. A tombstone row marks a live needle as deleted; any other row sets the key's entry.
     *
     * @param entry the row's entry; its offset may be 0 for a deletion
     * @return the previous entry, or {@link IndexEntry#ABSENT}
     */
    public long apply(long keyBits, long entry) {
        long stamp = lock.writeLock();
        try {
            return applyLocked(keyBits, entry);
        } finally {
            lock.unlockWrite(stamp);
        }
    }

    /**
     * Applies the rows from {@code from} (inclusive) to {@code to} (exclusive) in order, holding the write lock
     * throughout.
     */
    void applyAll(long[] keys, long[] entries, int from, int to, RowBatch.Observer observer) {
        long stamp = lock.writeLock();
        try {
            for (int i = from; i < to; i++) observer.row(keys[i], entries[i], applyLocked(keys[i], entries[i]));
        } finally {
            lock.unlockWrite(stamp);
        }
    }

    private long applyLocked(long keyBits, long entry) {
        long order = scrambler.scramble(keyBits);
        if (IndexEntry.isLive(entry)) return set(order, entry);
        long before = segmentOf(order).find(slots, order);
        if (IndexEntry.isLive(before)) set(order, IndexEntry.deleted(before));
        return before;
    }

    private long set(long order, long entry) {
        while (true) {
            IndexSegment segment = segmentOf(order);
            long before = segment.put(slots, order, entry);
            if (before != IndexSegment.NO_SPACE) {
                if (before == IndexEntry.ABSENT) count++;
                return before;
            }
            if (segment.mayGrow() || segment.depth() >= MAX_DIRECTORY_BITS) {
                segment.grow(slots);
            } else {
                split(segment);
            }
        }
    }

    private void split(IndexSegment segment) {
        if (1 << segment.depth() == directory.length) doubleDirectory();
        IndexSegment upper = segment.split(slots);
        segments++;
        // A segment's directory entries are contiguous; point the upper half of them at the new segment.
        int width = directory.length >>> upper.depth();
        int first = (int) upper.prefix() * width;
        for (int i = 0; i < width; i++) directory[first + i] = upper;
    }

    private void doubleDirectory() {
        IndexSegment[] wider = new IndexSegment[directory.length * 2];
        for (int i = 0; i < directory.length; i++) {
            wider[2 * i] = directory[i];
            wider[2 * i + 1] = directory[i];
        }
        directory = wider;
    }

    /** Returns the number of keys, including deleted ones. */
    public long count() {
        long stamp = lock.readLock();
        try {
            return count;
        } finally {
            lock.unlockRead(stamp);
        }
    }

    /** Returns the on-heap and off-heap memory usage in bytes. */
    public long memoryBytes() {
        long stamp = lock.readLock();
        try {
            return slots.bytes() + (long) segments * IndexSegment.OVERHEAD_BYTES + 8L * directory.length;
        } finally {
            lock.unlockRead(stamp);
        }
    }

    /** Called for each key with its entry. */
    @FunctionalInterface
    public interface Visitor {
        void visit(long keyBits, long entry);
    }

    /**
     * Visits the keys in no particular order. Every key that exists for the whole call is visited exactly once;
     * concurrent changes may or may not be seen. Writers are blocked while a segment is copied, but not while the
     * visitor runs.
     */
    public void forEach(Visitor visitor) {
        long from = 0;
        do {
            long[] content;
            long stamp = lock.readLock();
            try {
                IndexSegment segment = segmentOf(from);
                content = segment.content(slots);
                from = segment.endOrder();
            } finally {
                lock.unlockRead(stamp);
            }
            for (int i = 0; i < content.length; i += 2) visitor.visit(scrambler.restore(content[i]), content[i + 1]);
        } while (from != 0);
    }

    /** Frees the memory. The index must not be used afterwards. */
    @Override
    public void close() {
        slots.close();
    }
}
