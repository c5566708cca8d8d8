package dev.kelpfs.rpc;

import dev.kelpfs.core.tls.Tls;
import io.grpc.ServerInterceptor;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToIntFunction;

/**
 * Options of a gRPC server.
 *
 * @param addresses where to listen; with port 0 in the first, all use the port that the system gives it
 * @param additionalAddresses optional addresses: if one is taken, the server logs that and starts without it; port 0 as above
 * @param nonBlockingMethods full names such as {@code master_pb.Seaweed/Assign} whose handlers never wait for
 *     anything; they run on the event loop
 * @param heavyMethods full names of methods whose handlers need much processor time; they run on threads of their own, see
 *     {@link RpcRuntime}
 * @param tls empty for plain text
 * @param interceptor sees every call first
 * @param maxMessageBytes the largest message of a method, by its full name
 * @param maxConnections at the same time; one address gets three quarters of them at most
 */
public record RpcServerOptions(
        List<InetSocketAddress> addresses, List<InetSocketAddress> additionalAddresses, Set<String> nonBlockingMethods,
        Set<String> heavyMethods, Optional<Tls> tls, Optional<ServerInterceptor> interceptor,
        ToIntFunction<String> maxMessageBytes, int maxConnections) {
    public RpcServerOptions {
        addresses = List.copyOf(addresses);
        additionalAddresses = List.copyOf(additionalAddresses);
        nonBlockingMethods = Set.copyOf(nonBlockingMethods);
        heavyMethods = Set.copyOf(heavyMethods);
        if (addresses.isEmpty()) throw new IllegalArgumentException("at least one listen address is required");
    }

    public static RpcServerOptions on(List<InetSocketAddress> addresses) {
        return new RpcServerOptions(addresses, List.of(), Set.of(), Set.of(), Optional.empty(), Optional.empty(),
                method -> RpcLimits.MAX_MESSAGE_BYTES, RpcLimits.MAX_CONNECTIONS);
    }

    /** The same options with methods whose handlers run on the event loop. */
    public RpcServerOptions withNonBlocking(Set<String> methods) {
        return new RpcServerOptions(addresses, additionalAddresses, methods, heavyMethods, tls, interceptor, maxMessageBytes,
                maxConnections);
    }

    /** The same options with methods whose handlers need much processor time. */
    public RpcServerOptions withHeavy(Set<String> methods) {
        return new RpcServerOptions(addresses, additionalAddresses, nonBlockingMethods, methods, tls, interceptor, maxMessageBytes,
                maxConnections);
    }

    public RpcServerOptions withAdditionalAddresses(List<InetSocketAddress> changed) {
        return new RpcServerOptions(addresses, changed, nonBlockingMethods, heavyMethods, tls, interceptor, maxMessageBytes,
                maxConnections);
    }

    public RpcServerOptions withTls(Optional<Tls> changed) {
        return new RpcServerOptions(addresses, additionalAddresses, nonBlockingMethods, heavyMethods, changed, interceptor, maxMessageBytes,
                maxConnections);
    }

    /** The same options with an interceptor that sees every call first. */
    public RpcServerOptions withInterceptor(ServerInterceptor first) {
        return new RpcServerOptions(addresses, additionalAddresses, nonBlockingMethods, heavyMethods, tls, Optional.of(first),
                maxMessageBytes,
                maxConnections);
    }

    /** The same options with a limit for the messages of each method. */
    public RpcServerOptions withMaxMessageBytes(ToIntFunction<String> changed) {
        return new RpcServerOptions(addresses, additionalAddresses, nonBlockingMethods, heavyMethods, tls, interceptor, changed,
                maxConnections);
    }

    RpcServerOptions withMaxConnections(int changed) {
        return new RpcServerOptions(addresses, additionalAddresses, nonBlockingMethods, heavyMethods, tls, interceptor, maxMessageBytes,
                changed);
    }
}
