package dev.kelpfs.rpc;

import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import java.util.function.Consumer;

/**
 * Lets service methods add entries to their response trailer, which the generated code does not support. Peers ignore
 * unknown entries.
 */
public final class ResponseTrailers implements ServerInterceptor {
    private static final Context.Key<Metadata> CURRENT = Context.key("kelp-response-trailers");

    /**
     * Returns the trailers of the current call. Entries may be added until the call completes, from one thread at a
     * time.
     *
     * @throws IllegalStateException if there is no current call on a server with this interceptor
     */
    public static Metadata current() {
        Metadata trailers = CURRENT.get();
        if (trailers == null) throw new IllegalStateException("no current call with trailers on this thread");
        return trailers;
    }

    /**
     * Passes {@link #current} to the action; does nothing on a thread that is not running a call with this interceptor.
     */
    public static void ifInCall(Consumer<Metadata> action) {
        Metadata trailers = CURRENT.get();
        if (trailers != null) action.accept(trailers);
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        Metadata added = new Metadata();
        ServerCall<Q, A> adding = new SimpleForwardingServerCall<Q, A>(call) {
            @Override
            public void close(Status status, Metadata trailers) {
                trailers.merge(added);
                super.close(status, trailers);
            }
        };
        return Contexts.interceptCall(Context.current().withValue(CURRENT, added), adding, headers, next);
    }
}
