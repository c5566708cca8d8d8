package dev.kelpfs.filer.rpc;

import dev.kelpfs.core.Interrupts;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.io.InterruptedIOException;
import java.time.Duration;

/**
 * Sends the responses of one call with backpressure: the sending thread blocks on slow clients, so responses cannot
 * exhaust memory. Must be created in the gRPC handler method and then used from a single worker thread.
 */
final class ResponseStream<T> {
    /** A client that makes no progress for this long is treated as disconnected. */
    private static final Duration STALL_TIMEOUT = Duration.ofMinutes(10);

    private final ServerCallStreamObserver<T> responses;
    private final Object monitor = new Object();

    ResponseStream(StreamObserver<T> responses) {
        this.responses = (ServerCallStreamObserver<T>) responses;
        this.responses.setOnReadyHandler(this::wake);
        this.responses.setOnCancelHandler(this::wake);
    }

    private void wake() {
        synchronized (monitor) {
            monitor.notifyAll();
        }
    }

    boolean isCancelled() {
        return responses.isCancelled();
    }

    /**
     * Sends a response, blocking until the client is ready.
     *
     * @throws InterruptedIOException if the client has disconnected or stopped reading
     */
    void send(T message) throws InterruptedIOException {
        awaitReady();
        responses.onNext(message);
    }

    private void awaitReady() throws InterruptedIOException {
        if (responses.isReady()) return;
        synchronized (monitor) {
            long limit = STALL_TIMEOUT.toMillis();
            while (!responses.isReady()) {
                if (responses.isCancelled()) throw new InterruptedIOException("client disconnected");
                if (limit <= 0)
                    throw new InterruptedIOException(
                            "client has not read any responses for " + STALL_TIMEOUT.toMinutes() + " minutes");
                try {
                    monitor.wait(Math.min(limit, 1000));
                } catch (InterruptedException e) {
                    throw Interrupts.asIoException("filer is shutting down");
                }
                limit -= 1000;
            }
        }
    }

    StreamObserver<T> observer() {
        return responses;
    }
}
