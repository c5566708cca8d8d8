package dev.kelpfs.content;

import dev.kelpfs.http.BodySink;
import java.io.IOException;

/**
 * Response content that can be sent in full or in part. Not thread-safe; methods may block. The owner must close the
 * source to release its buffers, reserved memory and open files.
 */
public interface ContentSource extends AutoCloseable {
    /** Returns the total content length. */
    long bytes();

    /** Sends exactly {@code count} bytes starting at offset {@code from}. */
    void writeTo(BodySink sink, long from, long count) throws IOException, InterruptedException;

    /**
     * Returns {@code count} bytes starting at offset {@code from}, or fewer at the end of the content. Intended only
     * for inspecting a few bytes.
     */
    default byte[] peek(long from, int count) throws IOException, InterruptedException {
        return CollectingSink.collect(this, from, (int) Math.min(count, bytes() - from));
    }

    /**
     * Reads the whole content into memory, with the same verification as {@link #writeTo}. The caller must first check
     * that {@link #bytes} is small enough.
     */
    default byte[] readAll() throws IOException, InterruptedException {
        return CollectingSink.collect(this, 0, Math.toIntExact(bytes()));
    }

    @Override
    void close();
}
