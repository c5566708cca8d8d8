package dev.kelpfs.http;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.ssl.SslCloseCompletionEvent;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One end of a connection that has been upgraded from HTTP to short, multiplexed messages. Messages sent in the same
 * event loop iteration are batched into one system call. Confined to its event loop.
 *
 * <p>Message layout: length of the remainder in bytes (4 bytes, big-endian), correlation id (4 bytes), content.
 */
public abstract class MessageChannel extends ByteToMessageDecoder {
    /** Maximum size of a message's content. */
    public static final int MAX_BYTES = 512 << 10;

    private static final Logger LOG = LoggerFactory.getLogger(MessageChannel.class);
    private static final int LENGTH_BYTES = Integer.BYTES;
    private static final int ID_BYTES = Integer.BYTES;
    private static final int INITIAL_BUFFER_BYTES = 16 << 10;
    /**
     * Batch size in bytes that triggers an immediate write. Larger batches would not further amortize the system call
     * cost.
     */
    private static final int BATCH_BYTES = 64 << 10;

    @SuppressWarnings("NullAway.Init") // set when the handler is added to the pipeline
    private ChannelHandlerContext context;

    private @Nullable ByteBuf batch;
    private boolean flushing;

    /** Called for each message. The content is only valid until this method returns. */
    protected abstract void received(int id, ByteBuf content);

    /** Called once, when the connection is closed. */
    protected abstract void closed();

    /** Returns the underlying channel. */
    protected final Channel channel() {
        return context.channel();
    }

    /**
     * Sends a message, preserving order.
     *
     * @param content appends the content to the buffer
     */
    protected final void send(int id, Consumer<ByteBuf> content) {
        ByteBuf out = batch == null ? context.alloc().directBuffer(INITIAL_BUFFER_BYTES) : batch;
        batch = out;
        int start = out.writerIndex();
        boolean written = false;
        try {
            out.writeInt(0).writeInt(id);
            content.accept(out);
            int bytes = out.writerIndex() - start - LENGTH_BYTES;
            if (bytes - ID_BYTES > MAX_BYTES)
                throw new IllegalArgumentException("message too long: " + bytes + " bytes");
            out.setInt(start, bytes);
            written = true;
        } finally {
            if (!written) out.writerIndex(start);
        }
        if (out.readableBytes() >= BATCH_BYTES) writeBatch();
        if (flushing) return;
        flushing = true;
        context.executor().execute(this::flush);
    }

    private void flush() {
        flushing = false;
        writeBatch();
        context.flush();
    }

    private void writeBatch() {
        ByteBuf out = batch;
        batch = null;
        if (out == null) return;
        if (out.isReadable()) context.write(out, context.voidPromise());
        else out.release();
    }

    @Override
    public final void handlerAdded(ChannelHandlerContext added) {
        context = added;
    }

    @Override
    protected final void decode(ChannelHandlerContext ctx, ByteBuf in, List<Object> out) {
        while (in.readableBytes() >= LENGTH_BYTES + ID_BYTES && ctx.channel().isActive()) {
            int bytes = in.getInt(in.readerIndex());
            if (bytes < ID_BYTES || bytes - ID_BYTES > MAX_BYTES) {
                LOG.warn(
                        "{} sent a message of {} bytes, expected {} to {}; closing the connection",
                        ctx.channel().remoteAddress(),
                        bytes,
                        ID_BYTES,
                        ID_BYTES + MAX_BYTES);
                in.skipBytes(in.readableBytes());
                ctx.close();
                return;
            }
            if (in.readableBytes() - LENGTH_BYTES < bytes) return;
            int id = in.skipBytes(LENGTH_BYTES).readInt();
            received(id, in.readSlice(bytes - ID_BYTES));
        }
    }

    @Override
    protected final void decodeLast(ChannelHandlerContext ctx, ByteBuf in, List<Object> out) {
        // The connection is closed, so there is no way to respond to the remaining messages.
        in.skipBytes(in.readableBytes());
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) {
        // Do not call the superclass, which keeps reading even when auto-read is off.
        discardSomeReadBytes();
        ctx.fireChannelReadComplete();
    }

    @Override
    public final void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        // The peer has closed its side, so it expects no more responses.
        if (event instanceof ChannelInputShutdownEvent || event instanceof SslCloseCompletionEvent) ctx.close();
    }

    @Override
    public final void channelInactive(ChannelHandlerContext ctx) throws Exception {
        ByteBuf unsent = batch;
        batch = null;
        if (unsent != null) unsent.release();
        super.channelInactive(ctx);
        closed();
    }

    @Override
    public final void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        if (!(cause instanceof IOException)) LOG.warn("closing {} after an unexpected failure", ctx.channel(), cause);
        ctx.close();
    }
}
