package dev.kelpfs.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;

/**
 * Uses the first byte to detect clients that send plaintext to a TLS port, and responds with a plaintext error.
 * Confined to its event loop.
 */
final class PlainTextDetector extends ChannelInboundHandlerAdapter {
    private static final int HANDSHAKE = 22;
    private static final String REASON = "this port only accepts HTTPS\n";

    private boolean rejected;

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        if (!rejected && (!bytes.isReadable() || bytes.getByte(bytes.readerIndex()) == HANDSHAKE)) {
            if (bytes.isReadable()) context.pipeline().remove(this);
            context.fireChannelRead(bytes);
            return;
        }
        bytes.release();
        if (rejected) return;
        rejected = true;
        context.writeAndFlush(ByteBufUtil.writeAscii(
                        context.alloc(),
                        "HTTP/1.1 400 Bad Request\r\nContent-Type: text/plain\r\n" + "Content-Length: "
                                + REASON.length() + "\r\nConnection: close\r\n\r\n" + REASON))
                .addListener(sent -> context.close());
    }
}
