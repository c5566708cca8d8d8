package dev.kelpfs.rpc;

import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import java.net.ConnectException;
import java.util.concurrent.TimeUnit;

/**
 * Fails a connection attempt if the server accepts the connection and then sends nothing. gRPC has no timeout for this
 * phase, and makes no other attempt meanwhile. It happens if a proxy accepts on behalf of an unreachable server, or if
 * the network fails during the handshake. One instance handles one connection.
 */
final class HandshakeTimeout extends ChannelInboundHandlerAdapter {
    private static final int TIMEOUT_SECONDS = 10;

    @Override
    public void channelActive(ChannelHandlerContext context) {
        context.executor().schedule(() -> expire(context), TIMEOUT_SECONDS, TimeUnit.SECONDS);
        context.fireChannelActive();
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        context.pipeline().remove(this);
        context.fireChannelRead(message);
    }

    private static void expire(ChannelHandlerContext context) {
        if (context.isRemoved() || !context.channel().isOpen()) return;
        // Calls wait for the server's first frame, so none has been sent.
        context.fireExceptionCaught(new ConnectException("no handshake within " + TIMEOUT_SECONDS + " s"));
        context.close();
    }
}
