package dev.kelpfs.master;

import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.BlockingQueue;

/** Records the messages of a stream and its final status. */
record Recorder<T>(BlockingQueue<T> messages, BlockingQueue<Status> ends) implements StreamObserver<T> {
    @Override
    public void onNext(T message) {
        messages.add(message);
    }

    @Override
    public void onError(Throwable failed) {
        ends.add(Status.fromThrowable(failed));
    }

    @Override
    public void onCompleted() {
        ends.add(Status.OK);
    }
}
