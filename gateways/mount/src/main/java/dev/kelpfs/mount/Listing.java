package dev.kelpfs.mount;

import dev.kelpfs.mount.data.Freshness;
import dev.kelpfs.mount.data.MountContext;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Provides indexed access to the entries of an open directory. Keeps only the current page in memory, plus the last
 * name of each page. Not thread-safe.
 */
final class Listing {
    private static final int PAGE = 1024;

    private final MountContext mount;
    private final List<String> lastNames = new ArrayList<>();
    private List<Entry> page = List.of();
    private int number = -1;
    private Freshness.Mark mark;

    Listing(MountContext mount) {
        this.mount = mount;
        this.mark = mount.freshness().mark();
    }

    /** Returns the mark taken before the current page was fetched. */
    Freshness.Mark mark() {
        return mark;
    }

    /** Returns the entry at an index, or empty past the last entry. */
    Optional<Entry> at(String directory, long index) throws IOException {
        int wanted = (int) (index / PAGE);
        // Refetch at index 0: an application that rewinds expects the current contents.
        if (wanted != number || index == 0) {
            while (wanted > lastNames.size()) {
                // Catch up on a directory that was opened under a previous mount process.
                List<Entry> skipped = mount.remote().list(directory, lastNames.isEmpty() ? "" : lastNames.getLast(), PAGE);
                if (skipped.size() < PAGE) return Optional.empty();
                lastNames.add(skipped.getLast().getName());
            }
            mark = mount.freshness().mark();
            page = mount.remote().list(directory, wanted == 0 ? "" : lastNames.get(wanted - 1), PAGE);
            number = wanted;
            if (page.size() == PAGE) {
                while (lastNames.size() > wanted) lastNames.removeLast();
                lastNames.add(page.getLast().getName());
            }
        }
        int inPage = (int) (index % PAGE);
        return inPage < page.size() ? Optional.of(page.get(inPage)) : Optional.empty();
    }
}
