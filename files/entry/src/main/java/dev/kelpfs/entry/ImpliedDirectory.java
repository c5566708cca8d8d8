package dev.kelpfs.entry;

import com.google.protobuf.ByteString;
import dev.kelpfs.wire.filer.Entry;
import java.util.Optional;

/**
 * Directories that were never explicitly created, above files written with {@code skip_check_parent_directory}.
 * Listings and walks include them; otherwise backups and full scans would miss the files beneath, and their data would
 * be considered unused. Single-entry lookups and exclusive creates treat them as nonexistent, as those writers expect.
 * Source: docs/protocol/filer.md, Directories and buckets.
 */
public final class ImpliedDirectory {
    /** Extended attribute that holds the directory's path. */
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

    /** Filters out an implied directory. */
    public static Optional<Entry> hide(Optional<Entry> entry) {
        return entry.filter(found -> !isImplied(found));
    }
}
