package dev.kelpfs.http.client;

import dev.kelpfs.http.Response;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** An exchange that turns the peer's complete response into a {@link Response}, without copying its body. */
final class RelayedExchange extends PeerExchange {
    private final int maxBytes;
    private final Predicate<CharSequence> headerFilter;
    private final Consumer<Response> onResponse;
    private final Consumer<PeerOutcome.Failed> onFailure;
    private final List<ByteBuf> pieces = new ArrayList<>();
    private @Nullable Response response;
    private long bytes;

    RelayedExchange(
            PeerRequest request,
            int maxBytes,
            Predicate<CharSequence> headerFilter,
            Consumer<Response> onResponse,
            Consumer<PeerOutcome.Failed> onFailure) {
        super(request);
        this.maxBytes = maxBytes;
        this.headerFilter = headerFilter;
        this.onResponse = onResponse;
        this.onFailure = onFailure;
    }

    @Override
    void started(PeerConnection connection) {
        discardBody();
    }

    @Override
    void head(HttpResponse head) {
        Response relayed = Response.of(head.status().code());
        for (var all = head.headers().iteratorCharSequence(); all.hasNext(); ) {
            Map.Entry<CharSequence, CharSequence> header = all.next();
            if (headerFilter.test(header.getKey())) relayed.addHeader(header.getKey(), header.getValue());
        }
        response = relayed;
    }

    @Override
    String content(ByteBuf piece) {
        pieces.add(piece);
        bytes += piece.readableBytes();
        return bytes > maxBytes ? "sent a response larger than " + maxBytes + " bytes" : "";
    }

    @Override
    boolean isReaderBehind() {
        return false;
    }

    @Override
    void end() {
        Response complete = Objects.requireNonNull(response);
        if (bytes == 0) discardBody();
        else complete.body(Unpooled.wrappedBuffer(pieces.toArray(ByteBuf[]::new)));
        onResponse.accept(complete);
    }

    @Override
    void fail(PeerFailure kind, String reason) {
        discardBody();
        onFailure.accept(new PeerOutcome.Failed(kind, reason));
    }

    private void discardBody() {
        pieces.forEach(ByteBuf::release);
        pieces.clear();
        bytes = 0;
    }
}
