package dev.kelpfs.core;

import java.util.AbstractCollection;
import java.util.Collection;
import java.util.Iterator;
import java.util.NoSuchElementException;
import org.jspecify.annotations.Nullable;

/**
 * An unordered hash map from volume ids to objects. Uses 11 to 21 bytes per entry, excluding the value. Not
 * thread-safe.
 *
 * @param <T> the value type
 */
public final class VolumeMap<T> {
    private static final int MIN_CAPACITY = 8;
    /**
     * Fibonacci hashing multiplier, which scatters consecutive ids. It is odd, so the multiplication maps distinct ids
     * to distinct hashes.
     */
    private static final int SPREAD = 0x9E3779B9;

    /** Parallel arrays of ids and values. A slot with a null value is free. */
    private int[] ids = new int[MIN_CAPACITY];

    private @Nullable Object[] values = new Object[MIN_CAPACITY];
    private int size;

    public int size() {
        return size;
    }

    /** Returns the value for a volume, or null if absent. */
    @SuppressWarnings("unchecked")
    public @Nullable T get(int id) {
        return (T) values[find(id)];
    }

    /** Sets the value of a volume. */
    public void put(int id, T value) {
        int slot = find(id);
        if (values[slot] == null) {
            // Keep the load factor at or below 0.75 so that probe sequences stay short.
            if (size + 1 > ids.length - (ids.length >> 2)) {
                resize(ids.length * 2);
                slot = find(id);
            }
            ids[slot] = id;
            size++;
        }
        values[slot] = value;
    }

    /** Removes a volume, if present. */
    public void remove(int id) {
        int free = find(id);
        if (values[free] == null) return;
        size--;
        int mask = ids.length - 1;
        // Backward-shift deletion: move up later entries of the probe sequence that the freed slot would make
        // unreachable.
        for (int next = free + 1 & mask; values[next] != null; next = next + 1 & mask) {
            int home = start(ids[next]);
            if ((next - home & mask) < (next - free & mask)) continue;
            ids[free] = ids[next];
            values[free] = values[next];
            free = next;
        }
        values[free] = null;
        if (ids.length > MIN_CAPACITY && size < ids.length >> 3) resize(ids.length >> 1);
    }

    /** Returns an unordered view of the values. It must not be read while the map is being modified. */
    public Collection<T> values() {
        return new AbstractCollection<>() {
            @Override
            public Iterator<T> iterator() {
                return new Values();
            }

            @Override
            public int size() {
                return size;
            }
        };
    }

    private final class Values implements Iterator<T> {
        private int next = after(-1);

        private int after(int slot) {
            int found = slot + 1;
            while (found < values.length && values[found] == null) found++;
            return found;
        }

        @Override
        public boolean hasNext() {
            return next < values.length;
        }

        @Override
        @SuppressWarnings("unchecked")
        public T next() {
            if (!hasNext()) throw new NoSuchElementException();
            Object value = values[next];
            next = after(next);
            return (T) value;
        }
    }

    /** Returns the slot that holds an id, or the free slot where it belongs. */
    private int find(int id) {
        int mask = ids.length - 1;
        int slot = start(id);
        while (values[slot] != null && ids[slot] != id) slot = slot + 1 & mask;
        return slot;
    }

    private int start(int id) {
        return (id * SPREAD) >>> (Integer.numberOfLeadingZeros(ids.length) + 1);
    }

    private void resize(int length) {
        int[] oldIds = ids;
        @Nullable Object[] oldValues = values;
        ids = new int[length];
        values = new Object[length];
        for (int i = 0; i < oldIds.length; i++) {
            if (oldValues[i] == null) continue;
            int slot = find(oldIds[i]);
            ids[slot] = oldIds[i];
            values[slot] = oldValues[i];
        }
    }
}
