package dev.kelpfs.filerclient;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.wire.filer.SubscribeMetadataRequest;
import dev.kelpfs.wire.filer.SubscribeMetadataResponse;
import io.grpc.Context;
import io.grpc.StatusRuntimeException;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/**
 * Reads a filer's change events in order, starting at a given time. Supports a single reader thread, but may be closed
 * from any thread. Flow control bounds memory use if the reader is slow.
 *
 * <p>Source: docs/protocol/filer.md, Subscriptions.
 */
public final class ChangeStream implements AutoCloseable {
    private final ServerAddress filer;
    private final Context.CancellableContext call;
    private final Iterator<SubscribeMetadataResponse> responses;

    private ChangeStream(
            ServerAddress filer, Context.CancellableContext call, Iterator<SubscribeMetadataResponse> responses) {
        this.filer = filer;
        this.call = call;
        this.responses = responses;
    }

    static ChangeStream open(FilerCalls calls, SubscribeMetadataRequest request) {
        ServerAddress filer = calls.preferred();
        Context.CancellableContext call = Context.ROOT.withCancellation();
        Context before = call.attach();
        try {
            return new ChangeStream(
                    filer, call, calls.stubWithoutDeadline(filer).subscribeMetadata(request));
        } finally {
            call.detach(before);
        }
    }

    /**
     * Blocks until the next response arrives. A response contains one event, plus more in {@code events} if the request
     * allows batching.
     *
     * @return empty if the stream has ended, for example on reaching {@code until_ns}
     * @throws FilerException if the connection was lost, the filer rejected the request, or the stream was closed
     */
    public Optional<SubscribeMetadataResponse> next() throws FilerException {
        try {
            return responses.hasNext() ? Optional.of(responses.next()) : Optional.empty();
        } catch (StatusRuntimeException e) {
            throw FilerException.of("change subscription", filer, e, List.of());
        }
    }

    /** Closes the stream, even if a reader is blocked. */
    @Override
    public void close() {
        call.cancel(null);
    }
}
