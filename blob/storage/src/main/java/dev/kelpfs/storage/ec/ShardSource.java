package dev.kelpfs.storage.ec;

import java.io.IOException;
import java.nio.ByteBuffer;

/** Reads local or remote shards. Thread-safe; may block. */
@FunctionalInterface
public interface ShardSource {
    /**
     * Fills the buffer from a shard, starting at the given offset.
     *
     * @throws IOException if that part of the shard cannot be read
     */
    void read(int shard, long offset, ByteBuffer target) throws IOException;
}
