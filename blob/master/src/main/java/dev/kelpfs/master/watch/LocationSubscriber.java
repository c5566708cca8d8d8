package dev.kelpfs.master.watch;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.wire.master.KeepConnectedRequest;
import dev.kelpfs.wire.master.KeepConnectedResponse;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/**
 * A client subscribed to location changes. Messages are buffered in a bounded queue until the connection is ready for
 * them. Thread-safe.
 */
final class LocationSubscriber implements StreamObserver<KeepConnectedRequest> {
    private static final int QUEUE_LIMIT = 10_000;

    private final LocationSubscriptions subscriptions;
    private final boolean kelp;
    private final int store;

    @GuardedBy("this")
    private final ServerCallStreamObserver<KeepConnectedResponse> responses;

    @GuardedBy("this")
    private final Deque<KeepConnectedResponse> queue = new ArrayDeque<>();

    @GuardedBy("this")
    private Optional<KeepConnectedRequest> request = Optional.empty();

    @GuardedBy("this")
    private boolean closing;

    @GuardedBy("this")
    private boolean ended;

    /**
     * Creates a subscriber.
     *
     * @param kelp whether the client is a Kelp process
     * @param store the signature of the filer's metadata store, or 0 if unknown
     */
    LocationSubscriber(
            LocationSubscriptions subscriptions,
            ServerCallStreamObserver<KeepConnectedResponse> responses,
            boolean kelp,
            int store) {
        this.store = store;
        this.subscriptions = subscriptions;
        this.kelp = kelp;
        this.responses = responses;
        responses.setOnReadyHandler(this::drain);
        responses.setOnCancelHandler(this::disconnected);
    }

    boolean isKelp() {
        return kelp;
    }

    int store() {
        return store;
    }

    /** Handles a client message. Only the first message, which identifies the client, is used. */
    @Override
    public void onNext(KeepConnectedRequest message) {
        KeepConnectedRequest identification = subscriptions.withAddress(message);
        synchronized (this) {
            if (request.isPresent()) return;
            request = Optional.of(identification);
        }
        subscriptions.subscribed(this, identification);
    }

    @Override
    public void onError(Throwable error) {
        disconnected();
    }

    @Override
    public void onCompleted() {
        complete();
    }

    void send(KeepConnectedResponse message) {
        synchronized (this) {
            if (ended || closing) return;
            if (queue.size() < QUEUE_LIMIT) {
                queue.add(message);
                drain();
                return;
            }
        }
        subscriptions.tooSlow();
        // End the stream outside the lock: announcing the departure takes other subscribers' locks and could deadlock.
        end(Status.RESOURCE_EXHAUSTED.withDescription(
                "client is too slow: " + QUEUE_LIMIT + " updates are queued; reconnect to get a full list"));
    }

    /** Ends the stream after all queued messages have been sent. */
    void complete() {
        synchronized (this) {
            if (ended) return;
            closing = true;
            drain();
        }
        subscriptions.ended(this, identification());
    }

    /** Ends the stream immediately. */
    void end(Status status) {
        synchronized (this) {
            if (ended) return;
            ended = true;
            queue.clear();
            responses.onError(status.asRuntimeException());
        }
        subscriptions.ended(this, identification());
    }

    private synchronized Optional<KeepConnectedRequest> identification() {
        return request;
    }

    private void disconnected() {
        synchronized (this) {
            ended = true;
            queue.clear();
        }
        subscriptions.ended(this, identification());
    }

    private synchronized void drain() {
        while (!ended && !queue.isEmpty() && responses.isReady()) responses.onNext(queue.poll());
        if (!ended && closing && queue.isEmpty()) {
            ended = true;
            responses.onCompleted();
        }
    }
}
