package dev.kelpfs.namespace;

import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.NameRange;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Lists directories of any size in pages. Unless the caller specifies an expected count, the page size starts small and
 * doubles, because most listings need only a few entries.
 */
final class EntryPages {
    private static final int FIRST_PAGE_ENTRIES = 32;

    /** Decoded entries are ten times their stored size. A larger page would outlive the young generation. */
    private static final int MAX_PAGE_ENTRIES = 256;

    private static final int MAX_EXPIRED = 1024;
    private static final int PAGE_BYTES = 4 << 20;

    private EntryPages() {}

    /**
     * Visits the unexpired entries of a directory.
     *
     * @return the expired entries that were skipped, up to a limit
     */
    static List<EntryPath> list(Entries entries, EntryPath directory, NameRange range, EntryVisitor visitor)
            throws IOException {
        List<EntryPath> expired = new ArrayList<>();
        NameRange rest = range;
        int expected = range.expected();
        for (int limit = 0; ; ) {
            limit = Math.min(expected > 0 ? expected : Math.max(FIRST_PAGE_ENTRIES, 2 * limit), MAX_PAGE_ENTRIES);

            List<Entry> page = entries.page(directory, rest, limit, PAGE_BYTES);
            if (page.isEmpty()) return expired;
            expected = Math.max(0, expected - page.size());

            for (Entry entry : page) {
                if (!entries.isExpired(entry)) {
                    if (!visitor.visit(entry)) return expired;
                } else if (expired.size() < MAX_EXPIRED) {
                    expired.add(directory.child(entry.getName()));
                }
            }
            rest = range.continuedAfter(page.getLast().getName());
        }
    }
}
