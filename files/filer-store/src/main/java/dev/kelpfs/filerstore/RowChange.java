package dev.kelpfs.filerstore;

/** A single database mutation. The bytes are not copied and must not be modified. */
public sealed interface RowChange {
    /**
     * Inserts or replaces a row.
     *
     * @param secondsToLive TTL after which the database may remove the row; 0 for no expiry
     */
    record Put(String directory, String name, byte[] value, int secondsToLive) implements RowChange {}

    /** Removes a row if it exists. */
    record Delete(String directory, String name) implements RowChange {}

    /** Removes all rows directly in a directory. */
    record Clear(String directory) implements RowChange {}

    /** Sets the value of a key. An empty value removes the key. */
    record PutValue(byte[] key, byte[] value) implements RowChange {}
}
