package dev.kelpfs.rpc;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.nio.channels.ClosedChannelException;

/**
 * Fails a call with UNAVAILABLE if its connection was closed under it, as {@link MovedPeerWatch} does to one that is still
 * being opened. gRPC reports UNKNOWN, which callers take for a rejection by the server and do not retry. Thread-safe.
 */
final class ClosedConnections implements ClientInterceptor {
    @Override
    public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
        return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
            @Override
            public void start(Listener<A> listener, Metadata headers) {
                super.start(
                        new SimpleForwardingClientCallListener<A>(listener) {
                            @Override
                            public void onClose(Status status, Metadata trailers) {
                                super.onClose(translate(status), trailers);
                            }
                        },
                        headers);
            }
        };
    }

    /** A status that a server sent has no cause. */
    private static Status translate(Status status) {
        return status.getCode() == Status.Code.UNKNOWN && status.getCause() instanceof ClosedChannelException
                ? Status.UNAVAILABLE
                        .withDescription("the connection was closed")
                        .withCause(status.getCause())
                : status;
    }
}
