package dev.kelpfs.http.client;

import dev.kelpfs.http.BodyQueue;
import dev.kelpfs.http.client.PeerClient.PeerException;
import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpUtil;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/** An exchange whose response is streamed to a single virtual thread. */
final class StreamedExchange extends PeerExchange {
    private static final int WINDOW_BYTES = 256 << 10;

    private final CompletableFuture<PeerResponse> response = new CompletableFuture<>();
    private final BodyQueue queue = new BodyQueue(WINDOW_BYTES, () -> {}, this::resumeReading);

    /**
     * The connection that carries this exchange. Set before the response future completes, so that it is visible to the
     * reader.
     */
    private volatile @Nullable PeerConnection connection;
    /** True while the queue is full and socket reads are paused. Confined to the event loop. */
    private boolean full;

    StreamedExchange(PeerRequest request) {
        super(request);
    }

    /** Blocks until the response head arrives. */
    PeerResponse awaitHead() throws PeerException, InterruptedException {
        boolean taken = false;
        try {
            PeerResponse head = response.get();
            taken = true;
            return head;
        } catch (ExecutionException e) {
            if (e.getCause() instanceof PeerException peerError) {
                throw new PeerException(peerError.kind(), String.valueOf(peerError.getMessage()));
            }
            throw new IllegalStateException("a request failed with an unexpected error", e.getCause());
        } finally {
            // If the caller was interrupted, nothing will read the response, so close it when it arrives.
            if (!taken)
                response.whenComplete((late, failure) -> {
                    if (late != null) late.close();
                });
        }
    }

    @Override
    void started(PeerConnection peerConnection) {
        connection = peerConnection;
    }

    @Override
    void head(HttpResponse head) {
        response.complete(new PeerResponse(
                head.status().code(),
                head.headers(),
                HttpUtil.getContentLength(head, PeerResponse.UNKNOWN_LENGTH),
                queue,
                this::close));
    }

    @Override
    String content(ByteBuf piece) {
        if (!piece.isReadable()) {
            piece.release();
            return "";
        }
        full = !queue.offer(piece);
        PeerConnection peerConnection = connection;
        if (full && peerConnection != null) peerConnection.setAutoRead(false);
        return "";
    }

    @Override
    boolean isReaderBehind() {
        return full;
    }

    @Override
    void end() {
        queue.complete();
    }

    @Override
    void fail(PeerFailure kind, String reason) {
        response.completeExceptionally(new PeerException(kind, reason));
        queue.fail(() -> new PeerException(kind, reason));
    }

    /** Ends the exchange when the reader has consumed the body or abandons the rest of it. */
    private void close() {
        queue.close();
        PeerConnection peerConnection = connection;
        if (peerConnection != null) peerConnection.onLoop(() -> peerConnection.abandon(this));
    }

    private void resumeReading() {
        PeerConnection peerConnection = connection;
        if (peerConnection != null) {
            peerConnection.onLoop(() -> {
                full = false;
                peerConnection.resumeReading(this);
            });
        }
    }
}
