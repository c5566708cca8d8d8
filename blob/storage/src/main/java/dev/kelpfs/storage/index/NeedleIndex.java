package dev.kelpfs.storage.index;

import java.util.concurrent.locks.StampedLock;

/**
 * Index of one volume in memory: key to {@link IndexEntry}. One writer at a time, any number of concurrent readers.
 *
 * <p>Structure: keys are scrambled by a secret bijection, and the entries are sorted by scrambled key, in segments that
 * each hold a range of them. Inside a segment an entry is at or shortly after the slot where its scrambled key would
 * be if all were spread evenly, so a look-up reads one directory word, one segment and mostly one cache line of slots.
 * A full segment grows by an eighth, in place, and is split in two at about 3,500 entries. No step moves more than one
 * segment, which bounds the pause to some ten microseconds, and no step doubles anything but the directory, which has a
 * few words per segment. Slots are outside the heap, in chunks of 64, so that the garbage collector does not scan them.
 * With 16 bytes per slot and 80 to 90 % of them used, a needle takes some 19 bytes.
 *
 * <p>Why not sorted runs: keys mostly ascend, but a look-up then needs a binary search in every run; the scrambled
 * order costs the same for every pattern of keys. Why a secret: clients choose keys, and must not be able to direct
 * them all to one segment.
 *
 * <p>Readers use optimistic reads, so they never stop the writer. Slots are freed only by {@link #close}, which the
 * caller must call after the last reader has finished.
 */
public final class NeedleIndex implements AutoCloseable {
    private static final int MAX_DIRECTORY_BITS = 24;

    /** Most keys that a segment is created for if their number is known in advance. */
    private static final int EXPECTED_IN_SEGMENT = 3000;

    private final KeyScrambler scrambler;
    private final StampedLock lock = new StampedLock();

    // Written under the write lock; read under the read lock or validated afterwards.
    private final SlotStore slots;
    private IndexSegment[] directory;
    private long count;
    private int segments;

    /** @param secret any random number; makes the order of keys unpredictable */
    public NeedleIndex(long secret) {
        this(secret, 0);
    }

    /**
     * @param expected number of keys that will be added; they are added faster if there is enough room from the start
     */
    public NeedleIndex(long secret, long expected) {
        this(secret, expected, new SlotStore());
    }

    NeedleIndex(long secret, long expected, SlotStore slots) {
        this.slots = slots;
        scrambler = new KeyScrambler(secret);
        int depth = 0;
        while (depth < MAX_DIRECTORY_BITS && expected >>> depth > EXPECTED_IN_SEGMENT) depth++;
        directory = new IndexSegment[1 << depth];
        segments = directory.length;
        try {
            for (int i = 0; i < directory.length; i++) directory[i] = new IndexSegment(slots, depth, i, (int) (expected >>> depth));
        } catch (RuntimeException | Error failed) {
            slots.close();
            throw failed;
        }
    }

    /** Entry of the key, {@link IndexEntry#ABSENT} if there is none. Any thread. */
    public long find(long keyBits) {
        long order = scrambler.scramble(keyBits);
        long stamp = lock.tryOptimisticRead();
        if (stamp != 0) {
            try {
                long entry = segmentOf(order).find(slots, order);
                if (lock.validate(stamp)) return entry;
            } catch (IndexOutOfBoundsException | NullPointerException halfWritten) {
                // A writer was active and this read may be inconsistent; the read lock below waits for the writer.
            }
        }
        stamp = lock.readLock();
        try {
            return segmentOf(order).find(slots, order);
        } finally {
            lock.unlockRead(stamp);
        }
    }

    /** The scrambled key, unsigned: keys that are neighbours in this order are neighbours in memory. */
    long order(long keyBits) {
        return scrambler.scramble(keyBits);
    }

    private IndexSegment segmentOf(long order) {
        IndexSegment[] all = directory;
        return all.length == 1 ? all[0] : all[(int) (order >>> (Long.numberOfLeadingZeros(all.length) + 1))];
    }

    /**
     * Sets the entry of a key.
     *
     * @param entry not {@link IndexEntry#ABSENT}
     * @return the entry it had before, or {@link IndexEntry#ABSENT}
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
     * Applies a row of an index file: the row of a deletion marks the needle as deleted if it is live, any other row
     * sets the entry of its key.
     *
     * @param entry of the row; its offset may be 0 in a deletion
     * @return the entry that the key had before, or {@link IndexEntry#ABSENT}
     */
    public long apply(long keyBits, long entry) {
        long stamp = lock.writeLock();
        try {
            return applyLocked(keyBits, entry);
        } finally {
            lock.unlockWrite(stamp);
        }
    }

    /** Applies the rows from {@code from} (inclusive) to {@code to} (exclusive), one after another; readers wait. */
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
            if (before != IndexSegment.NO_ROOM) {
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
        // The directory words of a segment are adjacent; the upper half of them now points to the new segment.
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

    /** Number of keys, deleted ones included. */
    public long count() {
        long stamp = lock.readLock();
        try {
            return count;
        } finally {
            lock.unlockRead(stamp);
        }
    }

    /** Memory in bytes, inside and outside the heap. */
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
     * Visits each key that exists during the whole call once, in no particular order. Writers wait while a segment is
     * copied, but not for the visitor; concurrent changes may be seen or not.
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

    /** Frees the memory. The index must not be used any more. */
    @Override
    public void close() {
        slots.close();
    }
}
