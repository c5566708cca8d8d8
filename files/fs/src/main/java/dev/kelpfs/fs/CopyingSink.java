package dev.kelpfs.fs;

import java.nio.ByteBuffer;

/** Copies read results into a single buffer, so that dirty data can be overlaid on top. */
final class CopyingSink implements ReadSink {
    private final ByteBuffer target;
    private int position;

    /**
     * Creates a sink backed by a buffer.
     *
     * @param target the buffer, filled from index 0
     */
    CopyingSink(ByteBuffer target) {
        this.target = target;
    }

    @Override
    public ByteBuffer reserve(int count) {
        ByteBuffer part = target.slice(position, count);
        position += count;
        return part;
    }

    @Override
    public void putInPlace(ByteBuffer bytes, Runnable release) {
        try {
            reserve(bytes.remaining()).put(bytes);
        } finally {
            release.run();
        }
    }
}
