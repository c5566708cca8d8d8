package dev.kelpfs.rpc;

import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;

/**
 * Adds {@link ErrorCode#OTHER} to failed calls that have no error code, so that clients never fall back to parsing the
 * message text of a Kelp server.
 */
final class ErrorCodeTrailer implements ServerInterceptor {
    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        return next.startCall(
                new SimpleForwardingServerCall<Q, A>(call) {
                    @Override
                    public void close(Status status, Metadata trailers) {
                        super.close(status, status.isOk() ? trailers : ErrorCode.OTHER.addTo(trailers));
                    }
                },
                headers);
    }
}
