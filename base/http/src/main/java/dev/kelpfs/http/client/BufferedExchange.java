package dev.kelpfs.http.client;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpResponse;
import java.util.Arrays;
import java.util.function.Consumer;

/** An exchange that buffers its entire response, which must be small. */
final class BufferedExchange extends PeerExchange {
    static final int MAX_BYTES = 64 << 10;

    private final Consumer<PeerOutcome> callback;
    private int status;
    private HttpHeaders headers = EmptyHttpHeaders.INSTANCE;
    private byte[] body = new byte[0];

    BufferedExchange(PeerRequest request, Consumer<PeerOutcome> callback) {
        super(request);
        this.callback = callback;
    }

    @Override
    void started(PeerConnection connection) {
        status = 0;
        body = new byte[0];
    }

    @Override
    void head(HttpResponse head) {
        status = head.status().code();
        headers = head.headers();
    }

    @Override
    String content(ByteBuf piece) {
        int bytes = piece.readableBytes();
        try {
            if (body.length + bytes > MAX_BYTES) return "sent a response larger than " + MAX_BYTES + " bytes";
            byte[] joined = bytes == 0 ? body : Arrays.copyOf(body, body.length + bytes);
            if (bytes > 0) System.arraycopy(ByteBufUtil.getBytes(piece), 0, joined, body.length, bytes);
            body = joined;
            return "";
        } finally {
            piece.release();
        }
    }

    @Override
    boolean isReaderBehind() {
        return false;
    }

    @Override
    void end() {
        callback.accept(new PeerOutcome.Responded(status, headers, body));
    }

    @Override
    void fail(PeerFailure kind, String reason) {
        callback.accept(new PeerOutcome.Failed(kind, reason));
    }
}
