package dev.kelpfs.volume.file;

import dev.kelpfs.content.ContentSource;
import dev.kelpfs.core.FileId;
import dev.kelpfs.http.BodySink;
import java.io.IOException;
import java.io.InputStream;

/**
 * A chunk on another server, fetched on demand.
 *
 * @param bytes the chunk length according to the manifest
 */
record PeerChunk(PeerChunks peers, FileId id, long bytes, ManifestPath path) implements ContentSource {

    @Override
    public byte[] peek(long from, int count) throws IOException, InterruptedException {
        int length = (int) Math.min(count, bytes - from);
        try (InputStream in = peers.open(id, from, length, bytes, path)) {
            return in.readNBytes(length);
        }
    }

    @Override
    public void writeTo(BodySink sink, long from, long count) throws IOException, InterruptedException {
        if (count == 0) return;
        try (InputStream in = peers.open(id, from, count, bytes, path)) {
            sink.copy(in, count, "chunk " + id);
        }
    }

    @Override
    public void close() {
        // Nothing to close: the connection is open only while data is being copied.
    }
}
