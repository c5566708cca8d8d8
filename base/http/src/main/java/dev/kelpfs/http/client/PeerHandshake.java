package dev.kelpfs.http.client;

import dev.kelpfs.http.TlsLayer;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslHandler;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Handles the TLS handshake of a new connection. No other handler is installed during the handshake, so this handler
 * swallows errors that Netty would otherwise log as unhandled. Confined to one event loop.
 */
final class PeerHandshake extends ChannelInboundHandlerAdapter {
    private static final int TIMEOUT_MILLIS = 5_000;

    private PeerHandshake() {}

    /**
     * Adds TLS to a channel that is not connected yet.
     *
     * @param peer {@code host:port}
     */
    static void begin(Channel channel, TlsLayer tls, String peer) {
        int colon = peer.lastIndexOf(':');
        String host = peer.substring(0, colon);
        boolean bracketed = host.startsWith("[") && host.endsWith("]");
        int port = Integer.parseInt(peer.substring(colon + 1));
        tls.connect(channel, bracketed ? host.substring(1, host.length() - 1) : host, port)
                .setHandshakeTimeoutMillis(TIMEOUT_MILLIS);
    }

    /** Invokes one of the two callbacks on the loop when the handshake completes. */
    static void await(
            Channel channel, String peer, Consumer<Channel> onConnected, BiConsumer<PeerFailure, String> onFailure) {
        PeerHandshake errorHandler = new PeerHandshake();
        channel.pipeline().addLast(errorHandler);
        channel.pipeline().get(SslHandler.class).handshakeFuture().addListener(done -> {
            if (done.isSuccess()) {
                channel.pipeline().remove(errorHandler);
                onConnected.accept(channel);
            } else {
                channel.close();
                onFailure.accept(
                        PeerFailure.REFUSED,
                        "TLS handshake with " + peer + " failed: "
                                + done.cause().getMessage());
            }
        });
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        // No need to log: the handshake future reports the same error.
        context.close();
    }
}
