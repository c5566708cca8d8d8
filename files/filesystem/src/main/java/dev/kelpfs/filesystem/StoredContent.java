package dev.kelpfs.filesystem;

import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.content.ContentSource;
import dev.kelpfs.content.InMemoryContent;
import dev.kelpfs.http.BodySink;
import dev.kelpfs.wire.filer.Entry;
import java.io.IOException;
import java.io.InputStream;

/** The content of a chunked file, streamed on demand. */
public final class StoredContent implements ContentSource {
    private final RangeSource source;
    private final long bytes;

    private StoredContent(RangeSource source, long bytes) {
        this.source = source;
        this.bytes = bytes;
    }

    /** Returns content that is opened one range at a time. */
    public static ContentSource of(RangeSource source, long bytes) {
        return new StoredContent(source, bytes);
    }

    /** Returns an entry's content, whether chunked or inline. */
    public static ContentSource of(FileTree files, Entry entry) {
        if (!entry.getContent().isEmpty())
            return new InMemoryContent(entry.getContent().toByteArray());
        return new StoredContent(
                (from, count) -> files.open(entry.getChunksList(), from, count), EntryContent.size(entry));
    }

    @Override
    public long bytes() {
        return bytes;
    }

    @Override
    public void writeTo(BodySink sink, long from, long count) throws IOException, InterruptedException {
        if (count == 0) return;
        try (InputStream in = source.open(from, count)) {
            sink.copy(in, count, "object");
        }
    }

    @Override
    public void close() {
        // No resources are held between calls.
    }
}
