package dev.kelpfs.rpc;

import dev.kelpfs.core.ConnectionSlots;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelFactory;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandler.Sharable;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.channel.ServerChannel;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits the number of connections to a server. Calls on excess connections fail with {@code UNAVAILABLE} and a reason,
 * and the connection is closed a few seconds later, or immediately if there are too many excess connections.
 * Thread-safe.
 */
@Sharable
final class ConnectionLimit extends ChannelInboundHandlerAdapter implements ServerInterceptor {
    private static final Logger LOG = LoggerFactory.getLogger(ConnectionLimit.class);
    /**
     * Maximum number of over-limit connections that are kept open temporarily so that their clients receive an error
     * message.
     */
    private static final int MAX_EXCESS_CONNECTIONS = 100;

    private static final int CLOSE_DELAY_SECONDS = 5;
    private static final String REASON = "this server has reached its per-address or total connection limit;"
            + " close some connections or try again later";

    private final ConnectionSlots slots;
    private final Set<SocketAddress> aboveLimit = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean isReported = new AtomicBoolean();

    ConnectionLimit(ConnectionSlots slots) {
        this.slots = slots;
    }

    /** Returns a factory for listening channels whose connections count against the limit. */
    ChannelFactory<ServerChannel> counting(Supplier<ServerChannel> channels) {
        return () -> {
            ServerChannel channel = channels.get();
            channel.pipeline().addFirst(this);
            return channel;
        };
    }

    /**
     * Admits or rejects a connection.
     *
     * @param accepted the new connection, which the next handler registers
     */
    @Override
    public void channelRead(ChannelHandlerContext context, Object accepted) {
        Channel connection = (Channel) accepted;
        if (!(connection.remoteAddress() instanceof InetSocketAddress peer)) {
            // No remote address: the connection is already closed.
            connection.unsafe().closeForcibly();
        } else if (slots.tryAcquire(peer.getAddress())) {
            connection.closeFuture().addListener(closed -> slots.release(peer.getAddress()));
            context.fireChannelRead(accepted);
        } else {
            report(context, peer);
            reject(context, connection, peer);
        }
    }

    private void reject(ChannelHandlerContext context, Channel connection, InetSocketAddress peer) {
        if (aboveLimit.size() >= MAX_EXCESS_CONNECTIONS) {
            connection.unsafe().closeForcibly();
            return;
        }
        aboveLimit.add(peer);
        connection.closeFuture().addListener(closed -> aboveLimit.remove(peer));
        context.executor().schedule(() -> connection.close(), CLOSE_DELAY_SECONDS, TimeUnit.SECONDS);
        context.fireChannelRead(connection);
    }

    /** Logs a rejected connection, at most once a minute because clients keep retrying. */
    private void report(ChannelHandlerContext context, InetSocketAddress peer) {
        if (!isReported.compareAndSet(false, true)) return;
        LOG.warn(
                "rejecting gRPC connections, including one from {}: {}",
                peer.getAddress().getHostAddress(),
                REASON);
        context.executor().schedule(() -> isReported.set(false), 1, TimeUnit.MINUTES);
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        if (aboveLimit.isEmpty() || !isAboveLimit(call)) return next.startCall(call, headers);
        call.close(Status.UNAVAILABLE.withDescription(REASON), new Metadata());
        return new ServerCall.Listener<>() {};
    }

    private boolean isAboveLimit(ServerCall<?, ?> call) {
        SocketAddress peer = call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR);
        return peer != null && aboveLimit.contains(peer);
    }
}
