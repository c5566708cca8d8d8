package dev.kelpfs.mount;

import dev.kelpfs.entry.EntryPath;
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
final class DirectoryPages {
    private static final int PAGE_SIZE = 1024;

    private final MountContext mount;
    private final List<String> lastNames = new ArrayList<>();
    private List<Entry> page = List.of();
    private int pageNumber = -1;
    private Freshness.Mark mark;

    DirectoryPages(MountContext mount) {
        this.mount = mount;
        this.mark = mount.freshness().mark();
    }

    /** Returns the freshness mark taken before the current page was fetched. */
    Freshness.Mark mark() {
        return mark;
    }

    /** Returns the entry at an index, or empty past the last entry. */
    Optional<Entry> at(EntryPath directory, long index) throws IOException {
        int targetPage = (int) (index / PAGE_SIZE);
        // Refetch at index 0: an application that rewinds expects the current contents.
        if (targetPage != pageNumber || index == 0) {
            while (targetPage > lastNames.size()) {
                // Skip ahead to the target page, for a directory that was opened under a previous mount process.
                List<Entry> skipped = mount.remote()
                        .pages(directory, "")
                        .after(lastNames.isEmpty() ? "" : lastNames.getLast(), PAGE_SIZE);
                if (skipped.size() < PAGE_SIZE) return Optional.empty();
                lastNames.add(skipped.getLast().getName());
            }
            mark = mount.freshness().mark();
            page = mount.remote()
                    .pages(directory, "")
                    .after(targetPage == 0 ? "" : lastNames.get(targetPage - 1), PAGE_SIZE);
            pageNumber = targetPage;
            if (page.size() == PAGE_SIZE) {
                while (lastNames.size() > targetPage) lastNames.removeLast();
                lastNames.add(page.getLast().getName());
            }
        }
        int inPage = (int) (index % PAGE_SIZE);
        return inPage < page.size() ? Optional.of(page.get(inPage)) : Optional.empty();
    }
}
