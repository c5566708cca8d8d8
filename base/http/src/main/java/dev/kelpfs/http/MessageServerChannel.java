package dev.kelpfs.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.socket.DuplexChannel;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The server side of a message connection. Applies backpressure by pausing reads while the pending requests reach
 * {@link #MAX_PENDING} or {@link #MAX_PENDING_BYTES}, or while the client is not consuming its responses. Confined to
 * its event loop; only the {@code Sender} objects may be used from other threads.
 */
final class MessageServerChannel extends MessageChannel {
    private static final Logger LOG = LoggerFactory.getLogger(MessageServerChannel.class);
    private static final int MAX_PENDING = 1024;
    /** Bounds the memory used by blocked handlers, each of which holds a copy of its message. */
    private static final int MAX_PENDING_BYTES = 4 << 20;

    private final MessageHandler handler;
    private final Executor handlers;
    private long messages;
    private int pending;
    private long pendingBytes;
    private boolean draining;
    private boolean ended;

    /**
     * Creates the channel.
     *
     * @param handlers runs blocking work
     */
    MessageServerChannel(MessageHandler handler, Executor handlers) {
        this.handler = handler;
        this.handlers = handlers;
    }

    /** Returns the number of messages received so far. */
    long messages() {
        return messages;
    }

    boolean isBusy() {
        return pending > 0;
    }

    /** Starts reading, once this handler has exclusive use of the connection. */
    void start() {
        readIfPossible();
    }

    /** Closes the connection once all received messages have been responded to. */
    void drain() {
        draining = true;
        endIfDrained();
    }

    private void endIfDrained() {
        if (!draining || pending > 0 || ended || !(channel() instanceof DuplexChannel channel)) return;
        ended = true;
        // Queue the half-close behind the pending flush task, so that the client receives all responses before EOF.
        channel.eventLoop()
                .execute(() -> channel.writeAndFlush(Unpooled.EMPTY_BUFFER)
                        .addListener(written -> TlsLayer.endOutput(channel)));
    }

    @Override
    protected void received(int id, ByteBuf content) {
        // Do not start work whose response would be discarded.
        if (ended) return;
        messages++;
        pending++;
        int bytes = content.readableBytes();
        pendingBytes += bytes;
        handler.handle(content, new PendingMessage(id, bytes));
    }

    @Override
    protected void closed() {
        // Nothing to do: running handlers notice the closed connection when they respond.
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        super.channelReadComplete(context);
        readIfPossible();
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        readIfPossible();
    }

    private void readIfPossible() {
        boolean hasCapacity = pending < MAX_PENDING
                && pendingBytes < MAX_PENDING_BYTES
                && channel().isWritable();
        if (channel().config().isAutoRead() != hasCapacity) channel().config().setAutoRead(hasCapacity);
    }

    private void respond(int id, int bytes, Consumer<ByteBuf> content) {
        pending--;
        pendingBytes -= bytes;
        if (!channel().isActive()) return;
        send(id, content);
        if (!channel().config().isAutoRead()) readIfPossible();
        endIfDrained();
    }

    /** A message awaiting its response. */
    private final class PendingMessage implements MessageHandler.Sender {
        private final int id;
        private final int bytes;

        PendingMessage(int id, int bytes) {
            this.id = id;
            this.bytes = bytes;
        }

        @Override
        public void respond(Consumer<ByteBuf> content) {
            if (channel().eventLoop().inEventLoop()) MessageServerChannel.this.respond(id, bytes, content);
            else later(() -> MessageServerChannel.this.respond(id, bytes, content));
        }

        @Override
        public boolean isClosed() {
            return !channel().isActive();
        }

        @Override
        public void later(Runnable work) {
            try {
                channel().eventLoop().execute(work);
            } catch (RejectedExecutionException e) {
                LOG.debug("the event loop has already stopped", e);
            }
        }

        @Override
        public void offload(Runnable work) {
            handlers.execute(work);
        }
    }
}
