package dev.kelpfs.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.kelpfs.wire.master.PingRequest;
import dev.kelpfs.wire.master.SeaweedGrpc;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelOutboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.channel.ChannelPromise;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ClosedConnectionsTest {
    /** Closes a socket before it has connected. */
    private static final class EarlyClose extends ChannelOutboundHandlerAdapter {
        @Override
        public void connect(
                ChannelHandlerContext context, SocketAddress remote, SocketAddress local, ChannelPromise promise) {
            context.close();
            context.connect(remote, local, promise);
        }
    }

    @Test
    void callIsRetryableIfItsConnectionIsClosedWhileOpening() {
        ExecutorService handlers = Executors.newCachedThreadPool();
        try (RpcRuntime runtime = RpcRuntime.start(1, handlers)) {
            ManagedChannel channel = NettyChannelBuilder.forAddress("127.0.0.1", 1)
                    .eventLoopGroup(runtime.loops())
                    .channelFactory(() -> closingSocket(runtime), InetSocketAddress.class)
                    .intercept(new ClosedConnections())
                    .usePlaintext()
                    .build();
            Status status = Status.fromThrowable(catchThrowable(() -> SeaweedGrpc.newBlockingStub(channel)
                    .withDeadlineAfter(2, TimeUnit.MINUTES)
                    .ping(PingRequest.getDefaultInstance())));
            channel.shutdownNow();

            assertThat(status.getCode()).as("%s", status).isEqualTo(Status.Code.UNAVAILABLE);
            assertThat(status.getDescription()).isEqualTo("the connection was closed");
        } finally {
            handlers.shutdownNow();
        }
    }

    private static Channel closingSocket(RpcRuntime runtime) {
        Channel socket = runtime.newChannel(() -> {
            throw new AssertionError("a numeric address is not watched");
        });
        socket.pipeline().addLast(new EarlyClose());
        return socket;
    }
}
