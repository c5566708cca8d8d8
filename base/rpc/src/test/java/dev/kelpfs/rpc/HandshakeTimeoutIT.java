package dev.kelpfs.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.wire.master.PingRequest;
import dev.kelpfs.wire.master.SeaweedGrpc;
import io.grpc.Status;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class HandshakeTimeoutIT {
    @Test
    void callToAServerThatOnlyAcceptsFailsAsUnsent() throws IOException {
        ExecutorService handlers = Executors.newCachedThreadPool();
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                RpcRuntime runtime = RpcRuntime.start(1, handlers);
                RpcChannels channels = new RpcChannels(runtime)) {
            ServerAddress address = new ServerAddress("127.0.0.1", 1, silent.getLocalPort());

            Status status = Status.fromThrowable(catchThrowable(() -> SeaweedGrpc.newBlockingStub(channels.to(address))
                    .withDeadlineAfter(2, TimeUnit.MINUTES)
                    .ping(PingRequest.getDefaultInstance())));

            assertThat(status.getCode()).isEqualTo(Status.Code.UNAVAILABLE);
            assertThat(ConnectFailures.isUnsent(status)).as(status.toString()).isTrue();
        } finally {
            handlers.shutdownNow();
        }
    }
}
