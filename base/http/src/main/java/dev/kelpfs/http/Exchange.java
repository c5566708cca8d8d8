package dev.kelpfs.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * A request and its response. The next request on the same connection waits until the response is sent.
 *
 * <p>{@link #collect} and {@link #offload} must be called on the event loop, and each handler or callback may call at
 * most one of them. {@link #respond}, {@link #fail} and {@link #later} may be called from any thread. Every exchange
 * must be completed by exactly one call to {@code respond} or {@code fail}. If the client disconnects first, the
 * response is dropped.
 */
public interface Exchange {
    Request request();

    /**
     * Buffers the whole body and passes it to {@code callback} on the event loop, immediately if it has already
     * arrived. The exchange owns the buffer, which is valid until the response is submitted; call {@code retain()} to
     * keep it longer. A body larger than {@code maxBytes} yields 413, and the callback is never invoked for a truncated
     * body. Exceptions from the callback are handled by the {@link ErrorResponses}.
     */
    void collect(int maxBytes, Consumer<ByteBuf> callback);

    /**
     * Schedules {@code work} on this connection's event loop, after pending tasks. Use it to retry when a resource is
     * busy but should be free within microseconds, or to resume after blocking on another thread. Exceptions from
     * {@code work} are handled by the {@link ErrorResponses}. Callers must bound the number of calls per request.
     */
    void later(Runnable work);

    /**
     * Hands the exchange off to a blocking handler on a virtual thread. The handler can stream the body, even if it has
     * already been collected.
     */
    void offload(BlockingHandler handler);

    /**
     * Hands the exchange off to a task on {@code pool}. The body is only available if it has already been collected.
     * Responds with 503 if the pool rejects the task.
     */
    void offload(Executor pool, Callable<Response> work);

    /**
     * Sends the response. The server releases the response's buffers, even on failure.
     *
     * @throws IllegalStateException if a response was already sent
     */
    void respond(Response response);

    /** Sends the error response for {@code failure}; see {@link ErrorResponses}. */
    void fail(Throwable failure);

    /**
     * Accepts the client's {@code Upgrade} to {@code protocol}. From then on, the connection carries short multiplexed
     * messages ({@link MessageChannel}), which {@code handler} serves. Must be called on the event loop, for a request
     * without a body.
     *
     * @throws IllegalStateException if a response was already sent
     */
    void upgradeToMessages(CharSequence protocol, MessageHandler handler);

    /**
     * Returns whether large responses should be streamed, because slow clients are already holding a lot of memory.
     * Thread-safe.
     */
    boolean shouldStreamResponse();

    /**
     * Returns whether this body should be streamed rather than collected, because collected bodies are already holding
     * a lot of memory. The handler can then wait for memory and read the body as a stream. Always false for small
     * bodies. Thread-safe.
     */
    boolean shouldStreamRequest();

    /** Returns the allocator for pooled direct buffers. Allocation is cheapest on this connection's event loop. */
    ByteBufAllocator allocator();
}
