package dev.kelpfs.storage.repair;

import java.util.Arrays;

/** A ring buffer of the most recent rows of some kind, kept for later checking. */
final class RowSamples {
    private static final int LONGS = 3;
    private static final int FIRST_ROOM = 8;

    /** Grows to full capacity only on demand, which most volumes never need. */
    private long[] ring;
    private final int mask;
    private long added;

    /**
     * Creates the buffer.
     *
     * @param capacity must be a power of two
     */
    RowSamples(int most) {
        this.mask = most - 1;
        ring = new long[LONGS * Math.min(most, FIRST_ROOM)];
    }

    /**
     * Adds a row.
     *
     * @param contiguous whether the record adjoins the records of the previous and next rows
     */
    void add(long keyBits, long entry, boolean inLine) {
        int at = ((int) added++ & mask) * LONGS;
        if (at == ring.length) ring = Arrays.copyOf(ring, 2 * ring.length);
        ring[at] = keyBits;
        ring[at + 1] = entry;
        ring[at + 2] = inLine ? 1 : 0;
    }

    int count() {
        return (int) Math.min(added, ring.length / LONGS);
    }

    long keyBits(int sample) {
        return ring[sample * LONGS];
    }

    long entry(int sample) {
        return ring[sample * LONGS + 1];
    }

    boolean inLine(int sample) {
        return ring[sample * LONGS + 2] == 1;
    }
}
