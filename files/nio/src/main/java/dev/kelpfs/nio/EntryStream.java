package dev.kelpfs.nio;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Streams a directory's entries one page at a time, followed by the session's uncommitted new files. Not thread-safe. */
@SuppressWarnings("IterableAndIterator") // A DirectoryStream is iterated only once, which iterator() enforces.
final class EntryStream implements DirectoryStream<Path>, Iterator<Path> {
    private final FileSession.Contents contents;
    private final KelpPath directory;
    private final Filter<? super Path> filter;
    private @Nullable Path next;
    private boolean isStarted;
    private boolean isEnded;

    EntryStream(KelpPath directory, Filter<? super Path> filter) throws IOException {
        this.contents = directory.session().list(directory.entryPath());
        this.directory = directory;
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
                Optional<KelpPath> path = contents.next().map(directory::child);
                isEnded = path.isEmpty();
                if (path.isPresent() && filter.accept(path.get())) next = path.get();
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
