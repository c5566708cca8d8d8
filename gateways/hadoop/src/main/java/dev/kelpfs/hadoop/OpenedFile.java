package dev.kelpfs.hadoop;

import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.wire.filer.Entry;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;

/** A snapshot of a file's content, taken when it was opened. Thread-safe. */
final class OpenedFile {
    private final Filer filer;
    private final EntryPath path;
    private final Entry entry;
    private final long length;

    OpenedFile(Filer filer, EntryPath path, Entry entry) {
        this.filer = filer;
        this.path = path;
        this.entry = entry;
        this.length = Math.max(EntryContent.size(entry), entry.getContent().size());
    }

    long length() {
        return length;
    }

    InputStream open(long offset, long count) throws IOException {
        return filer.open(entry, offset, count);
    }

    /**
     * Reads the requested bytes, stopping at end of file.
     *
     * @return the number of bytes read, at least 1
     */
    int read(long offset, byte[] to, int start, int count) throws IOException {
        int available = (int) Math.min(count, length - offset);
        readFully(offset, to, start, available);
        return available;
    }

    void readFully(long offset, byte[] to, int start, int count) throws IOException {
        try (InputStream in = open(offset, count)) {
            int done = in.readNBytes(to, start, count);
            if (done < count)
                throw new EOFException(path + " ended unexpectedly at byte " + (offset + done) + " of " + length);
        }
    }

    /** Runs a read in the background. */
    void runAsync(Runnable read) {
        filer.reads().execute(read);
    }

    @Override
    public String toString() {
        return path.toString();
    }
}
