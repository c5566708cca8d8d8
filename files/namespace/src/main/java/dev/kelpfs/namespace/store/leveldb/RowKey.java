package dev.kelpfs.namespace.store.leveldb;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * A key as tables have it: the bytes, then a u64, little-endian, whose lowest byte says whether it is there (1) or was deleted (0). The
 * other seven are the sequence number of the change. The latest change of the same bytes comes first.
 */
record RowKey(byte[] bytes, long change) implements Comparable<RowKey> {
    static final int DELETED = 0;
    static final int PUT = 1;

    static RowKey decode(byte[] key) throws IOException {
        int length = key.length - Long.BYTES;
        if (length < 0) throw new IOException("key too short: " + key.length + " bytes");
        return new RowKey(Arrays.copyOf(key, length), ByteBuffer.wrap(key).order(ByteOrder.LITTLE_ENDIAN).getLong(length));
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
