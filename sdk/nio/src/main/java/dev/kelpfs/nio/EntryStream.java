package dev.kelpfs.nio;

import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import org.jspecify.annotations.Nullable;

/** Streams a directory's entries in name order, one page at a time. Not thread-safe. */
@SuppressWarnings("IterableAndIterator") // A DirectoryStream is iterated only once, which iterator() enforces.
final class EntryStream implements DirectoryStream<Path>, Iterator<Path> {
    private static final int PAGE = 1000;

    private final FilerRequests files;
    private final String directory;
    private final KelpPath base;
    private final Filter<? super Path> filter;
    private Iterator<Entry> page = List.<Entry>of().iterator();
    private String last = "";
    private @Nullable Path next;
    private boolean isStarted;
    private boolean isEnded;

    /**
     * Creates a stream.
     *
     * @param base the path against which entry names are resolved
     */
    EntryStream(FilerRequests files, String directory, KelpPath base, Filter<? super Path> filter) {
        this.files = files;
        this.directory = directory;
        this.base = base;
        this.filter = filter;
    }

    @Override
    public Iterator<Path> iterator() {
        if (isStarted || isEnded)
            throw new IllegalStateException(
                    "directory stream for " + directory + " is closed or its iterator was already obtained");
        isStarted = true;
        return this;
    }

    @Override
    public boolean hasNext() {
        try {
            while (next == null && !isEnded) {
                if (!page.hasNext()) page = files.list(directory, last, PAGE).iterator();
                if (page.hasNext()) {
                    last = page.next().getName();
                    Path path = base.resolve(base.getFileSystem().getPath(last));
                    if (filter.accept(path)) next = path;
                } else {
                    isEnded = true;
                }
            }
        } catch (IOException e) {
            throw new DirectoryIteratorException(e);
        }
        return next != null;
    }

    @Override
    public Path next() {
        if (!hasNext() || next == null) throw new NoSuchElementException();
        Path found = next;
        next = null;
        return found;
    }

    @Override
    public void close() {
        isEnded = true;
    }
}
