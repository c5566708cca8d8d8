package dev.kelpfs.filer.rpc;

import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;

/** Per-call metadata: the caller's address and the response trailer. */
final class CallDetails {
    private static final Context.Key<CallDetails> KEY = Context.key("kelp-filer-call");
    private static final Metadata.Key<String> SNAPSHOT =
            Metadata.Key.of("sw-list-snapshot-ts-ns", Metadata.ASCII_STRING_MARSHALLER);

    private final String caller;
    private volatile long snapshotNanos;

    private CallDetails(String caller) {
        this.caller = caller;
    }

    /** Returns the details of the current call. Must be called on the thread that received it. */
    static CallDetails current() {
        return KEY.get();
    }

    /** Returns the caller's {@code host:port}. */
    String caller() {
        return caller;
    }

    /** Sets the listing's snapshot time in the trailer, because an empty listing has no message to carry it. */
    void snapshot(long nanos) {
        snapshotNanos = nanos;
    }

    static ServerInterceptor interceptor() {
        return new ServerInterceptor() {
            @Override
            public <Q, A> ServerCall.Listener<Q> interceptCall(
                    ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
                Object peer = call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR);
                String address = String.valueOf(peer);
                CallDetails details = new CallDetails(address.substring(address.indexOf('/') + 1));
                ServerCall<Q, A> observed = new SimpleForwardingServerCall<>(call) {
                    @Override
                    public void close(Status status, Metadata trailers) {
                        if (details.snapshotNanos != 0) trailers.put(SNAPSHOT, Long.toString(details.snapshotNanos));
                        super.close(status, trailers);
                    }
                };
                return Contexts.interceptCall(Context.current().withValue(KEY, details), observed, headers, next);
            }
        };
    }
}
