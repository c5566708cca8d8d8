package dev.kelpfs.storage.index;

import java.util.Arrays;

/**
 * An ordered linear-probing hash table for the entries whose scrambled keys share a short bit prefix. Entries are
 * sorted by scrambled key. Each entry is stored at or after its home slot (its position under a uniform distribution),
 * with no empty slots in between, so a search starts at the home slot and stops at the key, a larger key or an empty
 * slot. Spare slots after the last home slot hold the overflow.
 */
final class IndexSegment {
    /** Returned by {@link #put} if the segment must grow first. Never a valid entry, since its offset is 0. */
    static final long NO_SPACE = 1;

    /** Heap overhead of a segment in bytes, excluding its chunk array. */
    static final int OVERHEAD_BYTES = 64;

    private static final int MAX_CHUNKS = 64;
    private static final int SPARE_SLOTS = 16;

    private int depth;
    private long prefix;
    /**
     * The segment's chunk numbers. The array is replaced atomically on growth, so that a reader sees either the old or
     * the new array.
     */
    private int[] chunks;

    private int count;

    /**
     * Creates an empty segment, with newly allocated slots, for the keys whose top {@code depth} bits equal
     * {@code prefix}.
     */
    IndexSegment(SlotStore slots, int depth, long prefix, int expectedEntries) {
        this(depth, prefix, new int[chunksFor(expectedEntries)]);
        slots.allocate(chunks, 0);
    }

    private IndexSegment(int depth, long prefix, int[] chunks) {
        this.depth = depth;
        this.prefix = prefix;
        this.chunks = chunks;
    }

    int depth() {
        return depth;
    }

    /** Returns the bit prefix shared by all keys in this segment. */
    long prefix() {
        return prefix;
    }

    /** Returns the exclusive upper bound of this segment's scrambled keys, or 0 for the last segment. */
    long endOrder() {
        return depth == 0 ? 0 : (prefix + 1) << (Long.SIZE - depth);
    }

    long find(SlotStore slots, long order) {
        int[] current = chunks;
        int end = current.length * SlotStore.CHUNK_SLOTS;
        for (int at = home(order, depth, end); at < end; at++) {
            int chunk = current[at / SlotStore.CHUNK_SLOTS];
            int slot = at % SlotStore.CHUNK_SLOTS;
            long entry = slots.entry(chunk, slot);
            if (entry == IndexEntry.ABSENT) break;
            long found = slots.order(chunk, slot);
            if (found == order) return entry;
            if (Long.compareUnsigned(found, order) > 0) break;
        }
        return IndexEntry.ABSENT;
    }

    /**
     * Sets an entry. Returns the previous entry, {@link IndexEntry#ABSENT} if the key is new, or {@link #NO_SPACE} if
     * the segment is full.
     */
    long put(SlotStore slots, long order, long entry) {
        int end = capacity();
        for (int at = home(order, depth, end); at < end; at++) {
            int chunk = chunks[at / SlotStore.CHUNK_SLOTS];
            int slot = at % SlotStore.CHUNK_SLOTS;
            long before = slots.entry(chunk, slot);
            long found = slots.order(chunk, slot);
            if (before != IndexEntry.ABSENT && found == order) {
                slots.setEntry(chunk, slot, entry);
                return before;
            }
            if (before == IndexEntry.ABSENT || Long.compareUnsigned(found, order) > 0) {
                return insert(slots, at, order, entry) ? IndexEntry.ABSENT : NO_SPACE;
            }
        }
        return NO_SPACE;
    }

    private boolean insert(SlotStore slots, int at, long order, long entry) {
        int end = capacity();
        if (count >= end - end / 10) return false;
        int empty = at;
        while (empty < end && entryAt(slots, empty) != IndexEntry.ABSENT) empty++;
        if (empty == end) return false;
        shiftUp(slots, at, empty);
        setAt(slots, at, order, entry);
        count++;
        return true;
    }

    /** Shifts the slots from {@code at} to just before {@code empty} up by one, working backwards chunk by chunk. */
    private void shiftUp(SlotStore slots, int at, int empty) {
        int hole = empty;
        while (hole > at) {
            int low = Math.max(at, hole / SlotStore.CHUNK_SLOTS * SlotStore.CHUNK_SLOTS);
            slots.shiftUp(chunks[low / SlotStore.CHUNK_SLOTS], low % SlotStore.CHUNK_SLOTS, hole - low);
            hole = low;
            if (low > at) {
                setAt(slots, low, orderAt(slots, low - 1), entryAt(slots, low - 1));
                hole = low - 1;
            }
        }
    }

    /** Returns whether a full segment should grow rather than split. */
    boolean mayGrow() {
        return chunks.length < MAX_CHUNKS;
    }

    /**
     * Grows the segment by an eighth, in place and off-heap, to avoid GC pressure while a large volume fills. If
     * allocation fails, the segment is unchanged.
     */
    void grow(SlotStore slots) {
        int chunkCount = chunksNeeded(slots, depth, 0, count, chunks.length + Math.max(1, chunks.length / 8));
        int[] grown = Arrays.copyOf(chunks, chunkCount);
        slots.allocate(grown, chunks.length);
        chunks = grown;
        spread(slots);
    }

    /**
     * Splits the segment, moving the upper half of its key range to a new segment. If allocation fails, the segment is
     * unchanged.
     */
    IndexSegment split(SlotStore slots) {
        int lower = lowerHalf(slots);
        int oldCount = chunks.length;
        int[] lowerChunks = new int[chunksNeeded(slots, depth + 1, 0, lower, chunksFor(lower))];
        int[] upperChunks = new int[chunksNeeded(slots, depth + 1, lower, count, chunksFor(count - lower))];
        IndexSegment upper = new IndexSegment(depth + 1, (prefix << 1) + 1, upperChunks);
        int added = Math.max(0, lowerChunks.length - oldCount);
        int[] fresh = new int[upperChunks.length + added];
        slots.ensureFreeListCapacity(oldCount);
        slots.allocate(fresh, 0);
        // Nothing can fail from here on.
        System.arraycopy(chunks, 0, lowerChunks, 0, lowerChunks.length - added);
        System.arraycopy(fresh, 0, lowerChunks, lowerChunks.length - added, added);
        System.arraycopy(fresh, added, upperChunks, 0, upperChunks.length);
        packDown(slots);
        depth++;
        prefix <<= 1;
        upper.takeFrom(this, slots, lower);
        count = lower;
        for (int i = lowerChunks.length; i < oldCount; i++) slots.free(chunks[i]);
        chunks = lowerChunks;
        spread(slots);
        return upper;
    }

    /** Returns the number of keys in the lower half of the key range, whose first bit after the prefix is 0. */
    private int lowerHalf(SlotStore slots) {
        int lower = 0;
        int end = capacity();
        for (int at = 0; at < end; at++) {
            if (entryAt(slots, at) == IndexEntry.ABSENT) continue;
            if (orderAt(slots, at) << depth < 0) break;
            lower++;
        }
        return lower;
    }

    /**
     * Returns the number of chunks, at least {@code minChunks}, that a segment of depth {@code targetDepth} needs to
     * hold the given entries.
     */
    private int chunksNeeded(SlotStore slots, int targetDepth, int first, int last, int minChunks) {
        int chunkCount = minChunks;
        while (!fit(slots, targetDepth, first, last, chunkCount * SlotStore.CHUNK_SLOTS)) chunkCount++;
        return chunkCount;
    }

    /** Returns whether {@link #spread} would find a slot for each of the given entries. */
    private boolean fit(SlotStore slots, int targetDepth, int first, int last, int slotCount) {
        int next = 0;
        int end = capacity();
        for (int at = 0, entry = 0; at < end && entry < last; at++) {
            if (entryAt(slots, at) == IndexEntry.ABSENT || entry++ < first) continue;
            next = Math.max(next, home(orderAt(slots, at), targetDepth, slotCount)) + 1;
            if (next > slotCount) return false;
        }
        return true;
    }

    /** Fills this empty segment with a packed segment's entries, starting at {@code first}. */
    private void takeFrom(IndexSegment packed, SlotStore slots, int first) {
        count = packed.count - first;
        for (int i = 0; i < count; i++) {
            int from = first + i;
            slots.move(
                    packed.chunks[from / SlotStore.CHUNK_SLOTS],
                    from % SlotStore.CHUNK_SLOTS,
                    chunks[i / SlotStore.CHUNK_SLOTS],
                    i % SlotStore.CHUNK_SLOTS);
        }
        spread(slots);
    }

    private static int chunksFor(int entries) {
        return 1 + entries * 5 / 4 / SlotStore.CHUNK_SLOTS;
    }

    /** Returns all entries in ascending order, as alternating scrambled keys and entries. */
    long[] content(SlotStore slots) {
        long[] all = new long[2 * capacity()];
        for (int i = 0; i < chunks.length; i++) slots.read(chunks[i], all, 2 * SlotStore.CHUNK_SLOTS * i);
        int filled = 0;
        for (int at = 0; at < all.length; at += 2) {
            if (all[at + 1] == IndexEntry.ABSENT) continue;
            all[filled] = all[at];
            all[filled + 1] = all[at + 1];
            filled += 2;
        }
        return Arrays.copyOf(all, filled);
    }

    /**
     * Redistributes the entries: packs them at the upper end, then moves each entry, lowest first, down to its home
     * slot or the next free slot. The caller must have checked with {@link #fit} that all entries fit.
     */
    private void spread(SlotStore slots) {
        packUp(slots);
        int end = capacity();
        int next = 0;
        for (int from = end - count; from < end; from++) {
            int to = Math.max(next, home(orderAt(slots, from), depth, end));
            if (to > from) throw new IllegalStateException("too few slots for a segment of " + count + " entries");
            move(slots, from, to);
            next = to + 1;
        }
    }

    private void packUp(SlotStore slots) {
        int to = capacity();
        for (int i = chunks.length - 1; i >= 0; i--) {
            for (int slot = SlotStore.CHUNK_SLOTS - 1; slot >= 0; slot--) {
                if (slots.entry(chunks[i], slot) != IndexEntry.ABSENT)
                    move(slots, i * SlotStore.CHUNK_SLOTS + slot, --to);
            }
        }
    }

    private void packDown(SlotStore slots) {
        int to = 0;
        for (int i = 0; i < chunks.length; i++) {
            for (int slot = 0; slot < SlotStore.CHUNK_SLOTS; slot++) {
                if (slots.entry(chunks[i], slot) != IndexEntry.ABSENT)
                    move(slots, i * SlotStore.CHUNK_SLOTS + slot, to++);
            }
        }
    }

    private void move(SlotStore slots, int from, int to) {
        if (from == to) return;
        slots.move(
                chunks[from / SlotStore.CHUNK_SLOTS],
                from % SlotStore.CHUNK_SLOTS,
                chunks[to / SlotStore.CHUNK_SLOTS],
                to % SlotStore.CHUNK_SLOTS);
    }

    private int capacity() {
        return chunks.length * SlotStore.CHUNK_SLOTS;
    }

    private static int home(long order, int depth, int capacity) {
        long local = order << depth >>> 32;
        return (int) ((local * (capacity - SPARE_SLOTS)) >>> 32);
    }

    private long orderAt(SlotStore slots, int at) {
        return slots.order(chunks[at / SlotStore.CHUNK_SLOTS], at % SlotStore.CHUNK_SLOTS);
    }

    private long entryAt(SlotStore slots, int at) {
        return slots.entry(chunks[at / SlotStore.CHUNK_SLOTS], at % SlotStore.CHUNK_SLOTS);
    }

    private void setAt(SlotStore slots, int at, long order, long entry) {
        slots.set(chunks[at / SlotStore.CHUNK_SLOTS], at % SlotStore.CHUNK_SLOTS, order, entry);
    }
}
