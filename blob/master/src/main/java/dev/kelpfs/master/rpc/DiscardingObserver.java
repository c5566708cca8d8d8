package dev.kelpfs.master.rpc;

import io.grpc.stub.StreamObserver;

/** Discards the rest of a stream that has already received its response. */
final class DiscardingObserver<Q> implements StreamObserver<Q> {
    @Override
    public void onNext(Q message) {}

    @Override
    public void onError(Throwable error) {}

    @Override
    public void onCompleted() {}
}
