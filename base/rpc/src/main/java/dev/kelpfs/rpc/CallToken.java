package dev.kelpfs.rpc;

import dev.kelpfs.core.token.ClusterKey;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;

/**
 * The token of a gRPC call, carried in the {@code authorization: Bearer <token>} header.
 *
 * <p>Source: docs/protocol/configuration.md, gRPC tokens.
 */
public final class CallToken {
    private static final Metadata.Key<String> HEADER =
            Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);
    private static final String SCHEME = "Bearer ";

    private CallToken() {}

    /** Returns the token of an incoming call, or the empty string if there is none. */
    public static String of(Metadata headers) {
        String value = headers.get(HEADER);
        boolean isToken = value != null && value.regionMatches(true, 0, SCHEME, 0, SCHEME.length());
        return isToken ? value.substring(SCHEME.length()) : "";
    }

    /** Returns an interceptor that adds a token to every outgoing call, provided that the cluster key is set. */
    static ClientInterceptor signedBy(ClusterKey key) {
        return new ClientInterceptor() {
            @Override
            public <Q, A> ClientCall<Q, A> interceptCall(
                    MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
                ClientCall<Q, A> call = next.newCall(method, options);
                String token = key.token();
                if (token.isEmpty()) return call;
                return new SimpleForwardingClientCall<Q, A>(call) {
                    @Override
                    public void start(Listener<A> listener, Metadata headers) {
                        headers.put(HEADER, SCHEME + token);
                        super.start(listener, headers);
                    }
                };
            }
        };
    }
}
