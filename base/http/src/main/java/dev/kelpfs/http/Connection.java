package dev.kelpfs.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.EventLoop;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.ChannelInputShutdownReadComplete;
import io.netty.channel.socket.DuplexChannel;
import io.netty.channel.unix.UnixChannel;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.ssl.SslCloseCompletionEvent;
import io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A client connection. Takes one request at a time from the decoder, dispatches it to a handler, sends the response,
 * and closes the connection when necessary. All fields and methods are confined to the event loop unless noted
 * otherwise.
 *
 * <p>Invariants: at most one exchange is active; the decoder runs only if there is a consumer for its next output; no
 * handler is called after {@code closing} is set.
 */
final class Connection extends ChannelInboundHandlerAdapter {
    private static final Logger LOG = LoggerFactory.getLogger(Connection.class);

    private final ServerContext serverContext;
    private final EventLoopState loopState;
    private final RequestDecoder decoder;
    private final ResponseWriter writer = new ResponseWriter(this);
    private final IncomingBody body;
    private final ClientIdleTimer idleTimer;

    @SuppressWarnings("NullAway.Init") // set when the handler is added to the pipeline
    private ChannelHandlerContext context;

    private @Nullable HttpExchange current;
    private long requests;
    private boolean responseSent;
    private boolean continuePending;
    private boolean inputEnded;
    private boolean closing;
    private boolean lingering;
    private boolean headRejected;
    private boolean unflushed;
    /** Set once the connection has upgraded from HTTP to the message protocol. */
    private @Nullable MessageServerChannel messages;

    Connection(ServerContext serverContext, EventLoopState loopState) {
        this.serverContext = serverContext;
        this.loopState = loopState;
        this.decoder = new RequestDecoder(serverContext.options().limits(), this);
        this.body = new IncomingBody(serverContext.runtime().collectedBodies());
        this.idleTimer = new ClientIdleTimer(
                serverContext.options().timeouts(),
                serverContext.runtime().ticker().nanos());
    }

    RequestDecoder decoder() {
        return decoder;
    }

    /** Returns how much to read from the socket at a time. */
    int maxReadBytes() {
        return body.maxReadBytes(serverContext.runtime().requestWindows());
    }

    ResponseWriter writer() {
        return writer;
    }

    ServerContext serverContext() {
        return serverContext;
    }

    ChannelHandlerContext context() {
        return context;
    }

    ResponseHeadEncoder headEncoder() {
        return loopState.headEncoder();
    }

    /** Returns this connection's event loop. Thread-safe. */
    EventLoop loop() {
        return context.channel().eventLoop();
    }

    /** Returns the buffer allocator. Thread-safe. */
    ByteBufAllocator allocator() {
        return context.alloc();
    }

    /** Returns whether this socket supports zero-copy file transfers. TLS connections do not. Thread-safe. */
    boolean sendsFiles() {
        return context.channel() instanceof UnixChannel && context.pipeline().first() == decoder;
    }

    /** Wraps a file region for a connection that {@link #sendsFiles}. Thread-safe. */
    KernelFileRegion region(FileBytes bytes) {
        return new KernelFileRegion(bytes, (UnixChannel) context.channel());
    }

    boolean isCurrent(HttpExchange exchange) {
        return current == exchange && !responseSent && context.channel().isActive();
    }

    /** Returns whether the decoder must pause. */
    boolean isDecodingPaused() {
        if (closing) return true;
        // Backpressure: read no more requests from a client that is not consuming its responses.
        return current == null ? !context.channel().isWritable() : !body.wantsBytes();
    }

    boolean isIdle() {
        return current == null;
    }

    boolean isLingering() {
        return lingering;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext added) {
        context = added;
        loopState.add(this);
        added.channel().closeFuture().addListener(closed -> loopState.remove(this));
        // Netty caches each address on first access. Read both now so that they remain available after the channel
        // closes.
        added.channel().remoteAddress();
        added.channel().localAddress();
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        if (message instanceof HttpRequest head) {
            onHead(head);
        } else if (message instanceof HttpContent content) {
            onContent(content);
        } else {
            ReferenceCountUtil.release(message);
        }
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) {
        afterDecoding();
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext ctx) {
        if (ctx.channel().isWritable()) resume();
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        // BoringSSL reports this event as soon as this side has sent close_notify, while the client may still be
        // sending.
        boolean closedByTls = !lingering && event instanceof SslCloseCompletionEvent end && end.isSuccess();
        if (closedByTls
                || event instanceof ChannelInputShutdownEvent
                || event instanceof ChannelInputShutdownReadComplete) {
            inputEnded = true;
            afterDecoding();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        closing = true;
        HttpExchange exchange = current;
        current = null;
        if (exchange == null) return;
        body.abort(new RequestBodyException(400, "the client closed the connection in the middle of the request"));
        if (!responseSent) observeEnd(exchange, 0);
        exchange.end();
        body.releaseTargets();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        if (cause instanceof IOException) LOG.debug("connection {} failed", ctx.channel(), cause);
        else if (cause.getCause() instanceof SSLException rejection)
            LOG.info("TLS connection {} rejected: {}", ctx.channel(), rejection.getMessage());
        else LOG.warn("closing connection {} after an unexpected failure", ctx.channel(), cause);
        ctx.close();
    }

    /** Buffers the whole body and passes it to {@code callback}; see {@link Exchange#collect}. */
    void collect(HttpExchange exchange, int maxBytes, Consumer<ByteBuf> callback) {
        if (current != exchange) return;
        if (body.isComplete()) {
            handOver(exchange, callback);
        } else if (!body.isUndecided()) {
            throw new IllegalStateException("the request body already has a consumer");
        } else if (body.declaredBytes() > maxBytes) {
            exchange.fail(new HttpException(
                    413,
                    "request body of " + body.declaredBytes() + " bytes exceeds this endpoint's limit of " + maxBytes
                            + " bytes"));
        } else {
            body.collect(maxBytes, callback);
            sendContinue();
            resume();
        }
    }

    /**
     * Streams the body to a handler on a virtual thread. Reading from the client starts on the handler's first read,
     * since the handler may block on something else first.
     */
    void streamBody(HttpExchange exchange) {
        if (current != exchange || !body.isUndecided()) return;
        BodyQueue queue = new BodyQueue(
                serverContext.options().limits().requestWindowBytes(),
                serverContext.runtime().requestWindows(),
                () -> onLoop(exchange, () -> {
                    sendContinue();
                    resumeBody();
                }),
                () -> onLoop(exchange, this::resumeBody));
        exchange.request().setBody(queue);
        body.stream(queue);
    }

    private void resumeBody() {
        body.queueHasSpace();
        resume();
    }

    /** Writes a response unless the exchange has ended. */
    void send(HttpExchange exchange, Response response) {
        if (!isCurrent(exchange)) {
            exchange.drop(response);
            return;
        }
        try {
            writer.write(exchange, response);
        } catch (RuntimeException e) {
            // Part of the response may already have been sent, so the connection must be closed.
            LOG.error(
                    "failed to write the response to {} {}",
                    exchange.request().method(),
                    exchange.request().rawPath(),
                    e);
            exchange.drop(response);
            closeNow();
        }
    }

    boolean mayKeepAlive(HttpExchange exchange, Response response) {
        return exchange.isKeepAliveRequested()
                && !response.isClosing()
                && !serverContext.isDraining()
                && !continuePending
                && body.isDrainable(serverContext.options().limits().drainBytes());
    }

    /** Called after the last byte of a response has been written. */
    void responded(HttpExchange exchange, int status, boolean keepAlive) {
        responseSent = true;
        observeEnd(exchange, status);
        exchange.releaseCollected();
        if (keepAlive) body.discard();
        scheduleFlush();
        if (keepAlive) advance();
        else closeAfterFlush();
    }

    /**
     * Upgrades the connection from HTTP to the message protocol after this exchange, with {@code handler} serving the
     * messages.
     */
    void switchTo(HttpExchange exchange, CharSequence protocol, MessageHandler handler) {
        // Deferred, because the decoder is on the call stack and has not yet reported the end of this request.
        loop().execute(() -> {
            if (!isCurrent(exchange)) return;
            responseSent = true;
            observeEnd(exchange, ResponseWriter.SWITCHING);
            writer.writeSwitch(protocol);
            current = null;
            exchange.end();
            MessageServerChannel next =
                    new MessageServerChannel(handler, serverContext.runtime().handlers());
            messages = next;
            ChannelPipeline pipeline = context.pipeline();
            pipeline.addLast(next);
            pipeline.remove(this);
            pipeline.remove(decoder);
            next.start();
            if (serverContext.isDraining()) next.drain();
        });
    }

    /** Closes the connection immediately, so that the client detects the truncated response. */
    void closeNow() {
        closing = true;
        context.channel().close();
    }

    /** Drains the connection for shutdown: closes it now if idle, otherwise after the current response. */
    void drain() {
        if (messages != null) messages.drain();
        else if (current == null && !closing) closeAfterFlush();
    }

    /** Checks the timeouts. Called periodically. */
    void checkTimeouts(long nowNanos) {
        long received = decoder.bytesIn() + (messages == null ? 0 : messages.messages());
        var snapshot = new ClientIdleTimer.Snapshot(
                waiting(), requests, received, ResponseWriter.outputMark(context.channel()));
        switch (idleTimer.check(snapshot, nowNanos)) {
            case WAIT -> {}
            case CLOSE -> closeNow();
            case HEAD_TOO_SLOW -> reject(new HttpException(408, "timed out reading the request headers"));
            case BODY_TOO_SLOW -> {
                abort(new RequestBodyException(408, "the request body arrived too slowly"));
                afterDecoding();
            }
        }
    }

    private ClientIdleTimer.Waiting waiting() {
        if (messages != null)
            return messages.isBusy() ? ClientIdleTimer.Waiting.HANDLER : ClientIdleTimer.Waiting.REQUEST;
        if (lingering) return ClientIdleTimer.Waiting.LINGER;
        if (closing) return ClientIdleTimer.Waiting.HANDLER;
        if (current != null) return body.wantsBytes() ? ClientIdleTimer.Waiting.BODY : ClientIdleTimer.Waiting.HANDLER;
        return decoder.isHeadStarted() ? ClientIdleTimer.Waiting.REST_OF_HEAD : ClientIdleTimer.Waiting.REQUEST;
    }

    private void onHead(HttpRequest head) {
        HttpExchange exchange;
        try {
            if (head.decoderResult().isFailure())
                throw RequestHeadValidator.undecodable(head.decoderResult().cause());
            requests++;
            serverContext.requests.increment();
            long length = RequestHeadValidator.bodyLength(
                    head, serverContext.options().limits().maxHeaders());
            RequestTarget target = RequestTarget.parse(head.uri());
            continuePending = RequestHeadValidator.expectsContinue(head);
            body.begin(length);
            Request request = new Request(head, target, length, context.channel());
            exchange = new HttpExchange(this, request, HttpUtil.isKeepAlive(head), serverContext.nowForObserver());
        } catch (HttpException e) {
            ReferenceCountUtil.release(head);
            reject(e);
            return;
        }
        current = exchange;
        responseSent = false;
        // Send 100 Continue even for an empty body. Clients such as boto3 wait for it, and would otherwise attribute
        // the next response to this request.
        if (body.isComplete()) sendContinue();
        try {
            long max = serverContext.options().limits().maxBodyBytes();
            if (body.declaredBytes() > max) {
                throw new HttpException(
                        413,
                        "request body of " + body.declaredBytes() + " bytes exceeds the limit of " + max + " bytes");
            }
            CrossSiteRequests.check(exchange.request(), serverContext.options().allowedOrigins());
            serverContext.routes().find(exchange.request()).handle(exchange);
        } catch (Throwable failure) {
            exchange.failUnlessResponded(failure);
        }
    }

    private void onContent(HttpContent content) {
        HttpExchange exchange = current;
        if (exchange == null || closing) {
            content.release();
            return;
        }
        if (content.decoderResult().isFailure()) {
            content.release();
            abort(new RequestBodyException(400, "malformed chunked encoding in the request body"));
            return;
        }
        if (content.content().isReadable()) continuePending = false;
        HttpLimits limits = serverContext.options().limits();
        switch (body.accept(content.content(), context.alloc(), limits.maxBodyBytes(), limits.drainBytes())) {
            case TOO_LARGE -> abort(new RequestBodyException(413, "the request body exceeds this server's size limit"));
            case TOO_MUCH_DISCARDED -> closeAfterFlush();
            case YES -> {
                if (content instanceof LastHttpContent && !body.isComplete()) endBody(exchange);
            }
        }
    }

    private void endBody(HttpExchange exchange) {
        Consumer<ByteBuf> callback = body.end();
        if (callback != null) {
            exchange.keepCollected(body.takeCollected(context.alloc()));
            handOver(exchange, callback);
        } else if (responseSent) {
            advance();
        }
    }

    private void handOver(HttpExchange exchange, Consumer<ByteBuf> callback) {
        ByteBuf bytes = exchange.collected();
        try {
            callback.accept(bytes == null ? Unpooled.EMPTY_BUFFER : bytes);
        } catch (Throwable failure) {
            exchange.failUnlessResponded(failure);
        }
    }

    /** Fails the current request body, because the rest of it will not arrive or cannot be accepted. */
    private void abort(RequestBodyException cause) {
        HttpExchange exchange = current;
        if (exchange == null) return;
        boolean collecting = body.abort(cause);
        if (responseSent) closeAfterFlush();
        else if (collecting) exchange.failUnlessResponded(cause);
    }

    /**
     * Ends the exchange once the response is sent and the request body is fully received, then moves on to the next
     * request.
     */
    private void advance() {
        if (body.isComplete()) {
            HttpExchange exchange = current;
            current = null;
            body.releaseTargets();
            if (exchange != null) exchange.end();
            if (serverContext.isDraining()) {
                closeAfterFlush();
                return;
            }
        }
        resume();
    }

    private void resume() {
        if (closing || decoder.isDecoding()) return;
        try {
            decoder.resume();
        } catch (Exception failure) {
            exceptionCaught(context, failure);
        }
        afterDecoding();
    }

    /** Flushes output and handles end of input. Called after all available input has been decoded. */
    private void afterDecoding() {
        if (unflushed) {
            unflushed = false;
            context.flush();
        }
        if (!inputEnded || decoder.isDecoding()) return;
        if (lingering) {
            closeNow();
        } else if (current == null && !closing) {
            closeAfterFlush();
        } else if (current != null && body.wantsBytes()) {
            abort(new RequestBodyException(
                    400,
                    "the request body was truncated after " + body.receivedBytes() + " bytes"
                            + (body.declaredBytes() < 0 ? "" : " of " + body.declaredBytes())));
        }
    }

    private void scheduleFlush() {
        if (decoder.isDecoding()) unflushed = true;
        else context.flush();
    }

    private void reject(HttpException reason) {
        headRejected = true;
        writer.reject(reason);
        closeAfterFlush();
    }

    private void closeAfterFlush() {
        if (closing) return;
        closing = true;
        // Closing while the client is still sending would trigger a TCP reset, and the client could lose the response.
        boolean hasUnreadInput = current == null ? decoder.holdsBytes() : !body.isComplete() || body.isBroken();
        boolean linger = !inputEnded && (hasUnreadInput || headRejected);
        HttpExchange exchange = current;
        current = null;
        body.releaseTargets();
        if (exchange != null) exchange.end();
        context.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(written -> {
            if (linger && written.isSuccess()) linger();
            else context.close();
        });
    }

    private void linger() {
        lingering = true;
        if (context.channel() instanceof DuplexChannel channel) TlsLayer.endOutput(channel);
        context.channel().config().setAutoRead(true);
    }

    private void sendContinue() {
        if (!continuePending) return;
        continuePending = false;
        writer.writeContinue();
    }

    private void observeEnd(HttpExchange exchange, int status) {
        ExchangeObserver observer = serverContext.options().observer();
        if (observer == ExchangeObserver.NONE) return;
        observer.completed(
                exchange.request(), status, serverContext.runtime().ticker().nanos() - exchange.startNanos());
    }

    /** Runs {@code task} on the event loop if the exchange is still current. Thread-safe. */
    private void onLoop(HttpExchange exchange, Runnable task) {
        try {
            loop().execute(() -> {
                if (current == exchange) task.run();
            });
        } catch (RejectedExecutionException e) {
            LOG.debug("the event loop has already stopped", e);
        }
    }
}
