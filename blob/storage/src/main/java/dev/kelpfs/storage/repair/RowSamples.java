package dev.kelpfs.storage.repair;

import java.util.Arrays;

/** A ring buffer that keeps the most recently added index rows for later verification. */
final class RowSamples {
    private static final int LONGS_PER_ROW = 3;
    private static final int INITIAL_CAPACITY = 8;

    /** Backing array, grown on demand because most volumes never need the full capacity. */
    private long[] ring;

    private final int mask;
    private long added;

    /**
     * Creates the buffer.
     *
     * @param capacity must be a power of two
     */
    RowSamples(int capacity) {
        this.mask = capacity - 1;
        ring = new long[LONGS_PER_ROW * Math.min(capacity, INITIAL_CAPACITY)];
    }

    /**
     * Adds a row.
     *
     * @param contiguous whether the record adjoins the records of the previous and next rows
     */
    void add(long keyBits, long entry, boolean contiguous) {
        int at = ((int) added++ & mask) * LONGS_PER_ROW;
        if (at == ring.length) ring = Arrays.copyOf(ring, 2 * ring.length);
        ring[at] = keyBits;
        ring[at + 1] = entry;
        ring[at + 2] = contiguous ? 1 : 0;
    }

    int count() {
        return (int) Math.min(added, ring.length / LONGS_PER_ROW);
    }

    long keyBits(int sample) {
        return ring[sample * LONGS_PER_ROW];
    }

    long entry(int sample) {
        return ring[sample * LONGS_PER_ROW + 1];
    }

    boolean contiguous(int sample) {
        return ring[sample * LONGS_PER_ROW + 2] == 1;
    }
}
