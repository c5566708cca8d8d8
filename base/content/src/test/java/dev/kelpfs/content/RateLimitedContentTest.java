package dev.kelpfs.content;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.core.Ticker;
import dev.kelpfs.http.BodySink;
import io.netty.buffer.ByteBuf;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class RateLimitedContentTest {
    private static final int PIECE_BYTES = 1000;

    /** A fake ticker that advances only on sleep. */
    private static final class FakeTicker implements Ticker {
        private long nanos = 1;

        @Override
        public long nanos() {
            return nanos;
        }

        @Override
        public void sleep(Duration time) {
            nanos += time.toNanos();
        }
    }

    private final FakeTicker time = new FakeTicker();
    private final ByteArrayOutputStream sent = new ByteArrayOutputStream();
    private final BodySink sink = new BodySink() {
        @Override
        public void write(ByteBuffer source) {
            assertThat(source.remaining()).isLessThanOrEqualTo(PIECE_BYTES);
            while (source.hasRemaining()) sent.write(source.get());
        }

        @Override
        public void write(ByteBuf source) {
            write(source.nioBuffer());
            source.release();
        }

        @Override
        public int pieceBytes() {
            return PIECE_BYTES;
        }
    };

    @Test
    void pacesPiecesAtConfiguredRate() throws Exception {
        byte[] bytes = new byte[10_500];
        bytes[9_999] = 1;
        try (ContentSource content = new RateLimitedContent(new InMemoryContent(bytes), 1000, time)) {
            content.writeTo(sink, 0, bytes.length);
        }
        assertThat(sent.toByteArray()).isEqualTo(bytes);
        assertThat(Duration.ofNanos(time.nanos())).isBetween(Duration.ofSeconds(10), Duration.ofMillis(10_001));
    }

    @Test
    void idleTimeEarnsNoBurstCredit() throws Exception {
        try (ContentSource content = new RateLimitedContent(new InMemoryContent(new byte[3000]), 1000, time)) {
            content.writeTo(sink, 0, 1000);
            time.sleep(Duration.ofSeconds(100));
            long start = time.nanos();
            content.writeTo(sink, 1000, 2000);
            assertThat(time.since(start)).isEqualTo(Duration.ofSeconds(1));
        }
    }
}
