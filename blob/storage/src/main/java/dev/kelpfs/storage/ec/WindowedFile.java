package dev.kelpfs.storage.ec;

import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.disk.ForwardingFile;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * A read-ahead buffer for sequential reads, so that remote data takes one call per large window rather than one per
 * small read. Not thread-safe.
 */
public final class WindowedFile extends ForwardingFile {
    private static final int WINDOW_BYTES = 1 << 20;

    private final DiskFile underlying;
    private final ByteBuffer window = ByteBuffer.allocate(WINDOW_BYTES).limit(0);
    private long start;

    public WindowedFile(DiskFile underlying) {
        super(underlying);
        this.underlying = underlying;
    }

    @Override
    public int read(ByteBuffer target, long offset) throws IOException {
        if (offset < start || offset >= start + window.limit()) {
            // Align windows to shard blocks, so that a window never spans two shards.
            start = offset / WINDOW_BYTES * WINDOW_BYTES;
            window.clear();
            int got = 0;
            try {
                got = Math.max(0, underlying.read(window, start));
            } finally {
                window.position(0).limit(got);
            }
        }
        int from = (int) (offset - start);
        int bytes = Math.min(target.remaining(), window.limit() - from);
        if (bytes <= 0) return target.hasRemaining() ? END_OF_FILE : 0;
        target.put(window.slice(from, bytes));
        return bytes;
    }
}
