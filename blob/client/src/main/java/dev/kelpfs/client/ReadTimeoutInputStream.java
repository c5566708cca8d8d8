package dev.kelpfs.client;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.core.BulkInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpResponse.BodySubscriber;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A response body stream with a read timeout: a read fails if no data arrives for the given time. Memory is bounded,
 * because only a few batches of buffers are requested at a time. Must be read and closed by a single thread.
 */
final class ReadTimeoutInputStream extends BulkInputStream implements BodySubscriber<InputStream> {
    private static final List<ByteBuffer> END = List.of();
    /**
     * Number of 16 KiB batches to prefetch. Without prefetching, the network and the reader would constantly wait for
     * each other.
     */
    private static final int BATCHES = 16;

    private final Duration timeout;
    private final Runnable onTimeout;
    /** Holds at most the requested batches and the end marker. */
    private final BlockingQueue<List<ByteBuffer>> arrived = new LinkedBlockingQueue<>();

    private final Deque<ByteBuffer> current = new ArrayDeque<>();
    private boolean ended;

    @GuardedBy("this")
    private Flow.@Nullable Subscription subscription;

    @GuardedBy("this")
    private boolean closed;
    /** The error that ended the body, if any. Written before the end marker is queued. */
    private volatile @Nullable Throwable failure;

    ReadTimeoutInputStream(Duration timeout, Runnable onTimeout) {
        this.onTimeout = onTimeout;
        this.timeout = timeout;
    }

    @Override
    public CompletionStage<InputStream> getBody() {
        return CompletableFuture.completedStage(this);
    }

    @Override
    public void onSubscribe(Flow.Subscription newSubscription) {
        synchronized (this) {
            subscription = newSubscription;
            if (closed) {
                newSubscription.cancel();
                return;
            }
        }
        newSubscription.request(BATCHES);
    }

    @Override
    public void onNext(List<ByteBuffer> buffers) {
        if (buffers.isEmpty()) requestBatch();
        else arrived.add(buffers);
    }

    @Override
    public void onError(Throwable thrown) {
        failure = thrown;
        arrived.add(END);
    }

    @Override
    public void onComplete() {
        arrived.add(END);
    }

    @Override
    public int read(byte[] to, int offset, int length) throws IOException {
        if (length == 0) return 0;
        if (!fill()) return -1;
        ByteBuffer next = current.element();
        int count = Math.min(length, next.remaining());
        next.get(to, offset, count);
        if (!next.hasRemaining()) current.remove();
        return count;
    }

    @Override
    public int available() {
        ByteBuffer next = current.peek();
        return next == null ? 0 : next.remaining();
    }

    /** Discards any unread data. The connection is only reused if the whole body has been received. */
    @Override
    public void close() {
        synchronized (this) {
            if (closed) return;
            closed = true;
            if (subscription != null && !ended) subscription.cancel();
        }
        ended = true;
        current.clear();
        arrived.clear();
        arrived.add(END);
    }

    /**
     * Blocks until data is available.
     *
     * @return false at the end of the body
     */
    private boolean fill() throws IOException {
        while (current.isEmpty()) {
            if (ended) return endOrFailure();
            List<ByteBuffer> buffers = await();
            if (buffers == END) {
                ended = true;
            } else {
                for (ByteBuffer buffer : buffers) {
                    if (buffer.hasRemaining()) current.add(buffer);
                }
                requestBatch();
            }
        }
        return true;
    }

    private List<ByteBuffer> await() throws IOException {
        try {
            List<ByteBuffer> buffers = arrived.poll(timeout.toMillis(), TimeUnit.MILLISECONDS);
            if (buffers != null) return buffers;
            close();
            onTimeout.run();
            failure = new IOException("no data received for " + timeout.toMillis() + " ms");
            return END;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            close();
            throw new IOException("read was interrupted", e);
        }
    }

    private boolean endOrFailure() throws IOException {
        Throwable thrown = failure;
        if (thrown != null) throw new IOException("the response is truncated: " + thrown.getMessage(), thrown);
        if (isClosed()) throw new IOException("the response was closed before it was read");
        return false;
    }

    private synchronized boolean isClosed() {
        return closed;
    }

    private void requestBatch() {
        Flow.Subscription open;
        synchronized (this) {
            open = subscription;
        }
        if (open != null) open.request(1);
    }
}
