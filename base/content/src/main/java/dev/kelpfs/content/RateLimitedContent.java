package dev.kelpfs.content;

import dev.kelpfs.core.ByteRate;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.http.BodySink;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Content that is throttled to a given rate and sent in small writes to avoid bursts. */
public final class RateLimitedContent implements ContentSource {
    private final ContentSource content;
    private final ByteRate rate;

    /**
     * Wraps content with a rate limit.
     *
     * @param bytesPerSecond the limit, at least 1
     */
    public RateLimitedContent(ContentSource content, long bytesPerSecond, Ticker ticker) {
        this.content = content;
        this.rate = new ByteRate(bytesPerSecond, ticker);
    }

    @Override
    public long bytes() {
        return content.bytes();
    }

    @Override
    public void writeTo(BodySink sink, long from, long count) throws IOException, InterruptedException {
        content.writeTo(new ThrottledSink(sink), from, count);
    }

    @Override
    public byte[] peek(long from, int count) throws IOException, InterruptedException {
        return content.peek(from, count);
    }

    @Override
    public void close() {
        content.close();
    }

    /**
     * A sink that throttles writes. It does not support zero-copy file transfers, which would be sent in a single
     * burst.
     */
    private final class ThrottledSink implements BodySink {
        private final BodySink sink;

        ThrottledSink(BodySink sink) {
            this.sink = sink;
        }

        @Override
        public void write(ByteBuffer source) throws IOException, InterruptedException {
            while (source.hasRemaining()) {
                int count = Math.min(source.remaining(), pieceBytes());
                rate.acquire(count);
                sink.write(source.slice(source.position(), count));
                source.position(source.position() + count);
            }
        }

        @Override
        public void write(ByteBuf source) throws IOException, InterruptedException {
            try {
                while (source.isReadable()) {
                    int count = Math.min(source.readableBytes(), pieceBytes());
                    rate.acquire(count);
                    sink.write(source.readRetainedSlice(count));
                }
            } finally {
                source.release();
            }
        }

        @Override
        public int pieceBytes() {
            return sink.pieceBytes();
        }
    }
}
