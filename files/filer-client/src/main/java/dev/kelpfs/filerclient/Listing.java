package dev.kelpfs.filerclient;

import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;

/**
 * Iterates over a directory's entries in byte order of their names, holding one page in memory. An entry that is added
 * or removed meanwhile may or may not appear; no name appears twice. Not thread-safe.
 *
 * <pre>{@code
 * for (Listing entries = filer.list("/pictures"); entries.hasNext(); ) show(entries.next());
 * }</pre>
 */
public final class Listing {
    /** The largest page that a listing requests. */
    public static final int MAX_PAGE_SIZE = 1024;

    private static final int PAGE_GROWTH = 8;

    /** The source of a directory's pages. */
    @FunctionalInterface
    public interface Pages {
        /** Returns the first {@code limit} entries after a name; fewer only at the end of the directory. */
        List<Entry> after(String name, int limit) throws IOException;
    }

    private final Pages pages;
    private Iterator<Entry> page = Collections.emptyIterator();
    private String last;
    private int limit;
    private boolean isLastPage;

    /**
     * Creates a listing. Nothing is requested until the first entry is needed.
     *
     * @param after the exclusive start name; empty for the whole directory
     * @param firstPageSize the size of the first page; later pages grow up to {@link #MAX_PAGE_SIZE}
     */
    public Listing(Pages pages, String after, int firstPageSize) {
        this.pages = pages;
        this.last = after;
        this.limit = firstPageSize;
    }

    /** Returns whether there is another entry, requesting the next page if necessary. */
    public boolean hasNext() throws IOException {
        if (page.hasNext() || isLastPage) return page.hasNext();
        List<Entry> entries = pages.after(last, limit);
        isLastPage = entries.size() < limit;
        limit = Math.min(MAX_PAGE_SIZE, limit * PAGE_GROWTH);
        page = entries.iterator();
        return page.hasNext();
    }

    /**
     * Returns the next entry.
     *
     * @throws NoSuchElementException past the last entry
     */
    public Entry next() throws IOException {
        if (!hasNext()) throw new NoSuchElementException();
        Entry entry = page.next();
        last = entry.getName();
        return entry;
    }

    /** Returns all remaining entries, for directories that are known to be small. */
    public List<Entry> toList() throws IOException {
        List<Entry> all = new ArrayList<>();
        while (hasNext()) all.add(next());
        return all;
    }
}
