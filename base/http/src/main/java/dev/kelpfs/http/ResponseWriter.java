package dev.kelpfs.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelException;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.epoll.EpollSocketChannelConfig;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.util.ReferenceCounted;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.RejectedExecutionException;

/** Writes the responses of one connection. Confined to its event loop. */
final class ResponseWriter {
    /** Bodies up to this size are copied into the same buffer as the head, which is cheaper than a gathering write. */
    private static final int COPIED_BODY_BYTES = 8 << 10;
    /** Status 101, Switching Protocols. */
    static final int SWITCHING = 101;

    private static final int NO_CONTENT = 204;
    private static final int NOT_MODIFIED = 304;
    /** Sentinel values for the body length. */
    private static final long NO_LENGTH = -1;

    private static final long CHUNKS = -2;
    private static final byte[] LAST_CHUNK = "0\r\n\r\n".getBytes(StandardCharsets.US_ASCII);

    /** How much unsent data the kernel may hold for a connection while memory is short. */
    private static final long MAX_UNSENT_BYTES = 32 << 10;

    private final Connection connection;
    private boolean limitsUnsentBytes;

    ResponseWriter(Connection connection) {
        this.connection = connection;
    }

    /** Writes a response, or starts streaming it. */
    void write(HttpExchange exchange, Response response) {
        if (response.responseBody() instanceof ResponseBody.Stream body && sendsBody(exchange, response)) {
            try {
                connection
                        .serverContext()
                        .runtime()
                        .handlers()
                        .execute(new StreamedResponse(connection, exchange, response, body));
            } catch (RejectedExecutionException e) {
                connection.closeNow();
            }
            return;
        }
        connection.serverContext().options().observer().responding(exchange.request(), response);
        boolean keepAlive = connection.mayKeepAlive(exchange, response);
        boolean bodyAllowed = allowsBody(response.status());
        switch (response.takeBody()) {
            case ResponseBody.Empty() -> {
                long declaredLength = exchange.isHead() ? response.headLengthOrUnset() : Response.UNSET;
                writeHead(exchange, response, keepAlive, bodyAllowed ? Math.max(0, declaredLength) : NO_LENGTH);
            }
            case ResponseBody.Stream(long length, BodySink.Writer _) ->
                writeHead(exchange, response, keepAlive, bodyAllowed && length >= 0 ? length : NO_LENGTH);
            case ResponseBody.Bytes(ByteBuf bytes) -> {
                if (sendsBody(exchange, response)) {
                    writeInMemory(exchange, response, keepAlive, bytes);
                } else {
                    long length = bytes.readableBytes();
                    bytes.release();
                    writeHead(exchange, response, keepAlive, bodyAllowed ? length : NO_LENGTH);
                }
            }
        }
        connection.responded(exchange, response.status(), keepAlive);
    }

    /** Returns whether a body must be sent, which is not the case for HEAD requests or for 204 and 304 responses. */
    static boolean sendsBody(HttpExchange exchange, Response response) {
        return !exchange.isHead() && allowsBody(response.status());
    }

    /** Writes the head of a streamed response once the first body byte is ready. */
    void beginStream(StreamedResponse stream) {
        HttpExchange exchange = stream.exchange();
        if (!connection.isCurrent(exchange)) {
            stream.cancel();
            return;
        }
        exchange.setStream(stream);
        limitUnsentBytes(connection.serverContext().runtime().responseWindows().isExceeded());

        Response response = stream.response();
        connection.serverContext().options().observer().responding(exchange.request(), response);
        boolean hasKnownLength = stream.body().length() >= 0;
        boolean chunked = !hasKnownLength && !isHttp10(exchange);
        // HTTP/1.0 has no chunked encoding, so closing the connection marks the end of the body.
        boolean keepAlive = (hasKnownLength || chunked) && connection.mayKeepAlive(exchange, response);
        stream.sentHead(chunked, keepAlive);
        writeHead(
                exchange, response, keepAlive, hasKnownLength ? stream.body().length() : chunked ? CHUNKS : NO_LENGTH);
    }

    /**
     * The kernel would buffer megabytes for each slow client. That counts against the cgroup's limit, and once the
     * machine's TCP memory is exhausted, all other connections lose packets.
     */
    private void limitUnsentBytes(boolean isLimited) {
        if (isLimited == limitsUnsentBytes) return;
        limitsUnsentBytes = isLimited;
        if (!(connection.context().channel().config() instanceof EpollSocketChannelConfig socket)) return;
        try {
            // Zero restores the system's default.
            socket.setTcpNotSentLowAt(isLimited ? MAX_UNSENT_BYTES : 0);
        } catch (ChannelException unsupported) {
            // Some sandboxes lack this option. The response does not depend on it.
        }
    }

    /**
     * Writes one fragment of a streamed response (a buffer or a file region) and releases it.
     *
     * @param weight bytes to return to the flow-control window once the fragment is sent
     */
    void piece(StreamedResponse stream, ReferenceCounted piece, long bytes, int weight) {
        if (!connection.isCurrent(stream.exchange())) {
            piece.release();
            stream.acknowledge(weight, false);
            return;
        }
        ChannelHandlerContext context = connection.context();
        if (stream.isChunked()) {
            String start = (stream.takeFirst() ? "" : "\r\n") + Long.toHexString(bytes) + "\r\n";
            context.write(ByteBufUtil.writeAscii(context.alloc(), start));
        }
        context.writeAndFlush(piece).addListener(sent -> stream.acknowledge(weight, sent.isSuccess()));
    }

    /** Completes a streamed response after its last fragment. */
    void endStream(StreamedResponse stream) {
        HttpExchange exchange = stream.exchange();
        if (!connection.isCurrent(exchange)) {
            exchange.releaseCollected();
            return;
        }
        if (stream.isChunked()) {
            ByteBuf end = connection.allocator().buffer(2 + LAST_CHUNK.length);
            if (!stream.takeFirst()) end.writeByte('\r').writeByte('\n');
            connection.context().write(end.writeBytes(LAST_CHUNK));
        }
        connection.responded(exchange, stream.response().status(), stream.isKeepAlive());
    }

    /** Rejects a request with an invalid head. The connection must be closed afterwards. */
    void reject(HttpException reason) {
        byte[] text = (reason.reason() + "\n").getBytes(StandardCharsets.UTF_8);
        Response response = Response.error(reason.status(), "");
        ResponseHeadEncoder head = connection.headEncoder();
        head.begin(reason.status());
        head.fields(response.headers());
        response.release();
        head.raw(connection.serverContext().date());
        head.contentLength(text.length);
        head.connection(false, false);
        head.end();
        ByteBuf out = connection.allocator().buffer(head.length() + text.length);
        head.copyTo(out);
        connection.context().write(out.writeBytes(text));
    }

    /** Writes {@code 100 Continue} to a client that is waiting to send its body. */
    void writeContinue() {
        connection.context().writeAndFlush(Unpooled.wrappedBuffer(ResponseHeadEncoder.CONTINUE));
    }

    /** Writes the response that upgrades the connection to another protocol. */
    void writeSwitch(CharSequence protocol) {
        ChannelHandlerContext context = connection.context();
        context.writeAndFlush(ByteBufUtil.writeAscii(
                context.alloc(),
                "HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: " + protocol + "\r\n\r\n"));
    }

    /** Returns a value that changes whenever the client consumes output, or 0 if none is pending. */
    static long outputMark(Channel channel) {
        var waiting = channel.unsafe().outboundBuffer();
        if (waiting == null || waiting.totalPendingWriteBytes() == 0) return 0;
        long mark = waiting.totalPendingWriteBytes() * 31 + waiting.currentProgress();
        return mark * 31 + System.identityHashCode(waiting.current()) | 1;
    }

    private void writeInMemory(HttpExchange exchange, Response response, boolean keepAlive, ByteBuf bytes) {
        int length = bytes.readableBytes();
        encodeHead(exchange, response, keepAlive, length);
        ResponseHeadEncoder head = connection.headEncoder();
        ChannelHandlerContext context = connection.context();
        if (length <= COPIED_BODY_BYTES) {
            ByteBuf out = context.alloc().directBuffer(head.length() + length);
            head.copyTo(out);
            out.writeBytes(bytes);
            bytes.release();
            context.write(out, context.voidPromise());
        } else {
            ByteBuf out = context.alloc().directBuffer(head.length());
            head.copyTo(out);
            context.write(out, context.voidPromise());
            if (length <= BufferBudget.SMALL_BYTES) {
                context.write(bytes, context.voidPromise());
            } else {
                BufferBudget budget = connection.serverContext().runtime().responseWindows();
                budget.acquired(length);
                context.write(bytes).addListener(sent -> budget.released(length));
            }
        }
    }

    private void writeHead(HttpExchange exchange, Response response, boolean keepAlive, long length) {
        encodeHead(exchange, response, keepAlive, length);
        ResponseHeadEncoder head = connection.headEncoder();
        ChannelHandlerContext context = connection.context();
        ByteBuf out = context.alloc().directBuffer(head.length());
        head.copyTo(out);
        context.write(out, context.voidPromise());
    }

    private void encodeHead(HttpExchange exchange, Response response, boolean keepAlive, long length) {
        ResponseHeadEncoder head = connection.headEncoder();
        head.begin(response.status());
        head.fields(response.headers());
        head.raw(connection.serverContext().date());
        if (length >= 0) head.contentLength(length);
        else if (length == CHUNKS) head.chunked();
        head.connection(keepAlive, isHttp10(exchange));
        head.end();
    }

    private static boolean isHttp10(HttpExchange exchange) {
        return !HttpVersion.HTTP_1_1.equals(exchange.request().version());
    }

    private static boolean allowsBody(int status) {
        return status != NO_CONTENT && status != NOT_MODIFIED;
    }
}
