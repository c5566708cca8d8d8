package dev.kelpfs.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.codec.http.HttpMethod;
import java.nio.ByteBuffer;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** An exchange on a {@link Connection}. */
final class HttpExchange implements Exchange {
    private static final Logger LOG = LoggerFactory.getLogger(HttpExchange.class);
    private static final int FIRST_SERVER_ERROR = 500;

    private final Connection connection;
    private final Request request;
    private final long startNanos;
    private final boolean keepAliveRequested;
    private final AtomicBoolean replied = new AtomicBoolean();
    // These fields are confined to the event loop. The one exception is that another thread may release the collected
    // body after the loop has stopped.
    private @Nullable ByteBuf collected;
    private @Nullable StreamedResponse stream;

    HttpExchange(Connection connection, Request request, boolean keepAliveRequested, long startNanos) {
        this.connection = connection;
        this.request = request;
        this.keepAliveRequested = keepAliveRequested;
        this.startNanos = startNanos;
    }

    @Override
    public Request request() {
        return request;
    }

    @Override
    public ByteBufAllocator allocator() {
        return connection.allocator();
    }

    @Override
    public boolean shouldStreamResponse() {
        return connection.serverContext().runtime().responseWindows().isExceeded();
    }

    @Override
    public boolean shouldStreamRequest() {
        return IncomingBody.isChargedToBudget(request.contentLength())
                && connection.serverContext().runtime().collectedBodies().isExceeded();
    }

    @Override
    public void collect(int maxBytes, Consumer<ByteBuf> callback) {
        connection.collect(this, maxBytes, callback);
    }

    @Override
    public void later(Runnable work) {
        connection.loop().execute(() -> {
            try {
                work.run();
            } catch (Throwable failure) {
                failUnlessResponded(failure);
            }
        });
    }

    @Override
    public void offload(BlockingHandler handler) {
        ByteBuf collectedBody = collected;
        if (collectedBody == null) connection.streamBody(this);
        else request.setBody(new CollectedBody(collectedBody));
        start(connection.serverContext().runtime().handlers(), () -> runBlocking(handler));
    }

    @Override
    public void offload(Executor pool, Callable<Response> work) {
        start(pool, () -> runBlocking(_ -> work.call()));
    }

    @Override
    public void upgradeToMessages(CharSequence protocol, MessageHandler handler) {
        if (request.contentLength() != 0)
            throw new HttpException(400, "a request with a body cannot upgrade the protocol");
        if (!replied.compareAndSet(false, true)) throw new IllegalStateException("response already sent");
        connection.switchTo(this, protocol, handler);
    }

    @Override
    public void respond(Response response) {
        if (!replied.compareAndSet(false, true)) {
            response.release();
            throw new IllegalStateException("response already sent: " + request.method() + " " + request.rawPath());
        }
        deliver(response);
    }

    @Override
    public void fail(Throwable failure) {
        respond(errorResponse(failure));
    }

    /**
     * Responds to a failure detected by the server. If the handler has already responded, the failure is only logged.
     */
    void failUnlessResponded(Throwable failure) {
        if (replied.compareAndSet(false, true)) deliver(errorResponse(failure));
        else if (!(failure instanceof HttpException || failure instanceof RequestBodyException)) {
            LOG.error("{} {}: handler failed after responding", request.method(), request.rawPath(), failure);
        }
    }

    /**
     * Sends a response from any thread. Also used to send an error in place of a streamed response that failed before
     * writing its first byte.
     */
    void deliver(Response response) {
        if (connection.loop().inEventLoop()) {
            connection.send(this, response);
            return;
        }
        try {
            connection.loop().execute(() -> connection.send(this, response));
        } catch (RejectedExecutionException e) {
            drop(response);
        }
    }

    Response errorResponse(Throwable failure) {
        Response response;
        try {
            response = connection.serverContext().options().errors().responseTo(request, failure);
        } catch (RuntimeException e) {
            LOG.error("{} {}: failed to create the error response", request.method(), request.rawPath(), e);
            response = Response.error(FIRST_SERVER_ERROR, "internal error");
        }
        if (response.status() >= FIRST_SERVER_ERROR && !(failure instanceof HttpException)) {
            LOG.error("{} {} failed", request.method(), request.rawPath(), failure);
        }
        return response;
    }

    boolean isKeepAliveRequested() {
        return keepAliveRequested;
    }

    boolean isHead() {
        return HttpMethod.HEAD.equals(request.method());
    }

    long startNanos() {
        return startNanos;
    }

    void keepCollected(ByteBuf bytes) {
        collected = bytes;
        request.setBody(new CollectedBody(bytes));
    }

    @Nullable
    ByteBuf collected() {
        return collected;
    }

    void setStream(StreamedResponse running) {
        stream = running;
    }

    /** Releases a response that will not be sent because the exchange has ended. */
    void drop(Response response) {
        response.release();
        releaseCollected();
    }

    /** Ends the exchange after the response or a client disconnect, aborting any stream that is still running. */
    void end() {
        if (stream != null) stream.cancel();
        stream = null;
    }

    /**
     * Releases the collected body once the handler has responded. This must not happen earlier, even if the client has
     * disconnected, because the handler may still be reading it on another thread.
     */
    void releaseCollected() {
        ByteBuf bytes = collected;
        collected = null;
        if (bytes != null) bytes.release();
    }

    private void start(Executor executor, Runnable work) {
        try {
            executor.execute(work);
        } catch (RejectedExecutionException e) {
            fail(new HttpException(503, "too many queued requests; try again shortly"));
        }
    }

    private void runBlocking(BlockingHandler handler) {
        Response response;
        try {
            response = handler.handle(request);
        } catch (Throwable failure) {
            failUnlessResponded(failure);
            return;
        }
        if (response.responseBody() instanceof ResponseBody.Stream body && ResponseWriter.sendsBody(this, response)) {
            if (!replied.compareAndSet(false, true)) throw new IllegalStateException("response already sent");
            // Already on a virtual thread that may block, so write the body here.
            new StreamedResponse(connection, this, response, body).run();
        } else {
            respond(response);
        }
    }

    /** Reads a fully buffered body. The buffer's owner must retain it until the handler has responded. */
    private static final class CollectedBody implements BodyReader {
        private final ByteBuf bytes;

        CollectedBody(ByteBuf bytes) {
            this.bytes = bytes.duplicate();
        }

        @Override
        public int read(ByteBuffer target) {
            if (!target.hasRemaining()) return 0;
            int count = Math.min(bytes.readableBytes(), target.remaining());
            if (count == 0) return END;
            int limit = target.limit();
            bytes.readBytes(target.limit(target.position() + count));
            target.limit(limit);
            return count;
        }
    }
}
