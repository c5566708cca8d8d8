package dev.kelpfs.volume.file;

import dev.kelpfs.content.ContentSource;
import dev.kelpfs.core.ChunkManifest;
import dev.kelpfs.http.BodySink;
import dev.kelpfs.http.HttpException;
import dev.kelpfs.volume.file.ChunkedFiles.OpenManifest;
import java.io.IOException;

/**
 * A file made up of chunks, which are opened one at a time and concatenated in manifest order; their offsets are
 * ignored.
 *
 * @param open closed together with this file
 * @param path the chain of nested manifests, including this one
 */
record ManifestFile(OpenManifest open, ManifestPath path, ChunkedFiles chunks) implements ContentSource {
    private ChunkManifest manifest() {
        return open.content();
    }

    @Override
    public long bytes() {
        return manifest().bytes();
    }

    @Override
    public void writeTo(BodySink sink, long from, long count) throws IOException, InterruptedException {
        if (!manifest().chunks().isEmpty() && manifest().chunks().get(0).offset() > 0) {
            throw new HttpException(
                    500,
                    "Invalid range: the manifest's first chunk starts at byte "
                            + manifest().chunks().get(0).offset() + ", expected 0");
        }
        long start = 0;
        for (ChunkManifest.Chunk chunk : manifest().chunks()) {
            long first = Math.max(from, start);
            long end = Math.min(from + count, start + chunk.bytes());
            if (first < end) {
                try (ContentSource content = chunks.open(chunk, path)) {
                    content.writeTo(sink, first - start, end - first);
                }
            }
            start += chunk.bytes();
        }
    }

    @Override
    public void close() {
        // Each chunk is closed after it has been sent.
        open.close();
    }
}
