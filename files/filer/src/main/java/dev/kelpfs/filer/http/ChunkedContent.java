package dev.kelpfs.filer.http;

import dev.kelpfs.content.ContentSource;
import dev.kelpfs.http.BodySink;
import java.io.IOException;
import java.io.InputStream;

/** File content stored on volume servers or in remote storage, fetched as it is sent. */
record ChunkedContent(Opener opener, long bytes) implements ContentSource {
    /** Opens a byte range of the file. */
    @FunctionalInterface
    interface Opener {
        InputStream open(long offset, long length) throws IOException;
    }

    @Override
    public void writeTo(BodySink sink, long from, long count) throws IOException, InterruptedException {
        try (InputStream in = opener.open(from, count)) {
            sink.copy(in, count, "file");
        }
    }

    @Override
    public void close() {
        // No resources are held between calls.
    }
}
