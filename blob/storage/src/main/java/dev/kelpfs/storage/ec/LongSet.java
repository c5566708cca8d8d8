package dev.kelpfs.storage.ec;

import java.util.Arrays;

/** A growable set of primitive long keys. Never contains 0, which is not a valid key. Not thread-safe. */
final class LongSet {
    private static final int MIN_SLOTS = 16;
    private static final long HASH_MULTIPLIER = 0x9e3779b97f4a7c15L;

    private long[] slots = new long[MIN_SLOTS];
    private int size;

    int size() {
        return size;
    }

    boolean contains(long key) {
        return key != 0 && slots[slot(slots, key)] == key;
    }

    /**
     * Adds a key.
     *
     * @return false if it was already present
     */
    boolean add(long key) {
        if (key == 0 || contains(key)) return false;
        if (2 * (size + 1) > slots.length) {
            long[] larger = new long[2 * slots.length];
            for (long old : slots) {
                if (old != 0) larger[slot(larger, old)] = old;
            }
            slots = larger;
        }
        slots[slot(slots, key)] = key;
        size++;
        return true;
    }

    /** Returns all keys, in no particular order. */
    long[] toArray() {
        return Arrays.stream(slots).filter(key -> key != 0).toArray();
    }

    /** Returns the slot that holds the key, or the free slot where it belongs. */
    private static int slot(long[] slots, long key) {
        int slot = (int) ((key * HASH_MULTIPLIER) >>> 32) & slots.length - 1;
        while (slots[slot] != 0 && slots[slot] != key) slot = slot + 1 & slots.length - 1;
        return slot;
    }
}
