package dev.kelpfs.core;

import java.util.AbstractList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An array-backed map from volume ids to objects, sorted by unsigned id. Uses 8 to 12 bytes per entry, excluding the
 * value. Insertion and removal take linear time, so it is suitable for the volumes of one server but not of a whole
 * cluster. Not thread-safe.
 *
 * @param <T> the value type
 */
public final class SortedVolumeMap<T> {
    private int[] ids = {};
    private @Nullable Object[] values = {};
    private int size;

    public int size() {
        return size;
    }

    /** Returns the value for a volume, or null if absent. */
    @SuppressWarnings("unchecked")
    public @Nullable T get(int id) {
        int position = find(id);
        return position < 0 ? null : (T) values[position];
    }

    public boolean contains(int id) {
        return find(id) >= 0;
    }

    /** Sets the value of a volume. */
    public void put(int id, T value) {
        int position = find(id);
        if (position < 0) {
            position = -position - 1;
            if (size == ids.length) resize(size + (size >> 1) + 1);
            System.arraycopy(ids, position, ids, position + 1, size - position);
            System.arraycopy(values, position, values, position + 1, size - position);
            ids[position] = id;
            size++;
        }
        values[position] = value;
    }

    /** Removes a volume, if present. */
    public void remove(int id) {
        int position = find(id);
        if (position < 0) return;
        size--;
        System.arraycopy(ids, position + 1, ids, position, size - position);
        System.arraycopy(values, position + 1, values, position, size - position);
        values[size] = null;
        if (size < ids.length >> 2) resize(ids.length >> 1);
    }

    /** Returns a copy of the ids in ascending order. */
    public int[] ids() {
        return Arrays.copyOf(ids, size);
    }

    /** Returns a live view of the values in id order. It must not be read while the map is being modified. */
    public List<T> values() {
        return new AbstractList<>() {
            @Override
            @SuppressWarnings("unchecked")
            public T get(int index) {
                if (index >= size) throw new IndexOutOfBoundsException(index);
                return (T) values[index];
            }

            @Override
            public int size() {
                return size;
            }
        };
    }

    /** Returns the index of an id, or its encoded insertion point as in {@link Arrays#binarySearch(int[], int)}. */
    private int find(int id) {
        int low = 0;
        int high = size - 1;
        // Fast path: most ids are added in ascending order.
        if (size > 0 && Integer.compareUnsigned(ids[high], id) < 0) return -size - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            int order = Integer.compareUnsigned(ids[middle], id);
            if (order == 0) return middle;
            if (order < 0) low = middle + 1;
            else high = middle - 1;
        }
        return -low - 1;
    }

    private void resize(int length) {
        ids = Arrays.copyOf(ids, length);
        values = Arrays.copyOf(values, length);
    }
}
