package dev.kelpfs.master.rpc;

import dev.kelpfs.wire.master.AssignRequest;
import dev.kelpfs.wire.master.AssignResponse;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;

/**
 * Handles streaming assignment, with one response per request, in order. Transient errors are returned in the response;
 * any other error ends the stream. The next request is read only when the response stream is ready, which applies
 * backpressure to slow clients.
 */
final class AssignStreamHandler implements StreamObserver<AssignRequest> {
    /** Handles one request; may block. */
    @FunctionalInterface
    interface Assign {
        AssignResponse assign(AssignRequest request) throws InterruptedException;
    }

    private final Assign assign;
    private final ServerCallStreamObserver<AssignResponse> responses;
    private boolean ended;
    /**
     * True while reading is paused because the response stream is not ready. gRPC never calls this observer and its
     * ready handler concurrently.
     */
    private boolean paused;

    AssignStreamHandler(Assign assign, StreamObserver<AssignResponse> responses) {
        this.assign = assign;
        this.responses = (ServerCallStreamObserver<AssignResponse>) responses;
        this.responses.disableAutoRequest();
        this.responses.setOnReadyHandler(() -> {
            if (paused) requestNext();
        });
        this.responses.request(1);
    }

    private void requestNext() {
        paused = !responses.isReady();
        if (!paused) responses.request(1);
    }

    @Override
    public void onNext(AssignRequest request) {
        if (ended) return;
        try {
            responses.onNext(assign.assign(request));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            end(Status.UNAVAILABLE.withDescription("master is shutting down").asRuntimeException());
        } catch (RuntimeException e) {
            StatusRuntimeException failure = GrpcResponses.failure(e);
            switch (failure.getStatus().getCode()) {
                case UNAVAILABLE, RESOURCE_EXHAUSTED ->
                    responses.onNext(AssignResponse.newBuilder()
                            .setError(failure.getMessage())
                            .build());
                default -> end(failure);
            }
        }
        if (!ended) requestNext();
    }

    private void end(StatusRuntimeException failure) {
        ended = true;
        responses.onError(failure);
    }

    @Override
    public void onError(Throwable error) {
        ended = true;
    }

    @Override
    public void onCompleted() {
        if (!ended) responses.onCompleted();
        ended = true;
    }
}
