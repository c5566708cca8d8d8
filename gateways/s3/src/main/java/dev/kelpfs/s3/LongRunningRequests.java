package dev.kelpfs.s3;

import dev.kelpfs.http.BodySink;
import dev.kelpfs.http.Request;
import dev.kelpfs.http.Response;
import dev.kelpfs.s3.operation.EarlyResponse;
import dev.kelpfs.s3.protocol.XmlWriter;
import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.http.HttpMethod;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the connection alive during a slow copy or multipart completion, because clients and proxies time out after 30
 * to 60 seconds without data. A fast operation returns its real status. A slow one responds with status 200 and the XML
 * declaration, sends whitespace until it finishes, and then sends the result document, or an {@code Error} document on
 * failure. Thread-safe.
 *
 * <p>Source: docs/protocol/s3.md, Long-running operations.
 */
final class LongRunningRequests {
    private static final Logger LOG = LoggerFactory.getLogger(LongRunningRequests.class);
    private static final byte[] START = XmlWriter.DECLARATION.getBytes(StandardCharsets.US_ASCII);
    private static final byte[] BLANK = {' '};
    private static final int FIRST_SERVER_ERROR = 500;

    private final Duration keepAliveInterval;
    private final S3Errors errors;

    /**
     * Creates the handler.
     *
     * @param keepAliveInterval the time between keep-alive bytes; the first is sent after twice this interval
     */
    LongRunningRequests(Duration keepAliveInterval, S3Errors errors) {
        this.keepAliveInterval = keepAliveInterval;
        this.errors = errors;
    }

    /** Returns whether a request may be long-running. Never true for reads, which can be handled on an event loop. */
    static boolean mayRunLong(Request request) {
        return (request.method().equals(HttpMethod.PUT) && request.headers().contains("x-amz-copy-source"))
                || (request.method().equals(HttpMethod.POST)
                        && request.rawQuery().contains("uploadId="));
    }

    /**
     * Handles a request on a dedicated thread. The operation continues if the client disconnects.
     *
     * @param early signals when the response may start
     */
    Response run(Request request, EarlyResponse early, Callable<Response> handling) throws Exception {
        FutureTask<Response> work = new FutureTask<>(handling);
        Thread.ofVirtual().name("kelp-s3-long").start(work);
        Duration limit = keepAliveInterval.plus(keepAliveInterval);
        while (true) {
            Optional<Response> done = await(work, limit);
            if (done.isPresent()) return done.get();
            Optional<Response> head = early.take();
            if (head.isPresent()) return head.get().stream(sink -> write(request, work, sink));
            limit = keepAliveInterval;
        }
    }

    /** Waits for the result; returns empty on timeout. */
    private static Optional<Response> await(Future<Response> work, Duration limit) throws Exception {
        try {
            return Optional.of(work.get(limit.toNanos(), TimeUnit.NANOSECONDS));
        } catch (TimeoutException e) {
            return Optional.empty();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof Exception known) throw known;
            throw e;
        } catch (InterruptedException e) {
            work.cancel(true);
            throw e;
        }
    }

    private void write(Request request, Future<Response> work, BodySink sink) throws IOException, InterruptedException {
        sink.write(ByteBuffer.wrap(START));
        Optional<Response> done = result(request, work);
        while (done.isEmpty()) {
            sink.write(ByteBuffer.wrap(BLANK));
            done = result(request, work);
        }
        ByteBuf document = done.get().takeBytes();
        sink.write(document.skipBytes(START.length));
    }

    private Optional<Response> result(Request request, Future<Response> work) throws InterruptedException {
        try {
            return await(work, keepAliveInterval);
        } catch (InterruptedException e) {
            throw e;
        } catch (Exception e) {
            Response error = errors.afterStart(request, e);
            if (error.status() >= FIRST_SERVER_ERROR) LOG.error("{} {} failed", request.method(), request.rawPath(), e);
            return Optional.of(error);
        }
    }
}
