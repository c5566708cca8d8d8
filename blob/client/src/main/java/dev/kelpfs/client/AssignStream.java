package dev.kelpfs.client;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.kelpfs.rpc.GrpcStatusText;
import dev.kelpfs.wire.master.AssignRequest;
import dev.kelpfs.wire.master.AssignResponse;
import dev.kelpfs.wire.master.SeaweedGrpc.SeaweedStub;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Requests file ids from one master over a single gRPC stream; responses arrive in request order. When the stream ends,
 * the oldest pending request fails with the cause and the rest fail with CANCELLED, which is safe to retry. The next
 * request opens a new stream. At most {@value #MAX_WAITING} requests may be pending. Thread-safe; every call blocks.
 *
 * <p>Source: docs/protocol/master.md, Assigning over gRPC.
 */
final class AssignStream implements AutoCloseable {
    private static final int MAX_WAITING = 1000;

    private final Supplier<SeaweedStub> stubs;

    @GuardedBy("this")
    private @Nullable Session session;

    /**
     * Creates an assign stream.
     *
     * @param stubs supplies a stub for each new stream
     */
    AssignStream(Supplier<SeaweedStub> stubs) {
        this.stubs = stubs;
    }

    /**
     * Sends a request and blocks for its response.
     *
     * @throws StatusRuntimeException RESOURCE_EXHAUSTED if the master is overloaded or too many requests are pending;
     *     CANCELLED if the stream ended before the master handled the request; any other status is a rejection by the
     *     master
     */
    AssignResponse send(AssignRequest request, Duration timeout) {
        Session open;
        CompletableFuture<AssignResponse> response;
        synchronized (this) {
            if (session == null) session = Session.open(this, stubs.get());
            open = session;
            response = open.send(request);
        }
        try {
            AssignResponse result = response.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
            if (result.getError().isEmpty()) return result;
            throw Status.RESOURCE_EXHAUSTED.withDescription(result.getError()).asRuntimeException();
        } catch (TimeoutException e) {
            open.cancel("response timed out after " + timeout.toMillis() + " ms");
            throw Status.DEADLINE_EXCEEDED
                    .withDescription("no response within " + timeout.toMillis() + " ms")
                    .asRuntimeException();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw Status.ABORTED.withDescription("interrupted").withCause(e).asRuntimeException();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof StatusRuntimeException status) throw status;
            throw Status.fromThrowable(e).asRuntimeException();
        }
    }

    @Override
    public void close() {
        Session open;
        synchronized (this) {
            open = session;
        }
        if (open != null) open.cancel("closed");
    }

    private synchronized void sessionEnded(Session ended) {
        if (session == ended) session = null;
    }

    /** One stream and its pending requests. */
    private static final class Session implements ClientResponseObserver<AssignRequest, AssignResponse> {
        private final AssignStream owner;

        @GuardedBy("this")
        private final Deque<CompletableFuture<AssignResponse>> waiting = new ArrayDeque<>();

        @GuardedBy("this")
        private @Nullable ClientCallStreamObserver<AssignRequest> call;

        @GuardedBy("this")
        private boolean sessionEnded;

        private Session(AssignStream owner) {
            this.owner = owner;
        }

        static Session open(AssignStream owner, SeaweedStub stub) {
            Session session = new Session(owner);
            stub.streamAssign(session);
            return session;
        }

        @Override
        public synchronized void beforeStart(ClientCallStreamObserver<AssignRequest> stream) {
            call = stream;
        }

        synchronized CompletableFuture<AssignResponse> send(AssignRequest request) {
            CompletableFuture<AssignResponse> response = new CompletableFuture<>();
            if (waiting.size() >= MAX_WAITING) {
                response.completeExceptionally(Status.RESOURCE_EXHAUSTED
                        .withDescription(MAX_WAITING + " assign requests are already pending")
                        .asRuntimeException());
                return response;
            }
            if (sessionEnded || call == null) {
                response.completeExceptionally(
                        Status.CANCELLED.withDescription("the stream has ended").asRuntimeException());
                return response;
            }
            waiting.add(response);
            call.onNext(request);
            return response;
        }

        void cancel(String reason) {
            ClientCallStreamObserver<AssignRequest> open;
            owner.sessionEnded(this);
            synchronized (this) {
                sessionEnded = true;
                open = call;
            }
            // Closing the stream fails the pending requests.
            if (open != null) open.cancel(reason, null);
        }

        @Override
        public void onNext(AssignResponse response) {
            CompletableFuture<AssignResponse> next;
            synchronized (this) {
                next = waiting.poll();
            }
            if (next != null) next.complete(response);
        }

        @Override
        public void onError(Throwable failure) {
            end(Status.fromThrowable(failure).asRuntimeException());
        }

        @Override
        public void onCompleted() {
            end(Status.CANCELLED.withDescription("the master closed the stream").asRuntimeException());
        }

        private void end(StatusRuntimeException reason) {
            owner.sessionEnded(this);
            List<CompletableFuture<AssignResponse>> pending;
            synchronized (this) {
                sessionEnded = true;
                pending = List.copyOf(waiting);
                waiting.clear();
            }
            StatusRuntimeException retryable = Status.CANCELLED
                    .withDescription("the stream ended with: " + GrpcStatusText.of(reason.getStatus()))
                    .asRuntimeException();
            for (int i = 0; i < pending.size(); i++) pending.get(i).completeExceptionally(i == 0 ? reason : retryable);
        }
    }
}
