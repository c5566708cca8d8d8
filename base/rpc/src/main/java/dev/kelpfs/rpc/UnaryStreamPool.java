package dev.kelpfs.rpc;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.Optional;
import java.util.concurrent.BlockingDeque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Calls a unary method over pooled long-lived streams, each carrying one request at a time. The server must expose the
 * method through {@link UnaryStreams}. Thread-safe; every call blocks.
 */
public final class UnaryStreamPool<Q, A> {
    /**
     * Maximum request size in bytes. Send larger requests as regular calls, because the server does not release a
     * message's memory until the next message arrives on the stream.
     */
    public static final int MAX_REQUEST_BYTES = MessageMemory.EXEMPT_BYTES / 2;
    /** Maximum number of idle streams; excess streams are closed after their response. */
    private static final int MAX_IDLE = 16;
    /**
     * Maximum number of streams opened for one call. The limit is needed because a server that is shutting down closes
     * each stream as soon as it is opened.
     */
    private static final int MAX_NEW_STREAMS = 3;

    private final MethodDescriptor<Q, A> method;
    private final BlockingDeque<Stream<Q, A>> idle = new LinkedBlockingDeque<>(MAX_IDLE);

    /**
     * Creates a pool.
     *
     * @param unary the unary form of the method
     */
    public UnaryStreamPool(MethodDescriptor<Q, A> unary) {
        this.method = UnaryStreams.method(unary);
    }

    /**
     * Sends a request and blocks for the response.
     *
     * @throws StatusRuntimeException as for a regular call
     */
    public A call(Channel server, Q request, long timeoutNanos) {
        for (int attempts = 0; ; ) {
            Stream<Q, A> pooled = idle.pollFirst();
            boolean isNew = pooled == null || pooled.server != server;
            if (isNew && pooled != null) pooled.close();
            Stream<Q, A> stream = isNew ? new Stream<>(server, method) : pooled;
            Optional<A> response = stream.call(request, timeoutNanos);
            if (response.isPresent()) {
                if (!idle.offerFirst(stream)) stream.close();
                return response.get();
            }
            // The stream closed without processing the request, as happens on server shutdown. Retry until a fresh
            // stream fails too.
            if (isNew && (stream.hasFailed() || ++attempts == MAX_NEW_STREAMS))
                throw stream.end().asRuntimeException();
        }
    }

    private static final class Stream<Q, A> extends ClientCall.Listener<A> {
        private final Channel server;
        private final ClientCall<Q, A> call;
        /** Future for the response to the pending request, or null if no request is pending. */
        @GuardedBy("this")
        private @Nullable CompletableFuture<Optional<A>> response;

        @GuardedBy("this")
        private @Nullable Status end;

        Stream(Channel server, MethodDescriptor<Q, A> method) {
            this.server = server;
            // A direct executor is safe here: the listener only hands responses to the waiting thread.
            this.call = server.newCall(method, CallOptions.DEFAULT.withExecutor(Runnable::run));
            call.start(this, new Metadata());
            call.request(1);
        }

        /**
         * Sends a request and blocks for the response.
         *
         * @return empty if the stream closed without processing the request
         */
        Optional<A> call(Q request, long timeoutNanos) {
            CompletableFuture<Optional<A>> waiting = new CompletableFuture<>();
            synchronized (this) {
                if (end != null) return Optional.empty();
                response = waiting;
            }
            try {
                call.sendMessage(request);
                return waiting.get(timeoutNanos, TimeUnit.NANOSECONDS);
            } catch (ExecutionException e) {
                throw (StatusRuntimeException) e.getCause();
            } catch (TimeoutException e) {
                call.cancel("response timed out", e);
                throw Status.DEADLINE_EXCEEDED
                        .withDescription("no response after " + TimeUnit.NANOSECONDS.toMillis(timeoutNanos) + " ms")
                        .asRuntimeException();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                call.cancel("interrupted", e);
                throw Status.CANCELLED
                        .withDescription("interrupted")
                        .withCause(e)
                        .asRuntimeException();
            }
        }

        private synchronized @Nullable CompletableFuture<Optional<A>> takeWaiting() {
            CompletableFuture<Optional<A>> waiting = response;
            response = null;
            return waiting;
        }

        @Override
        public void onMessage(A message) {
            call.request(1);
            CompletableFuture<Optional<A>> waiting = takeWaiting();
            if (waiting != null) waiting.complete(Optional.of(message));
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            CompletableFuture<Optional<A>> waiting;
            synchronized (this) {
                end = status;
                waiting = takeWaiting();
            }
            if (waiting == null) return;
            if (status.isOk()) waiting.complete(Optional.empty());
            else waiting.completeExceptionally(status.asRuntimeException(trailers));
        }

        synchronized boolean hasFailed() {
            return end != null && !end.isOk();
        }

        /** Returns the status with which the stream closed. */
        synchronized Status end() {
            return end == null || end.isOk()
                    ? Status.UNAVAILABLE.withDescription("the server keeps closing streams without responding")
                    : end;
        }

        void close() {
            call.halfClose();
        }
    }
}
