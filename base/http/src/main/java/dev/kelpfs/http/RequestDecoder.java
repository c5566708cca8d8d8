package dev.kelpfs.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.codec.http.HttpRequestDecoder;
import io.netty.util.ReferenceCountUtil;
import java.util.List;

/**
 * Decodes requests and body fragments, but only while the connection is ready for more. Data that arrives early
 * (pipelined requests, or a body whose window is full) stays undecoded and pauses socket reads, so a connection never
 * holds more than one decoded request and one receive buffer of undecoded bytes.
 *
 * <p>Confined to the channel's event loop.
 */
final class RequestDecoder extends HttpRequestDecoder {
    /** Maximum size of a body fragment. Fragments are slices of the receive buffer. */
    private static final int MAX_PIECE_BYTES = 64 << 10;

    private final Connection connection;

    @SuppressWarnings("NullAway.Init") // set when the handler is added to the pipeline
    private ChannelHandlerContext context;

    private boolean decoding;
    private boolean headStarted;
    private long bytesIn;

    /** The size of the buffer that holds undecoded bytes during a pause, as charged to the budget of request bodies. */
    private int chargedBytes;

    RequestDecoder(HttpLimits limits, Connection connection) {
        super(new HttpDecoderConfig()
                .setMaxInitialLineLength(limits.maxUriBytes())
                .setMaxHeaderSize(limits.maxHeaderBytes())
                .setMaxChunkSize(MAX_PIECE_BYTES));
        this.connection = connection;
    }

    @Override
    protected void handlerRemoved0(ChannelHandlerContext ctx) throws Exception {
        headStarted = false;
        charge(0);
        super.handlerRemoved0(ctx);
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        context = ctx;
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) throws Exception {
        if (message instanceof ByteBuf bytes) bytesIn += bytes.readableBytes();
        if (connection.isLingering()) {
            ReferenceCountUtil.release(message);
            return;
        }
        decode(message);
        if (holdsBytes() && connection.isDecodingPaused())
            ctx.channel().config().setAutoRead(false);
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) {
        // Do not call the superclass, which triggers another read whenever nothing was decoded, even if decoding is
        // paused.
        discardSomeReadBytes();
        ctx.fireChannelReadComplete();
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        // Do not call the superclass, which would ignore the pause and decode all buffered bytes when the client
        // half-closes.
        ctx.fireUserEventTriggered(event);
    }

    /** Resumes after a pause: decodes the buffered bytes, then reads from the socket again. */
    void resume() throws Exception {
        if (decoding || context.isRemoved()) return;
        if (holdsBytes()) decode(Unpooled.EMPTY_BUFFER);
        if (!(holdsBytes() && connection.isDecodingPaused()))
            context.channel().config().setAutoRead(true);
    }

    /** Returns whether any undecoded bytes are buffered. */
    boolean holdsBytes() {
        return actualReadableBytes() > 0;
    }

    /** Returns whether the decoder is on the call stack, in which case {@link #resume} would be reentrant. */
    boolean isDecoding() {
        return decoding;
    }

    /** Returns whether a request head has been partially received. */
    boolean isHeadStarted() {
        return headStarted;
    }

    /** Returns the total number of bytes received. */
    long bytesIn() {
        return bytesIn;
    }

    @Override
    protected void decode(ChannelHandlerContext ctx, ByteBuf in, List<Object> out) throws Exception {
        if (connection.isDecodingPaused()) return;
        boolean awaitsHead = connection.isIdle();
        // Blank lines between requests are allowed and do not start a request.
        if (awaitsHead && !headStarted) headStarted = in.getByte(in.readerIndex()) > ' ';
        super.decode(ctx, in, out);
        if (awaitsHead && !out.isEmpty()) headStarted = false;
    }

    @Override
    protected void decodeLast(ChannelHandlerContext ctx, ByteBuf in, List<Object> out) {
        // The client has disconnected, so drop the remaining requests.
        in.skipBytes(in.readableBytes());
    }

    @Override
    protected void handleTransferEncodingChunkedWithContentLength(HttpMessage message) {
        throw new IllegalArgumentException("both Content-Length and Transfer-Encoding");
    }

    private void decode(Object message) throws Exception {
        decoding = true;
        try {
            super.channelRead(context, message);
        } finally {
            decoding = false;
            charge(
                    holdsBytes() && connection.isDecodingPaused()
                            ? internalBuffer().capacity()
                            : 0);
        }
    }

    private void charge(int bytes) {
        if (bytes == chargedBytes) return;
        BufferBudget budget = connection.serverContext().runtime().requestWindows();
        budget.acquired(bytes);
        budget.released(chargedBytes);
        chargedBytes = bytes;
    }
}
