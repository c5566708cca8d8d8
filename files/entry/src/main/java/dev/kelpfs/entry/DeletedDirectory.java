package dev.kelpfs.entry;

import com.google.protobuf.ByteString;
import dev.kelpfs.wire.filer.Entry;

/**
 * Directories in versioned buckets that were removed through a file protocol, but still hold the versions of deleted objects. They are hidden until something is stored in them. Stateless.
 *
 * <p>Source: docs/design/buckets.md, Directories.
 */
public final class DeletedDirectory {
    private static final String KEY = "Kelp-Deleted-Directory";

    private DeletedDirectory() {}

    public static boolean isDeleted(Entry entry) {
        return entry.containsExtended(KEY);
    }

    public static Entry mark(Entry directory) {
        return directory.toBuilder()
                .putExtended(KEY, ByteString.copyFromUtf8("true"))
                .build();
    }

    public static Entry unmark(Entry entry) {
        return isDeleted(entry) ? entry.toBuilder().removeExtended(KEY).build() : entry;
    }
}
