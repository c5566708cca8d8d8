package dev.kelpfs.chunks;

import dev.kelpfs.client.Placement;
import dev.kelpfs.core.Cookie;
import dev.kelpfs.core.ExpectedChunk;
import dev.kelpfs.core.FileId;
import dev.kelpfs.core.NeedleKey;
import dev.kelpfs.core.VolumeId;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.zip.GZIPInputStream;

/** An in-memory stand-in for volume servers. Can fail a chosen write, and counts open streams. */
final class MemoryChunkStore implements ChunkStore {
    final Map<FileId, StoredForm> chunks = new ConcurrentHashMap<>();
    final AtomicInteger open = new AtomicInteger();
    /** One-based number of the write to fail, or 0 for none. */
    volatile int failingWrite;

    private final AtomicInteger writes = new AtomicInteger();

    @Override
    public FileId put(StoredForm chunk, Placement placement) throws IOException {
        int number = writes.incrementAndGet();
        if (number == failingWrite) throw new IOException("injected failure of write " + number);
        FileId id = new FileId(new VolumeId(1), new NeedleKey(number), new Cookie(7));
        if (number % 2 == 0) {
            // Odd writes keep the caller's array, like an abandoned write, so reusing it would corrupt them.
            chunks.put(id, new StoredForm(chunk.bytes().clone(), chunk.gzipped(), chunk.synced()));
            chunk.whenUnused().run();
        } else {
            chunks.put(id, chunk);
        }
        return id;
    }

    @Override
    public InputStream open(FileId id, ExpectedChunk expected, long offset, long length) throws IOException {
        StoredForm chunk = chunks.get(id);
        if (chunk == null) throw new IOException("no chunk " + id);
        byte[] content = chunk.bytes();
        if (chunk.gzipped()) {
            try (InputStream clear = new GZIPInputStream(new ByteArrayInputStream(content))) {
                content = clear.readAllBytes();
            }
        }
        int from = (int) Math.min(offset, content.length);
        open.incrementAndGet();
        return new ByteArrayInputStream(content, from, (int) Math.min(length, content.length - from)) {
            private boolean closed;

            @Override
            public void close() {
                if (!closed) open.decrementAndGet();
                closed = true;
            }
        };
    }

    @Override
    public void discard(Collection<FileId> ids) {
        ids.forEach(chunks::remove);
    }
}
