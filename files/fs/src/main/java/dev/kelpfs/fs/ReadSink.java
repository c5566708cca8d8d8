package dev.kelpfs.fs;

import java.nio.ByteBuffer;

/** Collects the data for a read response as a sequence of parts. Not thread-safe. */
public interface ReadSink {
    /**
     * Reserves space for the next bytes, which the caller must fill before the response is sent. The initial content is
     * undefined.
     */
    ByteBuffer reserve(int count);

    /**
     * Appends bytes without copying them.
     *
     * @param bytes memory that must not change until it is released
     * @param release called once after the response is sent or fails; must not block
     */
    void putInPlace(ByteBuffer bytes, Runnable release);
}
