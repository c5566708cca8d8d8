package dev.kelpfs.filer.rpc;

import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Queues the requests of a gRPC stream for a single thread that handles them in order. Flow control bounds the queue.
 */
final class QueuedRequests<Q> implements StreamObserver<Q> {
    private static final int MAX_QUEUED = 64;

    private final ServerCallStreamObserver<?> call;
    /**
     * Pending requests. An empty {@code Optional} marks the end of the stream: the client has finished sending or the
     * connection was lost.
     */
    private final BlockingQueue<Optional<Q>> queue = new ArrayBlockingQueue<>(MAX_QUEUED + 1);

    /**
     * Creates the queue. Must be called while the stream is being opened.
     *
     * @param responses the stream's response observer
     */
    QueuedRequests(StreamObserver<?> responses) {
        this.call = (ServerCallStreamObserver<?>) responses;
        call.disableAutoRequest();
        call.request(MAX_QUEUED);
    }

    @Override
    public void onNext(Q request) {
        queue.add(Optional.of(request));
    }

    @Override
    public void onCompleted() {
        queue.add(Optional.empty());
    }

    /** Marks the end of the stream. Requests received before the connection was lost are still handled. */
    @Override
    public void onError(Throwable failure) {
        queue.add(Optional.empty());
    }

    /**
     * Waits for the next request.
     *
     * @return empty after the last request, after which this method must not be called again
     * @throws InterruptedIOException if the filer is shutting down
     */
    Optional<Q> next() throws InterruptedIOException {
        try {
            return taken(queue.take());
        } catch (InterruptedException e) {
            throw stopped();
        }
    }

    /**
     * Like {@link #next()}, but with a timeout.
     *
     * @throws TimeoutException if the client sends nothing within the timeout
     */
    Optional<Q> next(Duration idleTimeout) throws TimeoutException, InterruptedIOException {
        try {
            Optional<Q> next = queue.poll(idleTimeout.toNanos(), TimeUnit.NANOSECONDS);
            if (next == null)
                throw new TimeoutException("no request from the client for " + idleTimeout.toSeconds() + " s");
            return taken(next);
        } catch (InterruptedException e) {
            throw stopped();
        }
    }

    private Optional<Q> taken(Optional<Q> next) {
        if (next.isPresent()) call.request(1);
        return next;
    }

    private static InterruptedIOException stopped() {
        Thread.currentThread().interrupt();
        return new InterruptedIOException("filer is shutting down");
    }
}
