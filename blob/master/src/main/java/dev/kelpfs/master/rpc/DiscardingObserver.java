package dev.kelpfs.master.rpc;

import io.grpc.stub.StreamObserver;

/** Discards any further incoming messages on a call that has already been completed. */
final class DiscardingObserver<Q> implements StreamObserver<Q> {
    @Override
    public void onNext(Q message) {}

    @Override
    public void onError(Throwable error) {}

    @Override
    public void onCompleted() {}
}
