package dev.kelpfs.s3;

import dev.kelpfs.entry.EntryPath;
import dev.kelpfs.entry.EntryPathException;
import dev.kelpfs.filesystem.MemoryReads;
import dev.kelpfs.filesystem.MemoryReads.SmallFile;
import dev.kelpfs.filesystem.MemoryReads.WouldBlockException;
import dev.kelpfs.filesystem.local.LocalFiles;
import dev.kelpfs.http.BlockingHandler;
import dev.kelpfs.http.EventLoopHandler;
import dev.kelpfs.http.Exchange;
import dev.kelpfs.http.Request;
import dev.kelpfs.http.Response;
import dev.kelpfs.s3.limit.RequestLimits;
import dev.kelpfs.s3.object.ObjectTree;
import dev.kelpfs.s3.protocol.BucketHosts;
import dev.kelpfs.s3.protocol.ObjectAddress;
import dev.kelpfs.s3.protocol.S3Exception;
import dev.kelpfs.serving.TrustedProxies;
import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import java.io.IOException;
import java.util.Optional;

/**
 * Serves small object reads and STS calls directly on the event loop when all required data is in memory, and offloads
 * all other requests to a blocking thread. Small request bodies are buffered before offloading, which is cheaper than
 * having a thread wait for them.
 */
record SmallRequests(
        BlockingHandler gateway, RequestLimits limits, TrustedProxies proxies, Optional<InProcessStorage> memory)
        implements EventLoopHandler {
    private static final int MAX_BUFFERED_BYTES = 64 << 10;
    private static final int OK = 200;

    /** The in-process filer that makes event-loop reads possible. */
    record InProcessStorage(LocalFiles files, BucketHosts hosts, ObjectTree objects) {
        /** Returns the in-memory read context, or empty if the object's entry is not in memory. */
        Optional<MemoryReads> reads(Request request) throws IOException {
            try {
                ObjectAddress address = hosts.target(request);
                boolean isValid = address.hasKey()
                        && address.hasBucket()
                        && !address.bucket().startsWith(".");
                if (!isValid) return Optional.empty();
                EntryPath path = objects.path(address);
                return files.findNow(path).map(entry -> new MemoryReads(path, entry));
            } catch (S3Exception | EntryPathException e) {
                // Let the gateway reject it, so that it is counted and logged like any other request.
                return Optional.empty();
            }
        }
    }

    @Override
    public void handle(Exchange exchange) throws Exception {
        Request request = exchange.request();
        proxies.clean(request);
        if (memory.isPresent() && isPlainRead(request)) {
            LocalFiles files = memory.get().files();
            if (files.isCurrent()) read(exchange, gateway);
            else files.whenCurrent(failure -> exchange.later(() -> resume(exchange, files, failure)));
            return;
        }
        long bytes = request.contentLength();
        // Do not buffer requests with an Expect header: any rejection must be sent before the client uploads the body.
        boolean isCollected = bytes > 0
                && bytes <= MAX_BUFFERED_BYTES
                && !request.headers().contains(HttpHeaderNames.EXPECT)
                && !exchange.shouldStreamRequest();
        if (isCollected) exchange.collect(MAX_BUFFERED_BYTES, _ -> handleCollected(exchange));
        else exchange.offload(gateway);
    }

    /** Continues a read after a replica has caught up, or has failed to. */
    private void resume(Exchange exchange, LocalFiles files, Optional<IOException> failure) {
        try {
            if (failure.isPresent()) throw failure.get();
            files.assumingCurrent(() -> {
                read(exchange, request -> files.assumingCurrent(() -> gateway.handle(request)));
                return true;
            });
        } catch (Exception e) {
            exchange.fail(e);
        }
    }

    private void read(Exchange exchange, BlockingHandler fallback) throws Exception {
        InProcessStorage storage = memory.orElseThrow();
        Optional<MemoryReads> reads = storage.reads(exchange.request());
        if (reads.isEmpty() || !respond(exchange, reads.get(), storage.files())) exchange.offload(fallback);
    }

    private void handleCollected(Exchange exchange) {
        if (memory.isPresent() && IamCalls.isStsCall(exchange.request())) {
            try {
                exchange.respond(new MemoryReads().during(() -> gateway.handle(exchange.request())));
                return;
            } catch (WouldBlockException e) {
                // Retry on a thread that may block.
            } catch (Exception e) {
                exchange.fail(e);
                return;
            }
        }
        exchange.offload(gateway);
    }

    /** Returns whether a request is a plain object read, which is safe to rerun on another thread. */
    private static boolean isPlainRead(Request request) {
        String query = request.rawQuery();
        // The Go and JavaScript SDKs add the operation name to the query.
        boolean isSimple = query.isEmpty()
                || query.equals("x-id=GetObject")
                || (query.startsWith("X-Amz-") && !query.contains("partNumber") && !query.contains("x-amz-"));
        return isSimple && request.method().equals(HttpMethod.GET) && request.contentLength() == 0;
    }

    private boolean respond(Exchange exchange, MemoryReads reads, LocalFiles files) throws Exception {
        Response response;
        try {
            response = reads.during(() -> gateway.handle(exchange.request()));
        } catch (WouldBlockException e) {
            limits.leave(exchange.request());
            return false;
        }
        Optional<SmallFile> file = response.status() == OK ? reads.file() : Optional.empty();
        if (file.isEmpty()) exchange.respond(response);
        else
            files.readNow(
                    exchange,
                    file.get().id(),
                    data -> withBody(response, data, file.get().bytes()),
                    _ -> response);
        return true;
    }

    /**
     * Attaches the data to the response. Returns empty if the data's length differs from the object's size, in which
     * case the regular read path is used.
     */
    private static Optional<Response> withBody(Response response, ByteBuf data, long bytes) {
        if (data.readableBytes() == bytes) return Optional.of(response.body(data));
        data.release();
        return Optional.empty();
    }
}
