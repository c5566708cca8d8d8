package dev.kelpfs.rpc;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.tls.ClientTls;
import dev.kelpfs.core.tls.Tls;
import dev.kelpfs.core.token.ClusterKey;
import io.grpc.ClientInterceptor;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.channel.ChannelOption;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Channels to other servers, one per gRPC address, created on first use and shared by all callers. A channel that is
 * idle for 30 minutes closes its connection and reconnects on demand. Thread-safe.
 */
public final class RpcChannels implements AutoCloseable {
    private static final int IDLE_MINUTES = 30;
    /** Short, because a host name is looked up again only after an attempt to reach its old address has failed. */
    private static final int CONNECT_TIMEOUT_MILLIS = 4000;

    private final Function<ServerAddress, ManagedChannel> opener;
    private final Runnable onClose;
    private final Map<String, ManagedChannel> byAddress = new ConcurrentHashMap<>();

    /**
     * Creates plaintext network channels.
     *
     * @param runtime the runtime, owned by the caller
     */
    public RpcChannels(RpcRuntime runtime) {
        this(runtime, Optional.empty());
    }

    /** Creates channels that use TLS, or plaintext if {@code tls} is empty. */
    public RpcChannels(RpcRuntime runtime, Optional<Tls> tls) {
        this(runtime, tls, new ClusterKey(""));
    }

    /** Creates channels for a secured cluster. */
    public RpcChannels(RpcRuntime runtime, ClientTls access) {
        this(runtime, access.grpc(), access.key());
    }

    private RpcChannels(RpcRuntime runtime, Optional<Tls> tls, ClusterKey key) {
        this(opener(runtime, tls.map(GrpcCredentials::ofClient), CallToken.signedBy(key)));
    }

    /**
     * Creates channels with a custom opener.
     *
     * @param opener creates a channel to a server's gRPC port; must not connect yet
     */
    public RpcChannels(Function<ServerAddress, ManagedChannel> opener) {
        this(opener, () -> {});
    }

    private RpcChannels(Function<ServerAddress, ManagedChannel> opener, Runnable onClose) {
        this.opener = opener;
        this.onClose = onClose;
    }

    /** Creates channels with their own event loop, for a process that runs no server. Closing them shuts down the loop and the executor. */
    public static RpcChannels standalone(ClientTls access, ExecutorService threads) {
        RpcRuntime runtime = RpcRuntime.start(1, threads);
        return new RpcChannels(new RpcChannels(runtime, access).opener, () -> {
            runtime.close();
            threads.shutdown();
        });
    }

    /**
     * Returns a channel to a server's gRPC port, for immediate use. If the last connection attempt failed, the channel
     * is replaced, so that the call reconnects right away and waits for the outcome instead of failing during the
     * reconnect backoff. (Resetting the backoff is not enough: calls would still fail until the connection is up.)
     * Replaced channels are shut down, so callers must not cache or close the returned channel.
     */
    public ManagedChannel to(ServerAddress server) {
        ManagedChannel channel = current(server);
        if (channel.getState(false) != ConnectivityState.TRANSIENT_FAILURE) return channel;
        if (byAddress.remove(server.grpc(), channel)) channel.shutdown();
        return current(server);
    }

    /**
     * Returns the current channel to a server regardless of its state, for monitoring the connection. The caller must
     * not close it.
     */
    public ManagedChannel current(ServerAddress server) {
        return byAddress.computeIfAbsent(server.grpc(), address -> opener.apply(server));
    }

    /**
     * Evicts a server's channel, so that the next call opens a new one instead of waiting out the reconnect backoff.
     * In-flight calls on the old channel continue.
     */
    public void evict(ServerAddress server) {
        ManagedChannel old = byAddress.remove(server.grpc());
        if (old != null) old.shutdown();
    }

    /** Like {@link #evict}, but the calls in flight fail with UNAVAILABLE. */
    public void abort(ServerAddress server) {
        ManagedChannel old = byAddress.remove(server.grpc());
        if (old != null) old.shutdownNow();
    }

    /** Closes all channels and cancels their calls. */
    @Override
    public void close() {
        byAddress.values().forEach(ManagedChannel::shutdownNow);
        byAddress.clear();
        onClose.run();
    }

    private static Function<ServerAddress, ManagedChannel> opener(
            RpcRuntime runtime, Optional<SslContext> tls, ClientInterceptor signer) {
        return server -> {
            CompletableFuture<ManagedChannel> channel = new CompletableFuture<>();
            NettyChannelBuilder builder = builder(runtime, server)
                    .channelFactory(() -> runtime.newChannel(channel::join), InetSocketAddress.class)
                    .intercept(signer, new ClosedConnections());
            tls.ifPresentOrElse(builder::sslContext, builder::usePlaintext);
            channel.complete(builder.build());
            return channel.join();
        };
    }

    /** Returns the channel target for a {@code host:port} address. IPv6 brackets must be escaped in a URI path. */
    private static String target(String address) {
        return "dns:///" + address.replace("[", "%5B").replace("]", "%5D");
    }

    private static NettyChannelBuilder builder(RpcRuntime runtime, ServerAddress server) {
        return NettyChannelBuilder.forTarget(target(server.grpc()))
                .eventLoopGroup(runtime.loops())
                .withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_TIMEOUT_MILLIS)
                .executor(runtime.handlers())
                .offloadExecutor(runtime.handlers())
                .maxInboundMessageSize(RpcLimits.MAX_MESSAGE_BYTES)
                .maxInboundMetadataSize(RpcLimits.MAX_HEADER_BYTES)
                .flowControlWindow(RpcLimits.FLOW_CONTROL_WINDOW_BYTES)
                .keepAliveTime(RpcLimits.CLIENT_KEEP_ALIVE_AFTER_IDLE_SECONDS, TimeUnit.SECONDS)
                .keepAliveTimeout(RpcLimits.KEEP_ALIVE_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .idleTimeout(IDLE_MINUTES, TimeUnit.MINUTES);
    }
}
