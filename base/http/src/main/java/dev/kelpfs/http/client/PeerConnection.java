package dev.kelpfs.http.client;

import dev.kelpfs.core.Ticker;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpStatusClass;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** One connection to one peer, with at most one exchange on it. Confined to its event loop, but for {@link #onLoop}. */
final class PeerConnection extends ChannelInboundHandlerAdapter {
    /** Maximum bytes of a body per write. TLS encrypts them all at once and keeps them in memory until the peer takes them. */
    private static final int WRITTEN_BYTES = 256 << 10;

    private final PeerPool pool;
    private final Channel channel;
    private final Ticker ticker;

    private @Nullable PeerExchange exchange;
    /** Index of the next piece of the request's body to write, and the position in it. */
    private int nextPiece;
    private int nextByte;
    /** Completes when the written part of the request is sent. */
    private @Nullable ChannelFuture sent;
    private boolean answering;
    private boolean skipping;
    private boolean keepAlive;
    private int exchanges;
    private long movedAtNanos;
    private long pendingBytes;

    PeerConnection(PeerPool pool, Channel channel, Ticker ticker) {
        this.pool = pool;
        this.channel = channel;
        this.ticker = ticker;
        this.movedAtNanos = ticker.nanos();
    }

    /** Called when the connection can be used. */
    void ready() {
        if (channel.isActive()) pool.connectionFree(this);
        else pool.connectionClosed(this);
    }

    boolean isOpen() {
        return channel.isActive();
    }

    /** Runs a task on the event loop of this connection; for any thread. */
    void onLoop(Runnable task) {
        if (channel.eventLoop().inEventLoop()) task.run();
        else if (!channel.eventLoop().isShuttingDown()) channel.eventLoop().execute(task);
    }

    void begin(PeerExchange next) {
        exchange = next;
        answering = false;
        exchanges++;
        movedAtNanos = ticker.nanos();
        next.begun(this);
        PeerRequest request = next.request();
        channel.write(RequestHead.of(request, channel.alloc()));
        nextPiece = 0;
        nextByte = 0;
        writeOn(request.body());
    }

    /** Writes as much of the body as the connection accepts now; all of it if it is small. */
    private void writeOn(List<ByteBuf> body) {
        ChannelFuture last = null;
        for (int room = WRITTEN_BYTES; room > 0 && nextPiece < body.size() && channel.isWritable(); ) {
            ByteBuf piece = body.get(nextPiece);
            int bytes = Math.min(room, piece.readableBytes() - nextByte);
            last = channel.write(piece.retainedSlice(piece.readerIndex() + nextByte, bytes));
            room -= bytes;
            nextByte += bytes;
            if (nextByte == piece.readableBytes()) {
                nextPiece++;
                nextByte = 0;
            }
        }
        channel.flush();
        // Data that went into the socket at once needs no future.
        sent = last != null && !last.isDone() ? last : null;
        pendingBytes = pending();
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        // Not at once: this may be called from within a write, and other connections must get their turn.
        if (channel.isWritable() && hasMore()) channel.eventLoop().execute(this::continueWriting);
        context.fireChannelWritabilityChanged();
    }

    private void continueWriting() {
        PeerExchange running = exchange;
        if (running == null || !hasMore() || !channel.isWritable()) return;
        movedAtNanos = ticker.nanos();
        writeOn(running.request().body());
    }

    private boolean hasMore() {
        return exchange != null && nextPiece < exchange.request().body().size();
    }

    void reading(boolean wanted) {
        channel.config().setAutoRead(wanted);
    }

    /** Continues to read, when the reader of this exchange has room again. */
    void readingFor(PeerExchange reader) {
        if (exchange != reader) return;
        movedAtNanos = ticker.nanos();
        reading(true);
    }

    /** Closes the connection if this exchange, whose rest is not needed, is still on it. */
    void abandon(PeerExchange abandoned) {
        if (exchange == abandoned) finish(false);
    }

    /** Checks the timeouts: fails an exchange that has waited too long, closes an idle connection. */
    void checkTimeouts(Duration idleLife) {
        PeerExchange running = exchange;
        if (running == null) {
            if (ticker.since(movedAtNanos).compareTo(idleLife) > 0) channel.close();
            return;
        }
        long pending = pending();
        if (pending < pendingBytes || running.isReaderBehind()) movedAtNanos = ticker.nanos();
        pendingBytes = pending;
        Duration timeout = running.request().timeout();
        if (ticker.since(movedAtNanos).compareTo(timeout) > 0) {
            String what = pending > 0 ? "accepted no data" : answering ? "stopped sending its response" : "did not respond";
            fail(PeerFailure.TIMEOUT, what + " for " + timeout.toMillis() / 1e3 + " s");
        }
    }

    void close() {
        if (exchange != null) fail(PeerFailure.BROKEN, "was disconnected: this server is shutting down");
        else channel.close();
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        PeerExchange running = exchange;
        if (running == null || !(message instanceof HttpObject part) || part.decoderResult().isFailure()) {
            boolean malformed = running != null && message instanceof HttpObject;
            ReferenceCountUtil.release(message);
            if (malformed) fail(PeerFailure.BROKEN, "sent a malformed HTTP response");
            else channel.close();
            return;
        }
        movedAtNanos = ticker.nanos();
        if (part instanceof HttpResponse head) responseStarted(running, head);
        if (!(part instanceof HttpContent content)) return;
        boolean last = content instanceof LastHttpContent;
        if (skipping) {
            content.release();
            if (last) skipping = false;
            return;
        }
        String refusal = running.content(content.content());
        if (!refusal.isEmpty()) fail(PeerFailure.BROKEN, refusal);
        else if (last) finish(true);
    }

    private void responseStarted(PeerExchange running, HttpResponse head) {
        skipping = head.status().codeClass() == HttpStatusClass.INFORMATIONAL;
        if (skipping) return;
        answering = true;
        keepAlive = HttpUtil.isKeepAlive(head);
        running.head(head);
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        PeerExchange running = exchange;
        if (running != null && !answering && exchanges > 1 && running.takeRepeat()) {
            // The peer closed the reused connection before it saw this request.
            exchange = null;
            pool.connectionClosed(this);
            pool.startOnNew(running);
            return;
        }
        if (running != null) fail(PeerFailure.BROKEN, "closed the connection " + (answering ? "in the middle of its response" : "without responding"));
        pool.connectionClosed(this);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        // Other failures, such as a reset, are handled by channelInactive, which follows.
        Throwable known = cause.getCause() instanceof SSLException refusal ? refusal : cause;
        if (exchange != null && (known != cause || !(cause instanceof IOException))) fail(PeerFailure.BROKEN, "failed: " + known);
        channel.close();
    }

    private void finish(boolean complete) {
        PeerExchange done = exchange;
        boolean reusable = complete && keepAlive && !hasMore() && (sent == null || sent.isDone());
        if (!reusable) {
            exchange = null;
            // Closing releases the request's buffers, as the end of the exchange promises.
            channel.close();
            if (complete && done != null) done.end();
            return;
        }
        exchange = null;
        sent = null;
        channel.config().setAutoRead(true);
        pool.connectionFree(this);
        if (done != null) done.end();
    }

    private void fail(PeerFailure kind, String reason) {
        PeerExchange failed = exchange;
        exchange = null;
        channel.close();
        if (failed != null) failed.fail(kind, failed.request().peer() + " " + reason);
    }

    private long pending() {
        ChannelOutboundBuffer out = channel.unsafe().outboundBuffer();
        return out == null ? 0 : out.totalPendingWriteBytes();
    }
}
