package dev.kelpfs.core.volumes;

import java.util.AbstractList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A map from volume ids to objects in the order of the ids, compared unsigned. Takes 8 to 12 bytes an entry, besides the value. A change
 * moves all larger ids, so it suits the volumes of one server, not those of a cluster. For one thread at a time.
 *
 * @param <T> the values
 */
public final class SortedVolumeMap<T> {
    private int[] ids = {};
    private @Nullable Object[] values = {};
    private int size;

    public int size() {
        return size;
    }

    /** The value of a volume; null if there is none. */
    @SuppressWarnings("unchecked")
    public @Nullable T get(int id) {
        int place = find(id);
        return place < 0 ? null : (T) values[place];
    }

    public boolean contains(int id) {
        return find(id) >= 0;
    }

    /** Sets the value of a volume. */
    public void put(int id, T value) {
        int place = find(id);
        if (place < 0) {
            place = -place - 1;
            if (size == ids.length) resize(size + (size >> 1) + 1);
            System.arraycopy(ids, place, ids, place + 1, size - place);
            System.arraycopy(values, place, values, place + 1, size - place);
            ids[place] = id;
            size++;
        }
        values[place] = value;
    }

    /** Removes a volume; does nothing if it is not there. */
    public void remove(int id) {
        int place = find(id);
        if (place < 0) return;
        size--;
        System.arraycopy(ids, place + 1, ids, place, size - place);
        System.arraycopy(values, place + 1, values, place, size - place);
        values[size] = null;
        if (size < ids.length >> 2) resize(ids.length >> 1);
    }

    /** The ids, ascending; a copy. */
    public int[] ids() {
        return Arrays.copyOf(ids, size);
    }

    /** The values in the order of their ids, as they are at the moment of each call. It must not be read while this map changes. */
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

    /** The place of an id; if it is not there, the place where it belongs, as in {@link Arrays#binarySearch(int[], int)}. */
    private int find(int id) {
        int low = 0;
        int high = size - 1;
        // Most ids are added in ascending order.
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
