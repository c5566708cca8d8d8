package dev.kelpfs.rpc;

import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.ServerMethodDefinition;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.ServerCalls.UnaryMethod;
import io.grpc.stub.StreamObserver;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Serves unary methods over long-lived streams, in addition to regular calls. On each stream, the client sends a
 * request only after receiving the previous response. Intended for clients that send thousands of small requests per
 * second, where call setup and teardown cost as much as the work itself.
 *
 * <p>The server may close a stream instead of responding. In that case the request had no effect, and the client
 * resends it on a new stream. An error also closes the stream. Clients use {@link UnaryStreamPool}. Thread-safe.
 */
public final class UnaryStreams implements AutoCloseable {
    private final Set<Stream<?, ?>> open = ConcurrentHashMap.newKeySet();
    private volatile boolean isClosed;

    private enum State {
        IDLE,
        BUSY,
        CLOSED
    }

    /** Returns the streaming form of a unary method, in a service whose name has the suffix {@code Streams}. */
    static <Q, A> MethodDescriptor<Q, A> method(MethodDescriptor<Q, A> unary) {
        return unary.toBuilder()
                .setType(MethodType.BIDI_STREAMING)
                .setFullMethodName(unary.getServiceName() + "Streams/" + unary.getBareMethodName())
                .build();
    }

    /**
     * Returns the streaming definition of a unary method.
     *
     * @param handler must complete the call before returning; otherwise the client's next request could arrive while
     *     the stream is still busy and be dropped
     */
    public <Q, A> ServerMethodDefinition<Q, A> serve(MethodDescriptor<Q, A> unary, UnaryMethod<Q, A> handler) {
        return ServerMethodDefinition.create(method(unary), ServerCalls.asyncBidiStreamingCall(responses -> {
            Stream<Q, A> stream = new Stream<>(handler, (ServerCallStreamObserver<A>) responses);
            open.add(stream);
            return stream;
        }));
    }

    /** A stream that processes requests sequentially. */
    private final class Stream<Q, A> implements StreamObserver<Q> {
        private final UnaryMethod<Q, A> handler;
        private final ServerCallStreamObserver<A> responses;
        private final AtomicReference<State> state = new AtomicReference<>(State.IDLE);

        Stream(UnaryMethod<Q, A> handler, ServerCallStreamObserver<A> responses) {
            this.handler = handler;
            this.responses = responses;
            // Without a cancel handler, responding to a disconnected client throws.
            responses.setOnCancelHandler(() -> open.remove(this));
        }

        @Override
        public void onNext(Q request) {
            if (!state.compareAndSet(State.IDLE, State.BUSY)) return;
            handler.invoke(request, new StreamObserver<>() {
                @Override
                public void onNext(A response) {
                    responses.onNext(response);
                }

                @Override
                public void onError(Throwable failed) {
                    state.set(State.CLOSED);
                    open.remove(Stream.this);
                    responses.onError(failed);
                }

                @Override
                public void onCompleted() {
                    state.set(State.IDLE);
                    if (isClosed) end();
                }
            });
        }

        /** Closes the stream now if idle, or else after the current response. */
        void end() {
            if (!state.compareAndSet(State.IDLE, State.CLOSED)) return;
            open.remove(this);
            responses.onCompleted();
        }

        @Override
        public void onError(Throwable cancelled) {
            open.remove(this);
        }

        @Override
        public void onCompleted() {
            end();
        }
    }

    /** Closes each stream as soon as it is idle. A stream opened after this call is closed after its first response. */
    @Override
    public void close() {
        isClosed = true;
        open.forEach(Stream::end);
    }
}
