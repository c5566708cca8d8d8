package dev.kelpfs.mount.data;

import dev.kelpfs.mount.kernel.ReadResponse;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;

/** Copies read results into a single buffer, so that dirty data can be overlaid on top. */
final class CopyingReadResponse implements ReadResponse {
    private final ByteBuffer target;
    private int position;

    /**
     * Creates a response backed by a buffer.
     *
     * @param target the buffer, filled from index 0
     */
    CopyingReadResponse(ByteBuffer target) {
        this.target = target;
    }

    @Override
    public ByteBuffer reserve(int count) {
        ByteBuffer part = target.slice(position, count);
        position += count;
        return part;
    }

    @Override
    public void putInPlace(MemorySegment bytes, Runnable release) {
        try {
            reserve((int) bytes.byteSize()).put(bytes.asByteBuffer());
        } finally {
            release.run();
        }
    }
}
