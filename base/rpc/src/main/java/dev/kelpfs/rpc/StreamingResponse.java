package dev.kelpfs.rpc;

import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Sends a streaming response with flow control: the sender blocks until the network has accepted earlier messages, so a
 * slow client causes no extra buffering. Only one thread may send, and it must not be the service method's thread,
 * because gRPC delivers the on-ready callback there.
 */
public final class StreamingResponse<T> {
    private static final Duration DEFAULT_STALL_TIMEOUT = Duration.ofMinutes(5);

    private final ServerCallStreamObserver<T> call;
    private final Duration stallTimeout;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();

    /** Creates the sender. Must be called inside the service method. */
    public StreamingResponse(StreamObserver<T> out) {
        this(out, DEFAULT_STALL_TIMEOUT);
    }

    /** Creates a sender that treats a client as disconnected once it has read nothing for {@code stallTimeout}. */
    public StreamingResponse(StreamObserver<T> out, Duration stallTimeout) {
        this.stallTimeout = stallTimeout;
        this.call = (ServerCallStreamObserver<T>) out;
        call.setOnReadyHandler(this::wake);
        call.setOnCancelHandler(this::wake);
    }

    /** Returns the call, for completing it. */
    public StreamObserver<T> observer() {
        return call;
    }

    private void wake() {
        lock.lock();
        try {
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Returns whether the client has disconnected or cancelled the call. */
    public boolean isCancelled() {
        return call.isCancelled();
    }

    /**
     * Blocks until the stream is writable, then sends a message. The message's buffers may be reused once this method
     * returns.
     *
     * @throws ClientDisconnectedException if the client has disconnected or has read nothing for the stall timeout, by default five minutes
     */
    public void send(T message) throws ClientDisconnectedException {
        awaitWritable();
        call.onNext(message);
    }

    /**
     * Sends a message if the stream is writable, and drops it otherwise. Intended for updates that are superseded by
     * the next message anyway.
     */
    public void offer(T message) {
        if (call.isReady()) call.onNext(message);
    }

    private void awaitWritable() throws ClientDisconnectedException {
        if (call.isReady()) return;
        lock.lock();
        try {
            long remainingNanos = stallTimeout.toNanos();
            while (!call.isReady()) {
                if (call.isCancelled()) throw new ClientDisconnectedException("the client has disconnected");
                if (remainingNanos <= 0) {
                    throw new ClientDisconnectedException(
                            "the client has read nothing for " + stallTimeout.toMinutes() + " minutes");
                }
                remainingNanos = changed.awaitNanos(remainingNanos);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ClientDisconnectedException("the server is shutting down");
        } finally {
            lock.unlock();
        }
    }

    /** Thrown when the client of a streaming call has disconnected or stopped reading. */
    public static final class ClientDisconnectedException extends InterruptedIOException {
        private static final long serialVersionUID = 1L;

        ClientDisconnectedException(String message) {
            super(message);
        }
    }
}
