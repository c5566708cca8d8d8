package dev.kelpfs.master.rpc;

import dev.kelpfs.wire.master.AssignRequest;
import dev.kelpfs.wire.master.AssignResponse;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;

/**
 * Assignments over one stream, with one response for each request, in order. Temporary errors are part of the response; all
 * other errors end the stream. Requests are read one at a time, and only when there is room for the response, so a client that
 * does not read responses cannot send more requests.
 */
final class AssignStreamHandler implements StreamObserver<AssignRequest> {
    /** Handles one request; may wait. */
    @FunctionalInterface
    interface Assign {
        AssignResponse assign(AssignRequest request) throws InterruptedException;
    }

    private final Assign assign;
    private final ServerCallStreamObserver<AssignResponse> answers;
    private boolean ended;
    /**
     * True while the next request is not read because there is no room for its response. The methods of this class and its
     * handler are never called concurrently.
     */
    private boolean paused;

    AssignStreamHandler(Assign assign, StreamObserver<AssignResponse> answers) {
        this.assign = assign;
        this.answers = (ServerCallStreamObserver<AssignResponse>) answers;
        this.answers.disableAutoRequest();
        this.answers.setOnReadyHandler(() -> {
            if (paused) requestNext();
        });
        this.answers.request(1);
    }

    private void requestNext() {
        paused = !answers.isReady();
        if (!paused) answers.request(1);
    }

    @Override
    public void onNext(AssignRequest request) {
        if (ended) return;
        try {
            answers.onNext(assign.assign(request));
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            end(Status.UNAVAILABLE.withDescription("master is shutting down").asRuntimeException());
        } catch (RuntimeException failed) {
            StatusRuntimeException failure = GrpcResponses.failure(failed);
            switch (failure.getStatus().getCode()) {
                case UNAVAILABLE, RESOURCE_EXHAUSTED ->
                    answers.onNext(AssignResponse.newBuilder().setError(failure.getMessage()).build());
                default -> end(failure);
            }
        }
        if (!ended) requestNext();
    }

    private void end(StatusRuntimeException failure) {
        ended = true;
        answers.onError(failure);
    }

    @Override
    public void onError(Throwable cut) {
        ended = true;
    }

    @Override
    public void onCompleted() {
        if (!ended) answers.onCompleted();
        ended = true;
    }
}
