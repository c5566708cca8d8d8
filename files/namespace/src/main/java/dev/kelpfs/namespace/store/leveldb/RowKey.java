package dev.kelpfs.namespace.store.leveldb;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * A key as stored in tables: the key bytes followed by a little-endian u64. Its lowest byte indicates a put (1) or a
 * delete (0), and the other seven hold the change's sequence number. For equal key bytes, the latest change sorts
 * first.
 */
record RowKey(byte[] bytes, long change) implements Comparable<RowKey> {
    static final int DELETED = 0;
    static final int PUT = 1;

    static RowKey decode(byte[] key) throws IOException {
        int length = key.length - Long.BYTES;
        if (length < 0) throw new IOException("key too short: " + key.length + " bytes");
        return new RowKey(
                Arrays.copyOf(key, length),
                ByteBuffer.wrap(key).order(ByteOrder.LITTLE_ENDIAN).getLong(length));
    }

    int kind() {
        return (int) change & 0xff;
    }

    @Override
    public int compareTo(RowKey other) {
        int order = Arrays.compareUnsigned(bytes, other.bytes);
        return order != 0 ? order : Long.compareUnsigned(other.change, change);
    }
}
