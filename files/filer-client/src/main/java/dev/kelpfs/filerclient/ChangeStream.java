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
 * Reads the change events of a filer, in order, from a given time on. One thread reads; any thread may close it. Flow
 * control limits the memory if the reader is slow.
 *
 * <p>Source: docs/protocol/filer.md, Subscriptions.
 */
public final class ChangeStream implements AutoCloseable {
    private final ServerAddress filer;
    private final Context.CancellableContext call;
    private final Iterator<SubscribeMetadataResponse> responses;

    private ChangeStream(ServerAddress filer, Context.CancellableContext call, Iterator<SubscribeMetadataResponse> responses) {
        this.filer = filer;
        this.call = call;
        this.responses = responses;
    }

    static ChangeStream open(FilerCalls calls, SubscribeMetadataRequest request) {
        ServerAddress filer = calls.preferred();
        Context.CancellableContext call = Context.ROOT.withCancellation();
        Context before = call.attach();
        try {
            return new ChangeStream(filer, call, calls.unlimited(filer).subscribeMetadata(request));
        } finally {
            call.detach(before);
        }
    }

    /**
     * Waits for the next response. It has one event and, if the request allows batches, further ones in {@code events}.
     *
     * @return empty if the stream has ended, as it does at {@code until_ns}
     * @throws FilerException if the connection was lost, the filer refused, or the stream was closed
     */
    public Optional<SubscribeMetadataResponse> next() throws FilerException {
        try {
            return responses.hasNext() ? Optional.of(responses.next()) : Optional.empty();
        } catch (StatusRuntimeException failed) {
            throw FilerException.of("change subscription", filer, failed, List.of());
        }
    }

    /** Ends the stream, also while a reader waits. */
    @Override
    public void close() {
        call.cancel(null);
    }
}
