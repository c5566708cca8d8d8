package dev.kelpfs.rpc;

import dev.kelpfs.core.ConnectionSlots;
import io.grpc.BindableService;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallExecutorSupplier;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.services.ProtoReflectionServiceV1;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A running gRPC server. Handlers run on the runtime's executor unless declared non-blocking. The trailer of every
 * unary response carries the caller's {@code x-amz-request-id}, or a new one. Thread-safe.
 */
public final class RpcServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RpcServer.class);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);

    private final List<Server> servers;

    private RpcServer(List<Server> servers) {
        this.servers = servers;
    }

    /**
     * Starts a server that listens on all configured addresses.
     *
     * @param requestIds generates an id for calls that have none
     * @throws IOException if an address cannot be bound; the message includes the address
     */
    public static RpcServer start(
            RpcRuntime runtime,
            RpcServerOptions options,
            List<? extends BindableService> services,
            Supplier<String> requestIds)
            throws IOException {
        List<Server> started = new ArrayList<>();
        int port = options.addresses().get(0).getPort();
        ConnectionLimit connections = new ConnectionLimit(new ConnectionSlots(options.maxConnections()));
        try {
            for (InetSocketAddress requested : options.addresses()) {
                InetSocketAddress address = on(requested, port);
                Server server = build(runtime, options, connections, services, requestIds, address);
                start(server, address);
                started.add(server);
                if (port == 0) port = server.getPort();
            }
            for (InetSocketAddress requested : options.additionalAddresses()) {
                InetSocketAddress address = on(requested, port);
                Server server = build(runtime, options, connections, services, requestIds, address);
                try {
                    start(server, address);
                    started.add(server);
                } catch (IOException e) {
                    LOG.warn("{}; listening on the other addresses", e.getMessage());
                }
            }
        } catch (IOException e) {
            started.forEach(Server::shutdownNow);
            throw e;
        }
        return new RpcServer(List.copyOf(started));
    }

    private static InetSocketAddress on(InetSocketAddress requested, int port) {
        return requested.getPort() == 0 && port != 0 ? new InetSocketAddress(requested.getAddress(), port) : requested;
    }

    /** Returns the bound port, which is the assigned ephemeral port if the options specified 0. */
    public int port() {
        return servers.get(0).getPort();
    }

    /** Stops accepting calls, waits up to five seconds for in-flight calls, then cancels them. */
    @Override
    public void close() {
        close(STOP_TIMEOUT);
    }

    /** Like {@link #close()}, but with a shorter grace period. */
    public void close(Duration timeout) {
        servers.forEach(Server::shutdown);
        long millis = Math.min(timeout.toMillis(), STOP_TIMEOUT.toMillis());
        for (Server server : servers) {
            try {
                if (server.awaitTermination(millis, TimeUnit.MILLISECONDS)) continue;
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            server.shutdownNow();
            // The grace period has already elapsed, so do not wait again for the remaining listeners.
            millis = 0;
        }
    }

    private static Server build(
            RpcRuntime runtime,
            RpcServerOptions options,
            ConnectionLimit connections,
            List<? extends BindableService> services,
            Supplier<String> requestIds,
            InetSocketAddress address) {
        NettyServerBuilder builder = NettyServerBuilder.forAddress(address)
                .bossEventLoopGroup(runtime.loops())
                .workerEventLoopGroup(runtime.loops())
                .channelFactory(connections.counting(runtime::newServerChannel))
                // Method lookup is cheap and runs on the event loop; the supplier below then picks the call's executor.
                .directExecutor()
                .callExecutor(new ByMethod(options, runtime))
                .maxInboundMessageSize(RpcLimits.MAX_MESSAGE_BYTES)
                .maxInboundMetadataSize(RpcLimits.MAX_CLIENT_HEADER_BYTES)
                .maxConcurrentCallsPerConnection(RpcLimits.MAX_STREAMS_PER_CONNECTION)
                .maxRstFramesPerWindow(RpcLimits.MAX_CANCELLED_CALLS, RpcLimits.CANCELLED_CALLS_SECONDS)
                .flowControlWindow(RpcLimits.FLOW_CONTROL_WINDOW_BYTES)
                .maxConnectionIdle(RpcLimits.IDLE_CONNECTION_MINUTES, TimeUnit.MINUTES)
                .keepAliveTime(RpcLimits.KEEP_ALIVE_AFTER_IDLE_SECONDS, TimeUnit.SECONDS)
                .keepAliveTimeout(RpcLimits.KEEP_ALIVE_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .permitKeepAliveTime(RpcLimits.MIN_CLIENT_PING_INTERVAL_SECONDS, TimeUnit.SECONDS)
                .permitKeepAliveWithoutCalls(true)
                .addStreamTracerFactory(ReceivedMessages.factory(runtime.messages(), options.maxMessageBytes()))
                .intercept(new RequestIdTrailer(requestIds));
        // Interceptors run in reverse order of registration.
        options.interceptor().ifPresent(builder::intercept);
        builder.intercept(new MessageRejections());
        builder.intercept(connections);
        builder.intercept(new ErrorCodeTrailer());
        options.tls().map(GrpcCredentials::ofServer).ifPresent(builder::sslContext);
        services.forEach(service -> builder.addService(MeteredMessages.of(service.bindService())));
        builder.addService(ProtoReflectionServiceV1.newInstance());
        return builder.build();
    }

    private static void start(Server server, InetSocketAddress address) throws IOException {
        try {
            server.start();
        } catch (IOException e) {
            throw withAddress(e, address);
        }
    }

    private static IOException withAddress(IOException failed, InetSocketAddress address) {
        String where = address.getAddress().getHostAddress() + ":" + address.getPort();
        BindException named = new BindException("cannot listen for gRPC on " + where
                + ": another server may be using the port; stop it or choose a different -port.grpc");
        named.initCause(failed);
        return named;
    }

    /**
     * Runs non-blocking methods on the event loop, heavy methods on their dedicated pool, and all others on the handler
     * executor.
     */
    private record ByMethod(RpcServerOptions options, RpcRuntime runtime) implements ServerCallExecutorSupplier {
        @Override
        public <Q, A> Executor getExecutor(ServerCall<Q, A> call, Metadata metadata) {
            String method = call.getMethodDescriptor().getFullMethodName();
            if (options.nonBlockingMethods().contains(method)) return Runnable::run;
            return options.heavyMethods().contains(method) ? runtime.heavyHandlers() : runtime.handlers();
        }
    }
}
