package dev.kelpfs.entry;

import com.google.protobuf.ByteString;
import dev.kelpfs.wire.filer.Entry;
import java.util.Optional;

/**
 * Implied directories: parents of files written with {@code skip_check_parent_directory} that were never explicitly
 * created. Listings and walks include them; otherwise backups and full scans would miss the files beneath, and the data
 * of those files would be considered unused. Single-entry lookups and exclusive creates treat implied directories as
 * nonexistent, as clients that set this flag expect. Source: docs/protocol/filer.md, Directories and buckets.
 */
public final class ImpliedDirectory {
    /** Extended attribute that marks a directory as implied. Its value is the directory's path. */
    private static final String KEY = "Kelp-Implied-Directory";

    private ImpliedDirectory() {}

    public static boolean isImplied(Entry entry) {
        return entry.containsExtended(KEY);
    }

    /** Returns the directory marked as implied. */
    public static Entry mark(EntryPath path, Entry directory) {
        return directory.toBuilder()
                .putExtended(KEY, ByteString.copyFromUtf8(path.toString()))
                .build();
    }

    /**
     * Returns a stored entry as seen at the given path. Renaming an implied directory makes it explicit, so it is a
     * regular directory at its new path.
     */
    public static Entry at(EntryPath path, Entry stored) {
        return isImplied(stored)
                        && !stored.getExtendedOrThrow(KEY).toStringUtf8().equals(path.toString())
                ? unmark(stored)
                : stored;
    }

    /** Returns the directory marked as explicitly created. */
    public static Entry unmark(Entry entry) {
        return isImplied(entry) ? entry.toBuilder().removeExtended(KEY).build() : entry;
    }

    /** Returns the entry, or empty if it is an implied directory. */
    public static Optional<Entry> hide(Optional<Entry> entry) {
        return entry.filter(found -> !isImplied(found));
    }
}
