package dev.kelpfs.rpc;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;

/**
 * Allows {@link ReceivedMessages} to abort a call even while its handler is running. The handler receives no further
 * messages, and its output is dropped.
 */
final class MessageRejections implements ServerInterceptor {
    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        RejectableCall<Q, A> rejectable = new RejectableCall<>(call);
        ReceivedMessages.current().setRejector(rejectable);
        return new SimpleForwardingServerCallListener<>(next.startCall(rejectable, headers)) {
            @Override
            public void onMessage(Q message) {
                if (!rejectable.isRejected()) super.onMessage(message);
            }

            @Override
            public void onHalfClose() {
                if (!rejectable.isRejected()) super.onHalfClose();
            }
        };
    }

    /**
     * A call that can be rejected from any thread. Its methods are synchronized, because {@code ServerCall} is not
     * thread-safe.
     */
    private static final class RejectableCall<Q, A> extends SimpleForwardingServerCall<Q, A>
            implements ReceivedMessages.Rejector {
        @GuardedBy("this")
        private boolean isRejected;

        @GuardedBy("this")
        private boolean isClosed;

        RejectableCall(ServerCall<Q, A> call) {
            super(call);
        }

        synchronized boolean isRejected() {
            return isRejected;
        }

        @Override
        public synchronized void reject(Status reason) {
            if (isRejected || isClosed) return;
            isRejected = true;
            super.close(reason, new Metadata());
        }

        @Override
        public synchronized void sendHeaders(Metadata headers) {
            if (!isRejected) super.sendHeaders(headers);
        }

        @Override
        public synchronized void sendMessage(A message) {
            if (!isRejected) super.sendMessage(message);
        }

        @Override
        public synchronized void close(Status status, Metadata trailers) {
            if (isRejected) return;
            isClosed = true;
            super.close(status, trailers);
        }
    }
}
