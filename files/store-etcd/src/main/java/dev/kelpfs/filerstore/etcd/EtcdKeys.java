package dev.kelpfs.filerstore.etcd;

import com.google.protobuf.ByteString;

/**
 * Builds the etcd keys for rows and values.
 *
 * <pre>
 * row      prefix, directory, NUL, name
 * value    prefix, key
 * </pre>
 * Source: docs/protocol/filer.md, Stored entries.
 */
final class EtcdKeys {
    private static final ByteString NUL = ByteString.copyFrom(new byte[] {0});
    /** Sorts after all names in a directory. */
    private static final ByteString END = ByteString.copyFrom(new byte[] {1});

    private final ByteString prefix;

    EtcdKeys(String prefix) {
        this.prefix = ByteString.copyFromUtf8(prefix);
    }

    ByteString row(String directory, String name) {
        return prefix.concat(ByteString.copyFromUtf8(directory)).concat(NUL).concat(ByteString.copyFromUtf8(name));
    }

    /** Returns the smallest key that sorts after the given row. */
    ByteString after(String directory, String name) {
        return row(directory, name).concat(NUL);
    }

    /** Returns the first key after all rows of a directory. */
    ByteString end(String directory) {
        return prefix.concat(ByteString.copyFromUtf8(directory)).concat(END);
    }

    String name(String directory, ByteString row) {
        return row.substring(row(directory, "").size()).toStringUtf8();
    }

    ByteString value(byte[] key) {
        return prefix.concat(ByteString.copyFrom(key));
    }
}
