package dev.kelpfs.rpc;

import io.grpc.ClientInterceptor;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.stub.MetadataUtils;
import org.jspecify.annotations.Nullable;

/**
 * gRPC headers that identify the caller as a Kelp process. They also carry data that has no field in SeaweedFS's
 * protobuf messages, which must not be extended.
 */
public final class KelpPeerHeader {
    private static final Metadata.Key<String> HEADER = Metadata.Key.of("kelp-peer", Metadata.ASCII_STRING_MARSHALLER);
    private static final Context.Key<Boolean> IS_KELP = Context.key("kelp-peer");
    /** The signature of the filer's metadata store, in hexadecimal. */
    private static final Metadata.Key<String> STORE =
            Metadata.Key.of("kelp-filer-store", Metadata.ASCII_STRING_MARSHALLER);

    private static final Context.Key<Integer> FILER_STORE = Context.key("kelp-filer-store");
    private static final int HEXADECIMAL = 16;

    private KelpPeerHeader() {}

    /** Returns an interceptor that adds the header to every call. */
    public static ClientInterceptor announcer() {
        return announcer(0);
    }

    /**
     * Like {@link #announcer()}, but also sends a filer's store signature.
     *
     * @param store the signature of the filer's metadata store, or 0 if none
     */
    public static ClientInterceptor announcer(int store) {
        Metadata headers = new Metadata();
        headers.put(HEADER, "1");
        if (store != 0) headers.put(STORE, Integer.toHexString(store));
        return MetadataUtils.newAttachHeadersInterceptor(headers);
    }

    /** Starts a call in a context where its handler can use {@link #isKelpCaller}. */
    public static <Q, A> ServerCall.Listener<Q> begin(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> handler) {
        if (!headers.containsKey(HEADER)) return handler.startCall(call, headers);
        Context context = Context.current().withValue(IS_KELP, true).withValue(FILER_STORE, store(headers.get(STORE)));
        return Contexts.interceptCall(context, call, headers, handler);
    }

    private static int store(@Nullable String sent) {
        try {
            return sent == null ? 0 : Integer.parseUnsignedInt(sent, HEXADECIMAL);
        } catch (NumberFormatException e) {
            return 0;
        }
    }

    /** Returns whether the current call comes from a Kelp process. */
    public static boolean isKelpCaller() {
        return Boolean.TRUE.equals(IS_KELP.get());
    }

    /** Returns the calling filer's metadata store signature, or 0 if the caller is not a Kelp filer. */
    public static int filerStore() {
        Integer store = FILER_STORE.get();
        return store == null ? 0 : store;
    }
}
