package dev.kelpfs.namespace.store.external;

import com.google.protobuf.ByteString;
import dev.kelpfs.filerstore.RowChange;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Collects row and value changes to apply together. Only the last change to each row is kept. */
final class RowChanges {
    private static final byte[] EMPTY = {};

    /** Changes keyed by their target: a {@link RowKey} for rows, or the key of a key-value pair. */
    private final Map<Object, RowChange> changes = new LinkedHashMap<>();

    /** Identifies a row, or all rows of a directory if the name is empty. */
    private record RowKey(String directory, String name) {}

    void put(String directory, String name, byte[] value, int secondsToLive) {
        changes.put(new RowKey(directory, name), new RowChange.Put(directory, name, value, secondsToLive));
    }

    void delete(String directory, String name) {
        changes.put(new RowKey(directory, name), new RowChange.Delete(directory, name));
    }

    /** Removes all rows of a directory. No other change may touch that directory. */
    void clear(String directory) {
        changes.put(new RowKey(directory, ""), new RowChange.Clear(directory));
    }

    void putValue(ByteString key, ByteString value) {
        changes.put(key, new RowChange.PutValue(key.toByteArray(), value.isEmpty() ? EMPTY : value.toByteArray()));
    }

    List<RowChange> list() {
        return List.copyOf(changes.values());
    }
}
