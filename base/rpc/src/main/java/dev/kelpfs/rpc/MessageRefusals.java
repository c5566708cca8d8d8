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
final class MessageRefusals implements ServerInterceptor {
    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        RefusableCall<Q, A> refusable = new RefusableCall<>(call);
        ReceivedMessages.current().refuseBy(refusable);
        return new SimpleForwardingServerCallListener<>(next.startCall(refusable, headers)) {
            @Override
            public void onMessage(Q message) {
                if (!refusable.isRefused()) super.onMessage(message);
            }

            @Override
            public void onHalfClose() {
                if (!refusable.isRefused()) super.onHalfClose();
            }
        };
    }

    /** Synchronizes access, because a server call is not thread-safe. */
    private static final class RefusableCall<Q, A> extends SimpleForwardingServerCall<Q, A> implements ReceivedMessages.Refusal {
        @GuardedBy("this")
        private boolean isRefused;
        @GuardedBy("this")
        private boolean isClosed;

        RefusableCall(ServerCall<Q, A> call) {
            super(call);
        }

        synchronized boolean isRefused() {
            return isRefused;
        }

        @Override
        public synchronized void refuse(Status reason) {
            if (isRefused || isClosed) return;
            isRefused = true;
            super.close(reason, new Metadata());
        }

        @Override
        public synchronized void sendHeaders(Metadata headers) {
            if (!isRefused) super.sendHeaders(headers);
        }

        @Override
        public synchronized void sendMessage(A message) {
            if (!isRefused) super.sendMessage(message);
        }

        @Override
        public synchronized void close(Status status, Metadata trailers) {
            if (isRefused) return;
            isClosed = true;
            super.close(status, trailers);
        }
    }
}
