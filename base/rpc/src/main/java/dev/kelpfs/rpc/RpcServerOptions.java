package dev.kelpfs.rpc;

import dev.kelpfs.core.tls.Tls;
import io.grpc.ServerInterceptor;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.Set;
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
        return new RpcServerOptions(
                addresses,
                additionalAddresses,
                methods,
                heavyMethods,
                tls,
                interceptor,
                maxMessageBytes,
                maxConnections);
    }

    /** Returns a copy with the given methods marked as CPU-bound. */
    public RpcServerOptions withHeavy(Set<String> methods) {
        return new RpcServerOptions(
                addresses,
                additionalAddresses,
                nonBlockingMethods,
                methods,
                tls,
                interceptor,
                maxMessageBytes,
                maxConnections);
    }

    public RpcServerOptions withAdditionalAddresses(List<InetSocketAddress> changed) {
        return new RpcServerOptions(
                addresses,
                changed,
                nonBlockingMethods,
                heavyMethods,
                tls,
                interceptor,
                maxMessageBytes,
                maxConnections);
    }

    public RpcServerOptions withTls(Optional<Tls> changed) {
        return new RpcServerOptions(
                addresses,
                additionalAddresses,
                nonBlockingMethods,
                heavyMethods,
                changed,
                interceptor,
                maxMessageBytes,
                maxConnections);
    }

    /** Returns a copy with an interceptor that sees every call before its handler does. */
    public RpcServerOptions withInterceptor(ServerInterceptor first) {
        return new RpcServerOptions(
                addresses,
                additionalAddresses,
                nonBlockingMethods,
                heavyMethods,
                tls,
                Optional.of(first),
                maxMessageBytes,
                maxConnections);
    }

    /** Returns a copy with per-method message size limits. */
    public RpcServerOptions withMaxMessageBytes(ToIntFunction<String> changed) {
        return new RpcServerOptions(
                addresses,
                additionalAddresses,
                nonBlockingMethods,
                heavyMethods,
                tls,
                interceptor,
                changed,
                maxConnections);
    }

    RpcServerOptions withMaxConnections(int changed) {
        return new RpcServerOptions(
                addresses,
                additionalAddresses,
                nonBlockingMethods,
                heavyMethods,
                tls,
                interceptor,
                maxMessageBytes,
                changed);
    }
}
