package dev.kelpfs.sync.cluster;

import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.wire.filer.Entry;
import java.util.Optional;

/**
 * One difference between two clusters.
 *
 * @param path the path on A, or on B if only B has the entry
 * @param a the entry on A
 * @param b the entry on B
 */
public record Difference(Kind kind, String path, Optional<Entry> a, Optional<Entry> b) {
    /** The type of difference. */
    public enum Kind {
        /** Only A has the entry. */
        MISSING,
        ONLY_IN_B,
        SIZE_MISMATCH,
        /** Files of the same size with different content. */
        ETAG_MISMATCH
    }

    /** Compares two entries with the same name that are both files or both directories. */
    static Optional<Kind> between(Entry a, Entry b) {
        if (a.getIsDirectory()) return Optional.empty();
        if (EntryContent.storedSize(a) != EntryContent.storedSize(b)) return Optional.of(Kind.SIZE_MISMATCH);
        if (a.getContent().equals(b.getContent()) && !a.getContent().isEmpty()) return Optional.empty();
        return EntryContent.etag(a).equals(EntryContent.etag(b)) ? Optional.empty() : Optional.of(Kind.ETAG_MISMATCH);
    }
}
