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

/**
 * A connection to one peer, carrying at most one exchange at a time. Confined to its event loop, except for
 * {@link #onLoop}.
 */
final class PeerConnection extends ChannelInboundHandlerAdapter {
    /**
     * Maximum body bytes per write. TLS encrypts each write in full and holds the ciphertext in memory until the peer
     * reads it.
     */
    private static final int MAX_WRITE_BYTES = 256 << 10;

    private final PeerPool pool;
    private final Channel channel;
    private final Ticker ticker;

    private @Nullable PeerExchange exchange;
    /** Index of the next request body buffer to write, and the position within that buffer. */
    private int nextPiece;

    private int nextByte;
    /** Completes when the part of the request written so far has been sent. */
    private @Nullable ChannelFuture sent;

    private boolean responding;
    private boolean skipping;
    private boolean keepAlive;
    private int exchanges;
    private long lastProgressNanos;
    private long pendingBytes;

    PeerConnection(PeerPool pool, Channel channel, Ticker ticker) {
        this.pool = pool;
        this.channel = channel;
        this.ticker = ticker;
        this.lastProgressNanos = ticker.nanos();
    }

    /** Called when the connection is ready for use. */
    void ready() {
        if (channel.isActive()) pool.connectionFree(this);
        else pool.connectionClosed(this);
    }

    boolean isOpen() {
        return channel.isActive();
    }

    /** Runs a task on this connection's event loop. Thread-safe. */
    void onLoop(Runnable task) {
        if (channel.eventLoop().inEventLoop()) task.run();
        else if (!channel.eventLoop().isShuttingDown()) channel.eventLoop().execute(task);
    }

    void begin(PeerExchange next) {
        exchange = next;
        responding = false;
        exchanges++;
        lastProgressNanos = ticker.nanos();
        next.started(this);
        PeerRequest request = next.request();
        channel.write(RequestHead.of(request, channel.alloc()));
        nextPiece = 0;
        nextByte = 0;
        writeBody(request.body());
    }

    /** Writes as much of the body as the connection currently accepts, which is all of it for a small body. */
    private void writeBody(List<ByteBuf> body) {
        ChannelFuture last = null;
        for (int budget = MAX_WRITE_BYTES; budget > 0 && nextPiece < body.size() && channel.isWritable(); ) {
            ByteBuf piece = body.get(nextPiece);
            int bytes = Math.min(budget, piece.readableBytes() - nextByte);
            last = channel.write(piece.retainedSlice(piece.readerIndex() + nextByte, bytes));
            budget -= bytes;
            nextByte += bytes;
            if (nextByte == piece.readableBytes()) {
                nextPiece++;
                nextByte = 0;
            }
        }
        channel.flush();
        // Keep the future only if the write is still pending.
        sent = last != null && !last.isDone() ? last : null;
        pendingBytes = pending();
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        // Defer the write: this callback may fire from within another write, and other connections must not be starved.
        if (channel.isWritable() && hasMore()) channel.eventLoop().execute(this::continueWriting);
        context.fireChannelWritabilityChanged();
    }

    private void continueWriting() {
        PeerExchange running = exchange;
        if (running == null || !hasMore() || !channel.isWritable()) return;
        lastProgressNanos = ticker.nanos();
        writeBody(running.request().body());
    }

    private boolean hasMore() {
        return exchange != null && nextPiece < exchange.request().body().size();
    }

    void setAutoRead(boolean enabled) {
        channel.config().setAutoRead(enabled);
    }

    /** Resumes reading once the exchange's reader has buffer space again. */
    void resumeReading(PeerExchange reader) {
        if (exchange != reader) return;
        lastProgressNanos = ticker.nanos();
        setAutoRead(true);
    }

    /** Closes the connection if it is still carrying the abandoned exchange. */
    void abandon(PeerExchange abandoned) {
        if (exchange == abandoned) finish(false);
    }

    /** Checks the timeouts, failing a stalled exchange or closing an idle connection. */
    void checkTimeouts(Duration idleTimeout) {
        PeerExchange running = exchange;
        if (running == null) {
            if (ticker.since(lastProgressNanos).compareTo(idleTimeout) > 0) channel.close();
            return;
        }
        long pending = pending();
        if (pending < pendingBytes || running.isReaderBehind()) lastProgressNanos = ticker.nanos();
        pendingBytes = pending;
        Duration timeout = running.request().timeout();
        if (ticker.since(lastProgressNanos).compareTo(timeout) > 0) {
            String what =
                    pending > 0 ? "accepted no data" : responding ? "stopped sending its response" : "did not respond";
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
        if (running == null
                || !(message instanceof HttpObject part)
                || part.decoderResult().isFailure()) {
            boolean malformed = running != null && message instanceof HttpObject;
            ReferenceCountUtil.release(message);
            if (malformed) fail(PeerFailure.BROKEN, "sent a malformed HTTP response");
            else channel.close();
            return;
        }
        lastProgressNanos = ticker.nanos();
        if (part instanceof HttpResponse head) responseStarted(running, head);
        if (!(part instanceof HttpContent content)) return;
        boolean last = content instanceof LastHttpContent;
        if (skipping) {
            content.release();
            if (last) skipping = false;
            return;
        }
        String error = running.content(content.content());
        if (!error.isEmpty()) fail(PeerFailure.BROKEN, error);
        else if (last) finish(true);
    }

    private void responseStarted(PeerExchange running, HttpResponse head) {
        skipping = head.status().codeClass() == HttpStatusClass.INFORMATIONAL;
        if (skipping) return;
        responding = true;
        keepAlive = HttpUtil.isKeepAlive(head);
        running.head(head);
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        PeerExchange running = exchange;
        if (running != null && !responding && exchanges > 1 && running.claimRetry()) {
            // Stale pooled connection: the peer closed it before seeing this request, so retry on a new connection.
            exchange = null;
            pool.connectionClosed(this);
            pool.startOnNew(running);
            return;
        }
        if (running != null)
            fail(
                    PeerFailure.BROKEN,
                    "closed the connection " + (responding ? "in the middle of its response" : "without responding"));
        pool.connectionClosed(this);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        // Other failures, such as a reset, are handled by channelInactive, which follows.
        Throwable rootCause = cause.getCause() instanceof SSLException error ? error : cause;
        if (exchange != null && (rootCause != cause || !(cause instanceof IOException)))
            fail(PeerFailure.BROKEN, "failed: " + rootCause);
        channel.close();
    }

    private void finish(boolean complete) {
        PeerExchange done = exchange;
        boolean reusable = complete && keepAlive && !hasMore() && (sent == null || sent.isDone());
        if (!reusable) {
            exchange = null;
            // Close the channel first: that releases the request's buffers, which must happen before the exchange ends.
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
