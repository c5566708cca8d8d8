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
 * The server side of a connection that carries messages. It stops reading while {@link #MAX_UNANSWERED} messages or
 * {@link #MAX_UNANSWERED_BYTES} wait for their answers, or while the client does not take its answers. Confined to its
 * event loop, except for the senders.
 */
final class MessageServerChannel extends MessageChannel {
    private static final Logger LOG = LoggerFactory.getLogger(MessageServerChannel.class);
    private static final int MAX_UNANSWERED = 1024;
    /** Bounds the memory of handlers that wait, each of which keeps a copy of its message. */
    private static final int MAX_UNANSWERED_BYTES = 4 << 20;

    private final MessageHandler handler;
    private final Executor handlers;
    private long messages;
    private int unanswered;
    private long unansweredBytes;
    private boolean draining;
    private boolean ended;

    /** @param handlers runs the work that may wait */
    MessageServerChannel(MessageHandler handler, Executor handlers) {
        this.handler = handler;
        this.handlers = handlers;
    }

    /** Number of messages received so far. */
    long messages() {
        return messages;
    }

    boolean isBusy() {
        return unanswered > 0;
    }

    /** Starts to read, when the connection belongs to this handler alone. */
    void start() {
        readIfPossible();
    }

    /** Closes the connection as soon as all received messages are answered. */
    void drain() {
        draining = true;
        endIfDrained();
    }

    private void endIfDrained() {
        if (!draining || unanswered > 0 || ended || !(channel() instanceof DuplexChannel channel)) return;
        ended = true;
        // The client gets all answers, then the end, and closes. The task that writes the answers was queued before
        // this one.
        channel.eventLoop().execute(() ->
                channel.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(written -> TlsLayer.endOutput(channel)));
    }

    @Override
    protected void received(int id, ByteBuf content) {
        // Does not start work whose answer would be discarded.
        if (ended) return;
        messages++;
        unanswered++;
        int bytes = content.readableBytes();
        unansweredBytes += bytes;
        handler.handle(content, new Waiting(id, bytes));
    }

    @Override
    protected void closed() {
        // Handlers that still work notice the end when they answer.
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
        boolean room = unanswered < MAX_UNANSWERED && unansweredBytes < MAX_UNANSWERED_BYTES && channel().isWritable();
        if (channel().config().isAutoRead() != room) channel().config().setAutoRead(room);
    }

    private void respond(int id, int bytes, Consumer<ByteBuf> content) {
        unanswered--;
        unansweredBytes -= bytes;
        if (!channel().isActive()) return;
        send(id, content);
        if (!channel().config().isAutoRead()) readIfPossible();
        endIfDrained();
    }

    /** One message that waits for its answer. */
    private final class Waiting implements MessageHandler.Sender {
        private final int id;
        private final int bytes;

        Waiting(int id, int bytes) {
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
            } catch (RejectedExecutionException stopped) {
                LOG.debug("the event loop has already stopped", stopped);
            }
        }

        @Override
        public void offload(Runnable work) {
            handlers.execute(work);
        }
    }
}
