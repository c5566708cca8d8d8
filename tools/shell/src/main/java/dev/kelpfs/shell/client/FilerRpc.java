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
    public <A> A ask(String what, ServerAddress filer, Duration longest, Function<SeaweedFilerBlockingStub, A> question)
            throws ServerCallException {
        try {
            return question.apply(SeaweedFilerGrpc.newBlockingStub(channels.to(filer))
                    .withDeadlineAfter(longest.toMillis(), TimeUnit.MILLISECONDS));
        } catch (StatusRuntimeException failed) {
            throw ServerCallException.of(what, "filer " + filer, failed);
        }
    }
}
