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
 * Calls a unary method over streams that stay open, one request at a time on each. The server must have it in its {@link UnaryStreams}.
 * Safe for all threads; every call blocks.
 */
public final class UnaryStreamPool<Q, A> {
    /** Send larger requests as usual calls: a server keeps the memory of a message until the next one of its stream comes. */
    public static final int MAX_REQUEST_BYTES = MessageMemory.FREE_BYTES / 2;
    /** More than these end after their response. */
    private static final int MAX_IDLE = 16;
    /** A server that stops ends streams that begin just then. */
    private static final int MAX_NEW_STREAMS = 3;

    private final MethodDescriptor<Q, A> method;
    private final BlockingDeque<Stream<Q, A>> idle = new LinkedBlockingDeque<>(MAX_IDLE);

    /** @param unary the usual form of the method */
    public UnaryStreamPool(MethodDescriptor<Q, A> unary) {
        this.method = UnaryStreams.method(unary);
    }

    /** @throws StatusRuntimeException as from a usual call */
    public A call(Channel server, Q request, long longestNanos) {
        for (int begun = 0; ; ) {
            Stream<Q, A> known = idle.pollFirst();
            boolean isNew = known == null || known.server != server;
            if (isNew && known != null) known.close();
            Stream<Q, A> stream = isNew ? new Stream<>(server, method) : known;
            Optional<A> response = stream.call(request, longestNanos);
            if (response.isPresent()) {
                if (!idle.offerFirst(stream)) stream.close();
                return response.get();
            }
            // It has ended before the request, as all do when a server stops. The next one shows whether the server can be reached.
            if (isNew && (stream.hasFailed() || ++begun == MAX_NEW_STREAMS)) throw stream.end().asRuntimeException();
        }
    }

    private static final class Stream<Q, A> extends ClientCall.Listener<A> {
        private final Channel server;
        private final ClientCall<Q, A> call;
        /** Of the request that waits; guarded by this, as the next. */
        @GuardedBy("this")
        private @Nullable CompletableFuture<Optional<A>> response;
        @GuardedBy("this")
        private @Nullable Status end;

        Stream(Channel server, MethodDescriptor<Q, A> method) {
            this.server = server;
            // The responses are only handed over, which the event loop can do.
            this.call = server.newCall(method, CallOptions.DEFAULT.withExecutor(Runnable::run));
            call.start(this, new Metadata());
            call.request(1);
        }

        /** @return empty if the stream has ended without touching the request */
        Optional<A> call(Q request, long longestNanos) {
            CompletableFuture<Optional<A>> waiting = new CompletableFuture<>();
            synchronized (this) {
                if (end != null) return Optional.empty();
                response = waiting;
            }
            try {
                call.sendMessage(request);
                return waiting.get(longestNanos, TimeUnit.NANOSECONDS);
            } catch (ExecutionException ended) {
                throw (StatusRuntimeException) ended.getCause();
            } catch (TimeoutException silent) {
                call.cancel("response timed out", silent);
                throw Status.DEADLINE_EXCEEDED.withDescription(
                        "no response after " + TimeUnit.NANOSECONDS.toMillis(longestNanos) + " ms").asRuntimeException();
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
                call.cancel("interrupted", interrupted);
                throw Status.CANCELLED.withDescription("interrupted").withCause(interrupted).asRuntimeException();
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

        /** Why it has ended. */
        synchronized Status end() {
            return end == null || end.isOk() ? Status.UNAVAILABLE.withDescription("the server keeps closing streams without responding") : end;
        }

        void close() {
            call.halfClose();
        }
    }
}
