package dev.kelpfs.http;

import io.netty.buffer.ByteBuf;
import java.nio.ByteBuffer;

/** Reads a fully buffered body. The buffer's owner must retain it until the handler has responded. */
final class CollectedBody implements BodyReader {
    private final ByteBuf bytes;

    CollectedBody(ByteBuf bytes) {
        this.bytes = bytes.duplicate();
    }

    @Override
    public int read(ByteBuffer target) {
        if (!target.hasRemaining()) return 0;
        int count = Math.min(bytes.readableBytes(), target.remaining());
        if (count == 0) return END;
        int limit = target.limit();
        bytes.readBytes(target.limit(target.position() + count));
        target.limit(limit);
        return count;
    }
}
