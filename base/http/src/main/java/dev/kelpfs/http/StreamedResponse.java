package dev.kelpfs.http;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.netty.buffer.ByteBuf;
import io.netty.util.ReferenceCounted;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Streams the body of one response. The writer runs on a virtual thread while the event loop sends its bytes. The
 * writer blocks when the unsent bytes exceed the flow-control window.
 */
final class StreamedResponse implements BodySink, Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(StreamedResponse.class);
    private static final int PIECE_BYTES = 64 << 10;

    private final Connection connection;
    private final HttpExchange exchange;
    private final Response response;
    private final ResponseBody.Stream body;
    private final int windowBytes;
    private final BufferBudget budget;

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition windowChanged = lock.newCondition();

    @GuardedBy("lock")
    private long inFlightBytes;

    @GuardedBy("lock")
    private boolean disconnected;

    // Confined to the writer's thread.
    private boolean started;
    private long writtenBytes;

    // Confined to the event loop.
    private boolean chunked;
    private boolean keepAlive;
    private boolean firstPiece = true;

    StreamedResponse(Connection connection, HttpExchange exchange, Response response, ResponseBody.Stream body) {
        this.connection = connection;
        this.exchange = exchange;
        this.response = response;
        this.body = body;
        this.windowBytes = connection.serverContext().options().limits().responseWindowBytes();
        this.budget = connection.serverContext().runtime().responseWindows();
    }

    @Override
    public void run() {
        try {
            body.writer().writeTo(this);
            if (body.length() >= 0 && writtenBytes < body.length()) {
                throw new IOException(
                        "the response body declared " + body.length() + " bytes but ended after " + writtenBytes);
            }
            begin();
            onLoop(() -> connection.writer().endStream(this));
        } catch (Throwable failure) {
            abort(failure);
        }
    }

    @Override
    public void write(ByteBuffer source) throws IOException, InterruptedException {
        while (source.hasRemaining()) {
            int bytes = Math.min(source.remaining(), pieceBytes());
            ByteBuf piece = connection.allocator().buffer(bytes);
            piece.writeBytes(source.slice(source.position(), bytes));
            source.position(source.position() + bytes);
            send(piece);
        }
    }

    @Override
    public void write(ByteBuf source) throws IOException, InterruptedException {
        try {
            while (source.isReadable()) send(source.readRetainedSlice(Math.min(source.readableBytes(), pieceBytes())));
        } finally {
            source.release();
        }
    }

    @Override
    public boolean acceptsFiles() {
        return body.length() >= 0 && connection.sendsFiles();
    }

    @Override
    public void write(FileBytes source) throws IOException, InterruptedException {
        KernelFileRegion region = connection.region(source);
        // Charge each file region half of the window, so that one region can be sent while the next is being read.
        send(region, source.count(), windowBytes / 2);
    }

    HttpExchange exchange() {
        return exchange;
    }

    Response response() {
        return response;
    }

    ResponseBody.Stream body() {
        return body;
    }

    boolean isChunked() {
        return chunked;
    }

    boolean isKeepAlive() {
        return keepAlive;
    }

    /** Called when the head has been sent. */
    void sentHead(boolean inChunks, boolean keepsConnection) {
        chunked = inChunks;
        keepAlive = keepsConnection;
    }

    /** Returns true on the first call only. Used to detect the first fragment of the body. */
    boolean takeFirst() {
        boolean first = firstPiece;
        firstPiece = false;
        return first;
    }

    /** Returns bytes to the flow-control window after they have been sent or discarded. */
    void acknowledge(int bytes, boolean success) {
        budget.released(bytes);
        lock.lock();
        try {
            inFlightBytes -= bytes;
            if (!success) disconnected = true;
            windowChanged.signal();
        } finally {
            lock.unlock();
        }
    }

    /** Aborts the stream because the exchange has ended. */
    void cancel() {
        acknowledge(0, false);
    }

    @Override
    public int pieceBytes() {
        return Math.min(budget.isExceeded() ? BufferBudget.SMALL_BYTES : PIECE_BYTES, windowBytes);
    }

    private void begin() throws IOException {
        if (started) return;
        started = true;
        onLoop(() -> connection.writer().beginStream(this));
    }

    private void send(ByteBuf piece) throws IOException, InterruptedException {
        send(piece, piece.readableBytes(), piece.readableBytes());
    }

    /**
     * Sends one fragment, blocking until the flow-control window has space.
     *
     * @param weight bytes that the fragment is charged against the window
     */
    private void send(ReferenceCounted piece, long bytes, int weight) throws IOException, InterruptedException {
        boolean handedOver = false;
        try {
            if (body.length() >= 0 && writtenBytes + bytes > body.length()) {
                throw new IOException("the response body exceeds its declared length of " + body.length() + " bytes");
            }
            begin();
            awaitWritable(weight);
            onLoop(() -> connection.writer().piece(this, piece, bytes, weight));
            handedOver = true;
            writtenBytes += bytes;
        } finally {
            if (!handedOver) piece.release();
        }
    }

    private void awaitWritable(int bytes) throws IOException, InterruptedException {
        lock.lockInterruptibly();
        try {
            while (!disconnected && inFlightBytes > 0 && inFlightBytes + bytes > window()) windowChanged.await();
            if (disconnected) throw new ClientDisconnectedException();
            inFlightBytes += bytes;
            budget.acquired(bytes);
        } finally {
            lock.unlock();
        }
    }

    private int window() {
        return budget.isExceeded() ? Math.min(BufferBudget.SMALL_BYTES, windowBytes) : windowBytes;
    }

    private void abort(Throwable failure) {
        if (!started) {
            // Nothing has been sent yet, so the client can still receive an error response.
            exchange.deliver(exchange.errorResponse(failure));
            return;
        }
        if (!(failure instanceof ClientDisconnectedException)) {
            LOG.warn(
                    "{} {}: response truncated because the handler failed",
                    exchange.request().method(),
                    exchange.request().rawPath(),
                    failure);
        }
        try {
            connection.loop().execute(() -> {
                connection.closeNow();
                exchange.releaseCollected();
            });
        } catch (RejectedExecutionException e) {
            LOG.debug("the event loop has already stopped", e);
        }
    }

    private void onLoop(Runnable task) throws IOException {
        try {
            connection.loop().execute(task);
        } catch (RejectedExecutionException e) {
            throw new IOException("the server has stopped", e);
        }
    }

    /** Thrown when the client has closed the connection or stalled for too long. */
    private static final class ClientDisconnectedException extends IOException {
        private static final long serialVersionUID = 1L;

        ClientDisconnectedException() {
            super("the client has disconnected");
        }
    }
}
