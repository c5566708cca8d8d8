package dev.kelpfs.filer.rpc;

import dev.kelpfs.filerclient.ChangeIdHeader;
import dev.kelpfs.filerclient.FileViewHeader;
import dev.kelpfs.namespace.ChangeReceipts;
import dev.kelpfs.wire.kelp.ChangeId;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.StatusException;
import java.util.Objects;

/** Per-call metadata: the caller's address, the change id and the response trailer. */
final class CallDetails {
    private static final Context.Key<CallDetails> KEY = Context.key("kelp-filer-call");
    private static final Metadata.Key<String> SNAPSHOT =
            Metadata.Key.of("sw-list-snapshot-ts-ns", Metadata.ASCII_STRING_MARSHALLER);

    private final String caller;
    private final ChangeId changeId;
    private final boolean isFileView;
    private volatile long snapshotNanos;

    private CallDetails(String caller, ChangeId changeId, boolean isFileView) {
        this.isFileView = isFileView;
        this.changeId = changeId;
        this.caller = caller;
    }

    /** Returns the details of the current call. Must be called on the thread that received it. */
    static CallDetails current() {
        return KEY.get();
    }

    /** Returns the id in the current call's header. It is empty if there is none, or if this thread did not receive a call. */
    static ChangeId changeId() throws StatusException {
        CallDetails call = KEY.get();
        return call == null ? ChangeId.getDefaultInstance() : checked(call.changeId);
    }

    /**
     * Returns an id that is empty or well-formed.
     *
     * @throws StatusException INVALID_ARGUMENT otherwise
     */
    static ChangeId checked(ChangeId id) throws StatusException {
        CallCompletion.require(
                id.equals(ChangeId.getDefaultInstance()) || ChangeReceipts.isValid(id),
                "16-byte session or the positive sequence of its change id");
        return id;
    }

    /** Returns whether the caller asks for files as the rules of their buckets present them. */
    boolean isFileView() {
        return isFileView;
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
                CallDetails details = new CallDetails(
                        address.substring(address.indexOf('/') + 1),
                        Objects.requireNonNullElse(headers.get(ChangeIdHeader.KEY), ChangeId.getDefaultInstance()),
                        FileViewHeader.FILES.equals(headers.get(FileViewHeader.KEY)));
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
