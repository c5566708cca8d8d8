package dev.kelpfs.volume.file;

import dev.kelpfs.http.BodySink;
import java.io.IOException;
import java.io.InputStream;

/** The uncompressed content of an open file. Not thread-safe, and methods may block. Must be closed. */
public interface UncompressedContent extends AutoCloseable {
    /**
     * Writes a range of the content, with zero-copy where possible.
     *
     * @return the number of bytes written, which is less than {@code count} only at end of file
     * @throws IOException if the sink failed or the data is corrupt
     */
    long writeTo(BodySink sink, long from, long count) throws IOException, InterruptedException;

    /** Opens a stream at the given offset. The stream is valid until this content is closed. */
    InputStream open(long from) throws IOException;

    @Override
    void close();
}
