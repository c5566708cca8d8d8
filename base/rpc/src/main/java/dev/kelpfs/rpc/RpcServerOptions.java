package dev.kelpfs.rpc;

import dev.kelpfs.core.tls.Tls;
import io.grpc.ServerInterceptor;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;

/**
 * gRPC server options.
 *
 * @param addresses the addresses to listen on; if the first address has port 0, they all share the ephemeral port
 *     assigned to it
 * @param additionalAddresses optional addresses; one that is already in use is logged and skipped. Port 0 is handled as
 *     for {@code addresses}
 * @param nonBlockingMethods full names, such as {@code master_pb.Seaweed/Assign}, of methods whose handlers never
 *     block; they run on the event loop
 * @param heavyMethods full names of CPU-bound methods; they run on dedicated threads, see {@link RpcRuntime}
 * @param tls the TLS settings, or empty for plaintext
 * @param interceptor intercepts every call before its handler runs
 * @param maxMessageBytes returns the maximum message size for a full method name
 * @param maxConnections maximum number of concurrent connections, at most three quarters of them from one address
 */
public record RpcServerOptions(
        List<InetSocketAddress> addresses,
        List<InetSocketAddress> additionalAddresses,
        Set<String> nonBlockingMethods,
        Set<String> heavyMethods,
        Optional<Tls> tls,
        Optional<ServerInterceptor> interceptor,
        ToIntFunction<String> maxMessageBytes,
        int maxConnections) {
    public RpcServerOptions {
        addresses = List.copyOf(addresses);
        additionalAddresses = List.copyOf(additionalAddresses);
        nonBlockingMethods = Set.copyOf(nonBlockingMethods);
        heavyMethods = Set.copyOf(heavyMethods);
        if (addresses.isEmpty()) throw new IllegalArgumentException("at least one listen address is required");
    }

    public static RpcServerOptions on(List<InetSocketAddress> addresses) {
        return new RpcServerOptions(
                addresses,
                List.of(),
                Set.of(),
                Set.of(),
                Optional.empty(),
                Optional.empty(),
                method -> RpcLimits.MAX_MESSAGE_BYTES,
                RpcLimits.MAX_CONNECTIONS);
    }

    /** Returns a copy with the given methods running on the event loop. */
    public RpcServerOptions withNonBlocking(Set<String> methods) {
        return with(draft -> draft.nonBlockingMethods = methods);
    }

    /** Returns a copy with the given methods marked as CPU-bound. */
    public RpcServerOptions withHeavy(Set<String> methods) {
        return with(draft -> draft.heavyMethods = methods);
    }

    public RpcServerOptions withAdditionalAddresses(List<InetSocketAddress> changed) {
        return with(draft -> draft.additionalAddresses = changed);
    }

    public RpcServerOptions withTls(Optional<Tls> changed) {
        return with(draft -> draft.tls = changed);
    }

    /** Returns a copy with an interceptor that sees every call before its handler does. */
    public RpcServerOptions withInterceptor(ServerInterceptor first) {
        return with(draft -> draft.interceptor = Optional.of(first));
    }

    /** Returns a copy with per-method message size limits. */
    public RpcServerOptions withMaxMessageBytes(ToIntFunction<String> changed) {
        return with(draft -> draft.maxMessageBytes = changed);
    }

    RpcServerOptions withMaxConnections(int changed) {
        return with(draft -> draft.maxConnections = changed);
    }

    private RpcServerOptions with(Consumer<Draft> change) {
        Draft draft = new Draft();
        change.accept(draft);
        return draft.build();
    }

    /** A modifiable copy of these options. */
    private final class Draft {
        List<InetSocketAddress> addresses = addresses();
        List<InetSocketAddress> additionalAddresses = additionalAddresses();
        Set<String> nonBlockingMethods = nonBlockingMethods();
        Set<String> heavyMethods = heavyMethods();
        Optional<Tls> tls = tls();
        Optional<ServerInterceptor> interceptor = interceptor();
        ToIntFunction<String> maxMessageBytes = maxMessageBytes();
        int maxConnections = maxConnections();

        RpcServerOptions build() {
            return new RpcServerOptions(
                    addresses,
                    additionalAddresses,
                    nonBlockingMethods,
                    heavyMethods,
                    tls,
                    interceptor,
                    maxMessageBytes,
                    maxConnections);
        }
    }
}
