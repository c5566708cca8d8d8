package dev.kelpfs.client;

import java.nio.ByteBuffer;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Publishes an array as a request body in slices of {@value #PIECE_BYTES} bytes. The JDK's publisher is slower: it
 * copies the whole array into 16 KiB buffers, each of which incurs several thread handoffs.
 *
 * @param bytes the data, which must not be modified while it is being sent
 */
record ArrayPublisher(byte[] bytes) implements Flow.Publisher<ByteBuffer> {
    static final int PIECE_BYTES = 128 << 10;

    @Override
    public void subscribe(Flow.Subscriber<? super ByteBuffer> subscriber) {
        subscriber.onSubscribe(new Pieces(bytes, subscriber));
    }

    private static final class Pieces implements Flow.Subscription {
        private final byte[] bytes;
        private final Flow.Subscriber<? super ByteBuffer> subscriber;
        /**
         * Outstanding subscriber demand. The thread that raises it above 0 becomes the sender and keeps sending until
         * it is back to 0.
         */
        private final AtomicLong demand = new AtomicLong();
        /** Number of bytes published so far. Accessed only by the sending thread. */
        private int sent;

        private volatile boolean ended;

        Pieces(byte[] bytes, Flow.Subscriber<? super ByteBuffer> subscriber) {
            this.bytes = bytes;
            this.subscriber = subscriber;
        }

        /** Reentrant: subscribers also call this from {@code onNext}. */
        @Override
        public void request(long count) {
            // Cap the demand so that the counter cannot overflow; no array has more slices than this.
            long more = Math.min(count, Integer.MAX_VALUE);
            if (demand.getAndAdd(more) > 0) return;
            do {
                sendNext();
            } while (!ended && demand.decrementAndGet() > 0);
        }

        private void sendNext() {
            if (ended) return;
            int count = Math.min(PIECE_BYTES, bytes.length - sent);
            ByteBuffer piece = ByteBuffer.wrap(bytes, sent, count);
            sent += count;
            subscriber.onNext(piece);
            if (sent < bytes.length || ended) return;
            ended = true;
            subscriber.onComplete();
        }

        @Override
        public void cancel() {
            ended = true;
        }
    }
}
