package dev.kelpfs.shell.client;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.wire.filer.SeaweedFilerGrpc;
import dev.kelpfs.wire.filer.SeaweedFilerGrpc.SeaweedFilerBlockingStub;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Sends gRPC requests to filers. Thread-safe; all calls block. */
public final class FilerRpc {
    private final RpcChannels channels;

    public FilerRpc(RpcChannels channels) {
        this.channels = channels;
    }

    /**
     * Sends a request to one filer.
     *
     * @param operation name of the request in error messages
     * @throws ServerCallException if the filer rejects the request or times out
     */
    public <A> A send(
            String operation, ServerAddress filer, Duration timeout, Function<SeaweedFilerBlockingStub, A> request)
            throws ServerCallException {
        try {
            return request.apply(SeaweedFilerGrpc.newBlockingStub(channels.to(filer))
                    .withDeadlineAfter(timeout.toMillis(), TimeUnit.MILLISECONDS));
        } catch (StatusRuntimeException e) {
            throw ServerCallException.of(operation, "filer " + filer, e);
        }
    }
}
