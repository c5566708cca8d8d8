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

/** The requests of a gRPC stream, for the one thread that handles them in their order. Flow control limits how many wait. */
final class QueuedRequests<Q> implements StreamObserver<Q> {
    private static final int MAX_WAITING = 64;

    private final ServerCallStreamObserver<?> call;
    /** An empty one is the end: the client has sent all, or the connection broke. */
    private final BlockingQueue<Optional<Q>> waiting = new ArrayBlockingQueue<>(MAX_WAITING + 1);

    /** Called while the stream is opened. @param responses those of the stream */
    QueuedRequests(StreamObserver<?> responses) {
        this.call = (ServerCallStreamObserver<?>) responses;
        call.disableAutoRequest();
        call.request(MAX_WAITING);
    }

    @Override
    public void onNext(Q request) {
        waiting.add(Optional.of(request));
    }

    @Override
    public void onCompleted() {
        waiting.add(Optional.empty());
    }

    /** Requests that were received before the connection broke are still handled. */
    @Override
    public void onError(Throwable cut) {
        waiting.add(Optional.empty());
    }

    /**
     * Waits for the next request.
     *
     * @return empty after the last one; do not call it again then
     * @throws InterruptedIOException if the filer stops
     */
    Optional<Q> next() throws InterruptedIOException {
        try {
            return taken(waiting.take());
        } catch (InterruptedException stopping) {
            throw stopped();
        }
    }

    /** The same, but not longer than a time. @throws TimeoutException if the client sends nothing for so long */
    Optional<Q> next(Duration maxSilence) throws TimeoutException, InterruptedIOException {
        try {
            Optional<Q> next = waiting.poll(maxSilence.toNanos(), TimeUnit.NANOSECONDS);
            if (next == null) throw new TimeoutException("no request from the client for " + maxSilence.toSeconds() + " s");
            return taken(next);
        } catch (InterruptedException stopping) {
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
