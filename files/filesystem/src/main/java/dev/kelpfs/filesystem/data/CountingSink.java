package dev.kelpfs.filesystem.data;

import dev.kelpfs.http.BodySink;
import dev.kelpfs.http.FileBytes;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.nio.ByteBuffer;

/** A sink that counts the bytes written and records whether a write failed. */
final class CountingSink implements BodySink {
    private final BodySink sink;
    private boolean used;
    private boolean failed;
    private long bytes;

    CountingSink(BodySink sink) {
        this.sink = sink;
    }

    /** Returns the number of bytes fully written. */
    long bytes() {
        return bytes;
    }

    /** Returns whether any write was attempted, even one that failed. */
    boolean isUsed() {
        return used;
    }

    /** Returns whether a write failed. */
    boolean hasFailed() {
        return failed;
    }

    private void begin() {
        used = true;
        failed = true;
    }

    private void end(long count) {
        failed = false;
        bytes += count;
    }

    @Override
    public void write(ByteBuffer source) throws IOException, InterruptedException {
        begin();
        int count = source.remaining();
        sink.write(source);
        end(count);
    }

    @Override
    public void write(ByteBuf source) throws IOException, InterruptedException {
        begin();
        int count = source.readableBytes();
        sink.write(source);
        end(count);
    }

    @Override
    public boolean acceptsFiles() {
        return sink.acceptsFiles();
    }

    @Override
    public void write(FileBytes source) throws IOException, InterruptedException {
        begin();
        long count = source.count();
        sink.write(source);
        end(count);
    }

    @Override
    public int pieceBytes() {
        return sink.pieceBytes();
    }
}
