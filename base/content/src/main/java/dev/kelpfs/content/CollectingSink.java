package dev.kelpfs.content;

import dev.kelpfs.http.BodySink;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Collects a known number of bytes in memory. Not thread-safe. */
final class CollectingSink implements BodySink {
    private final ByteBuffer collected;

    private CollectingSink(int bytes) {
        collected = ByteBuffer.allocate(bytes);
    }

    static byte[] collect(ContentSource content, long from, int bytes) throws IOException, InterruptedException {
        CollectingSink sink = new CollectingSink(bytes);
        content.writeTo(sink, from, bytes);
        return sink.collected.array();
    }

    @Override
    public void write(ByteBuffer source) {
        collected.put(source);
    }

    @Override
    public void write(ByteBuf source) {
        try {
            int bytes = source.readableBytes();
            source.readBytes(collected.array(), collected.position(), bytes);
            collected.position(collected.position() + bytes);
        } finally {
            source.release();
        }
    }
}
