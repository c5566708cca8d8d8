package dev.kelpfs.storage.vacuum;

import java.util.Arrays;
import java.util.Optional;

/** A bounded set of distinct keys that discards all of them if it overflows. Not thread-safe. */
final class KeyCollection {
    private static final int MIN_CAPACITY = 64;

    private final int maxKeys;
    private long[] keys = new long[MIN_CAPACITY];
    private int count;
    private boolean isIncomplete;

    KeyCollection(int maxKeys) {
        this.maxKeys = maxKeys;
    }

    void add(long keyBits) {
        if (isIncomplete) return;
        if (count == keys.length) {
            deduplicate();
            if (count > maxKeys) {
                invalidate();
                return;
            }
            keys = Arrays.copyOf(keys, Math.max(MIN_CAPACITY, 2 * count));
        }
        keys[count++] = keyBits;
    }

    /** Discards all keys, because an incomplete set is useless. */
    void invalidate() {
        isIncomplete = true;
        keys = new long[0];
        count = 0;
    }

    /** Returns the distinct keys in ascending signed order, or empty if the set is incomplete or overflowed. */
    Optional<long[]> sorted() {
        deduplicate();
        return isIncomplete || count > maxKeys ? Optional.empty() : Optional.of(Arrays.copyOf(keys, count));
    }

    private void deduplicate() {
        Arrays.sort(keys, 0, count);
        int kept = 0;
        for (int i = 0; i < count; i++) {
            if (kept == 0 || keys[kept - 1] != keys[i]) keys[kept++] = keys[i];
        }
        count = kept;
    }
}
