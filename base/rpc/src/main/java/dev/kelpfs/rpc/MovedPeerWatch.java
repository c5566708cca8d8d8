package dev.kelpfs.rpc;

import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.netty.shaded.io.netty.channel.ChannelDuplexHandler;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelPromise;
import io.grpc.stub.ClientCalls;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Closes a connection to an IP address that its server has left. When a server restarts with a new address under its
 * old name, the old address usually goes silent instead of resetting connections, and keep-alive takes most of a minute
 * to notice. Closing the connection fails its calls, and gRPC looks the name up again.
 *
 * <p>The name of a quiet connection is looked up periodically. Some names resolve to a changing subset of their
 * addresses, so the connection is closed only if it then also leaves a request unanswered.
 *
 * <p>One instance handles one connection. Source: docs/recovery.md, A server has a new IP address under its old name.
 */
final class MovedPeerWatch extends ChannelDuplexHandler {
    private static final Logger LOG = LoggerFactory.getLogger(MovedPeerWatch.class);
    private static final long MIN_INTERVAL_MILLIS = 1000;
    private static final long RESPONSE_TIMEOUT_MILLIS = 1500;
    /** Limits a master with thousands of connections to 20 lookups per second. */
    private static final long MILLIS_PER_CONNECTION = 50;

    private final Supplier<ManagedChannel> channel;
    private final Executor lookups;
    private final AtomicInteger watched;

    /** Whether anything has arrived since the last check. Confined to the event loop. */
    private boolean hasRead;

    /**
     * Creates the handler.
     *
     * @param channel the gRPC channel that owns the connection
     * @param lookups runs the lookups, which block
     * @param watched counts the connections that share the limit on lookups
     */
    MovedPeerWatch(Supplier<ManagedChannel> channel, Executor lookups, AtomicInteger watched) {
        this.channel = channel;
        this.lookups = lookups;
        this.watched = watched;
    }

    @Override
    public void connect(
            ChannelHandlerContext context, SocketAddress remote, SocketAddress local, ChannelPromise promise) {
        if (remote instanceof InetSocketAddress peer && isNamed(peer)) {
            watched.incrementAndGet();
            context.channel().closeFuture().addListener(closed -> watched.decrementAndGet());
            scheduleCheck(context, peer);
        } else {
            context.pipeline().remove(this);
        }
        context.connect(remote, local, promise);
    }

    private static boolean isNamed(InetSocketAddress peer) {
        String host = peer.getHostString();
        return !peer.isUnresolved() && !host.equals(peer.getAddress().getHostAddress()) && !host.equals("localhost");
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        hasRead = true;
        context.fireChannelRead(message);
    }

    private void scheduleCheck(ChannelHandlerContext context, InetSocketAddress peer) {
        long delay = Math.max(MIN_INTERVAL_MILLIS, watched.get() * MILLIS_PER_CONNECTION);
        unlessAnswered(context, peer, delay, () -> lookups.execute(() -> lookUp(context, peer)));
    }

    /** Runs an action on the event loop if nothing arrives for a while, and otherwise schedules the next check. */
    private void unlessAnswered(ChannelHandlerContext context, InetSocketAddress peer, long millis, Runnable action) {
        hasRead = false;
        Runnable check = () -> {
            if (!context.channel().isOpen()) return;
            if (hasRead) scheduleCheck(context, peer);
            else action.run();
        };
        context.executor().schedule(check, millis, TimeUnit.MILLISECONDS);
    }

    private void lookUp(ChannelHandlerContext context, InetSocketAddress peer) {
        boolean hasMoved = hasMoved(peer);
        if (context.executor().isShuttingDown()) return;
        context.executor().execute(() -> {
            if (hasMoved) probe(context, peer);
            else scheduleCheck(context, peer);
        });
    }

    private static boolean hasMoved(InetSocketAddress peer) {
        try {
            return !List.of(InetAddress.getAllByName(peer.getHostString())).contains(peer.getAddress());
        } catch (UnknownHostException e) {
            return false;
        }
    }

    private void probe(ChannelHandlerContext context, InetSocketAddress peer) {
        unlessAnswered(context, peer, RESPONSE_TIMEOUT_MILLIS, () -> {
            LOG.info(
                    "{} has a new IP address, and {} is silent; reconnecting",
                    peer.getHostString(),
                    peer.getAddress().getHostAddress());
            // Bypass the HTTP/2 handler, which would wait for the open calls to finish.
            context.close();
        });
        // Any response will do, including an error.
        CallOptions options = CallOptions.DEFAULT.withDeadlineAfter(RESPONSE_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
        ClientCalls.futureUnaryCall(
                channel.get().newCall(HealthGrpc.getCheckMethod(), options), HealthCheckRequest.getDefaultInstance());
    }
}
