package dev.kelpfs.http.client;

import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseDecoder;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.ReferenceCountUtil;

/**
 * Negotiates the message protocol on a new connection, using an {@code OPTIONS} request with an {@code Upgrade} header.
 * A server that does not support the protocol treats it as an ordinary request with no side effects. Confined to its
 * event loop.
 */
final class MessageUpgrade extends ChannelInboundHandlerAdapter {
    private static final int SWITCHING = 101;

    private final String protocol;
    private final PeerMessageChannel messageChannel;
    private final PeerMessages peerMessages;
    private boolean accepted;
    private boolean ended;

    /**
     * Creates the handler.
     *
     * @param messageChannel takes over the connection if the peer accepts the upgrade
     */
    MessageUpgrade(String protocol, PeerMessageChannel messageChannel, PeerMessages peerMessages) {
        this.protocol = protocol;
        this.messageChannel = messageChannel;
        this.peerMessages = peerMessages;
    }

    /** Sends the upgrade request. */
    void begin(Channel channel, String peer) {
        channel.pipeline().addLast(this);
        channel.writeAndFlush(ByteBufUtil.writeAscii(
                channel.alloc(),
                "OPTIONS / HTTP/1.1\r\nHost: " + peer + "\r\nConnection: Upgrade\r\nUpgrade: " + protocol
                        + "\r\n\r\n"));
        // The connection may have been closed before this handler was added.
        if (!channel.isActive()) onClosed();
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (message instanceof HttpResponse head) {
            accepted = head.decoderResult().isSuccess()
                    && head.status().code() == SWITCHING
                    && protocol.equals(head.headers().get(HttpHeaderNames.UPGRADE));
        }
        boolean last = message instanceof LastHttpContent;
        ReferenceCountUtil.release(message);
        // Switch protocols only after the decoder has consumed the entire 101 response.
        if (ended || (accepted && !last)) return;
        ended = true;
        if (accepted) {
            ChannelPipeline pipeline = context.pipeline();
            pipeline.addLast(messageChannel);
            pipeline.remove(this);
            pipeline.remove(HttpResponseDecoder.class);
            peerMessages.opened(messageChannel);
        } else {
            peerMessages.declined();
            context.close();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        onClosed();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        context.close();
    }

    private void onClosed() {
        if (ended) return;
        ended = true;
        peerMessages.unreachable();
    }
}
