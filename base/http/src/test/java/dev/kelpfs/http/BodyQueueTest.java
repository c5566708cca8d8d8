package dev.kelpfs.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class BodyQueueTest {
    private final AtomicInteger resumes = new AtomicInteger();
    private final BodyQueue queue = new BodyQueue(100, () -> {}, resumes::incrementAndGet);

    private boolean offer(int bytes) {
        return queue.offer(Unpooled.wrappedBuffer(new byte[bytes]));
    }

    private void read(int bytes) throws Exception {
        assertThat(queue.read(ByteBuffer.allocate(bytes))).isEqualTo(bytes);
    }

    @Test
    void smallPieceThatWaitsForItsReaderReleasesTheReceiveBuffer() throws Exception {
        ByteBuf received = Unpooled.buffer(32 << 10).writeZero(50);

        queue.offer(received.slice());

        assertThat(received.refCnt()).isZero();
        read(50);
    }

    @Test
    void restOfAPieceReleasesTheReceiveBuffer() throws Exception {
        ByteBuf received = Unpooled.buffer(32 << 10).writeZero(32 << 10);
        queue.offer(received.slice());

        read((32 << 10) - 50);

        assertThat(received.refCnt()).isZero();
        read(50);
    }

    /**
     * Regression test: a paused sender may still deliver a few pieces. If one arrived after the reader had consumed
     * some bytes, but less than half, the queue never called the resume callback and both sides deadlocked.
     */
    @Test
    void resumesPausedSenderDespiteLatePieces() throws Exception {
        assertThat(offer(100)).isFalse();
        read(40);
        assertThat(offer(10)).as("still paused").isFalse();
        read(10);
        assertThat(resumes).hasValue(0);
        read(10);
        assertThat(resumes).hasValue(1);
        assertThat(offer(10)).isTrue();
        read(60);
        assertThat(resumes).as("the sender was not paused").hasValue(1);
    }
}
