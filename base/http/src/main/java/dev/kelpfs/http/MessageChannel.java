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
 * One end of a connection that has switched from HTTP to short messages, many of which can be under way at once.
 * Messages sent in the same turn of the event loop go out with one system call. Confined to its event loop.
 *
 * <p>Layout of a message: length of the rest in bytes (4 bytes, big-endian), id by which an answer finds its request (4
 * bytes), content.
 */
public abstract class MessageChannel extends ByteToMessageDecoder {
    /** Longest content of a message. */
    public static final int MAX_BYTES = 512 << 10;

    private static final Logger LOG = LoggerFactory.getLogger(MessageChannel.class);
    private static final int LENGTH_BYTES = Integer.BYTES;
    private static final int ID_BYTES = Integer.BYTES;
    private static final int LIKELY_BYTES = 16 << 10;
    /** Messages are sent at once when this many bytes are gathered; more would not make the system call cheaper for each. */
    private static final int GATHERED_BYTES = 64 << 10;

    @SuppressWarnings("NullAway.Init") // set when the handler is added to the pipeline
    private ChannelHandlerContext context;
    private @Nullable ByteBuf gathered;
    private boolean flushing;

    /** Called for each message; the content is valid until this returns. */
    protected abstract void received(int id, ByteBuf content);

    /** The connection is closed; called once. */
    protected abstract void closed();

    /** The connection. */
    protected final Channel channel() {
        return context.channel();
    }

    /**
     * Sends a message, after all that were sent before.
     *
     * @param content appends the content to the buffer
     */
    protected final void send(int id, Consumer<ByteBuf> content) {
        ByteBuf out = gathered == null ? context.alloc().directBuffer(LIKELY_BYTES) : gathered;
        gathered = out;
        int start = out.writerIndex();
        boolean written = false;
        try {
            out.writeInt(0).writeInt(id);
            content.accept(out);
            int bytes = out.writerIndex() - start - LENGTH_BYTES;
            if (bytes - ID_BYTES > MAX_BYTES) throw new IllegalArgumentException("message too long: " + bytes + " bytes");
            out.setInt(start, bytes);
            written = true;
        } finally {
            if (!written) out.writerIndex(start);
        }
        if (out.readableBytes() >= GATHERED_BYTES) writeGathered();
        if (flushing) return;
        flushing = true;
        context.executor().execute(this::flush);
    }

    private void flush() {
        flushing = false;
        writeGathered();
        context.flush();
    }

    private void writeGathered() {
        ByteBuf out = gathered;
        gathered = null;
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
                LOG.warn("{} sent a message of {} bytes, expected {} to {}; closing the connection",
                        ctx.channel().remoteAddress(), bytes, ID_BYTES, ID_BYTES + MAX_BYTES);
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
        // The connection is closed, so the remaining messages cannot be answered.
        in.skipBytes(in.readableBytes());
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) {
        // Replaces the inherited method, which reads on even if reading is switched off.
        discardSomeReadBytes();
        ctx.fireChannelReadComplete();
    }

    @Override
    public final void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        // The other end has closed its side, so it waits for no answers.
        if (event instanceof ChannelInputShutdownEvent || event instanceof SslCloseCompletionEvent) ctx.close();
    }

    @Override
    public final void channelInactive(ChannelHandlerContext ctx) throws Exception {
        ByteBuf unsent = gathered;
        gathered = null;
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
