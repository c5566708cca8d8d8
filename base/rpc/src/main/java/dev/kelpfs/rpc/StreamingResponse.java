package dev.kelpfs.rpc;

import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Sends the response of a streaming call with flow control: the sender waits until the network has accepted earlier
 * messages, so that a slow client costs no memory. One thread sends, and it must not be the one that runs the service
 * method, because that thread also runs the callback that wakes the sender.
 */
public final class StreamingResponse<T> {
    private static final long TIMEOUT_MINUTES = 5;

    private final ServerCallStreamObserver<T> call;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();

    /** Must be created inside the service method. */
    public StreamingResponse(StreamObserver<T> out) {
        this.call = (ServerCallStreamObserver<T>) out;
        call.setOnReadyHandler(this::wake);
        call.setOnCancelHandler(this::wake);
    }

    private void wake() {
        lock.lock();
        try {
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** True if the client has disconnected or cancelled the call. */
    public boolean isCancelled() {
        return call.isCancelled();
    }

    /**
     * Waits for room and sends a message. Its bytes may be reused when this returns.
     *
     * @throws ClientGoneException if the client has disconnected, or has read nothing for five minutes
     */
    public void send(T message) throws ClientGoneException {
        awaitWritable();
        call.onNext(message);
    }

    /** Sends a message if there is room now, else drops it; for messages whose content the next one repeats. */
    public void offer(T message) {
        if (call.isReady()) call.onNext(message);
    }

    private void awaitWritable() throws ClientGoneException {
        if (call.isReady()) return;
        lock.lock();
        try {
            long left = TimeUnit.MINUTES.toNanos(TIMEOUT_MINUTES);
            while (!call.isReady()) {
                if (call.isCancelled()) throw new ClientGoneException("the client has disconnected");
                if (left <= 0) {
                    throw new ClientGoneException("the client has read nothing for " + TIMEOUT_MINUTES + " minutes");
                }
                left = changed.awaitNanos(left);
            }
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
            throw new ClientGoneException("the server is shutting down");
        } finally {
            lock.unlock();
        }
    }
}
