package dev.kelpfs.filesystem;

import dev.kelpfs.chunks.EntryContent;
import dev.kelpfs.content.ContentSource;
import dev.kelpfs.content.InMemoryContent;
import dev.kelpfs.http.BodySink;
import dev.kelpfs.wire.filer.Entry;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;

/** The content of a chunked file, read as it is sent. */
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
        if (!entry.getContent().isEmpty()) return new InMemoryContent(entry.getContent().toByteArray());
        return new StoredContent((from, count) -> files.open(entry.getChunksList(), from, count), EntryContent.size(entry));
    }

    /** Opens a byte range of an entry's content. */
    public static InputStream open(FileTree files, Entry entry, long from, long count) throws IOException {
        if (entry.getContent().isEmpty()) return files.open(entry.getChunksList(), from, count);
        return entry.getContent().substring((int) from, (int) (from + count)).newInput();
    }

    @Override
    public long bytes() {
        return bytes;
    }

    @Override
    public void writeTo(BodySink sink, long from, long count) throws IOException, InterruptedException {
        if (count == 0) return;
        try (InputStream in = source.open(from, count)) {
            byte[] piece = new byte[(int) Math.min(count, sink.pieceBytes())];
            for (long left = count; left > 0; ) {
                int got = in.readNBytes(piece, 0, (int) Math.min(left, piece.length));
                if (got == 0) throw new EOFException("object is truncated: " + left + " bytes missing");
                sink.write(ByteBuffer.wrap(piece, 0, got));
                left -= got;
            }
        }
    }

    @Override
    public void close() {
        // No resources are held between calls.
    }
}
