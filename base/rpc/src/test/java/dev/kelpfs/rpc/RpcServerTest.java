package dev.kelpfs.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.wire.master.PingRequest;
import dev.kelpfs.wire.master.PingResponse;
import dev.kelpfs.wire.master.SeaweedGrpc;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptors;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RpcServerTest {
    private static final String PING = "master_pb.Seaweed/Ping";

    private final ExecutorService handlers = Executors.newCachedThreadPool(task -> new Thread(task, "handler"));
    private final RpcRuntime runtime = RpcRuntime.start(1, handlers);
    private final RpcChannels channels = new RpcChannels(runtime);
    private final AtomicReference<String> servedBy = new AtomicReference<>("");
    private RpcServer server;

    @BeforeEach
    void serve() throws IOException {
        server = RpcServer.start(runtime, RpcServerOptions.on(loopback(0)), List.of(new PingService()), () -> "fresh");
    }

    @AfterEach
    void stop() {
        server.close();
        channels.close();
        runtime.close();
        handlers.shutdownNow();
    }

    @Test
    void servesOverChannel() {
        assertThat(ping(channels.to(address(server)))).isEqualTo(7);
        assertThat(servedBy.get()).isEqualTo("handler");
    }

    @Test
    void servesOverIpv6() throws IOException {
        InetAddress ipv6 = InetAddress.getByName("::1");
        assumeTrue(NetworkInterface.getByInetAddress(ipv6) != null, "IPv6 is not available on this host");
        RpcServerOptions options = RpcServerOptions.on(List.of(new InetSocketAddress(ipv6, 0)));
        try (RpcServer other = RpcServer.start(runtime, options, List.of(new PingService()), () -> "fresh")) {
            assertThat(ping(channels.to(new ServerAddress("::1", 1, other.port()))))
                    .isEqualTo(7);
        }
    }

    @Test
    void nonBlockingMethodsRunOnEventLoop() throws IOException {
        RpcServerOptions direct = RpcServerOptions.on(loopback(0)).withNonBlocking(Set.of(PING));
        try (RpcServer fast = RpcServer.start(runtime, direct, List.of(new PingService()), () -> "fresh")) {
            assertThat(ping(channels.to(address(fast)))).isEqualTo(7);
            assertThat(servedBy.get()).startsWith("kelp-rpc");
        }
    }

    @Test
    void heavyMethodsRunOnDedicatedPool() throws IOException {
        RpcServerOptions heavy = RpcServerOptions.on(loopback(0)).withHeavy(Set.of(PING));
        try (RpcServer slow = RpcServer.start(runtime, heavy, List.of(new PingService()), () -> "fresh")) {
            assertThat(ping(channels.to(address(slow)))).isEqualTo(7);
            assertThat(servedBy.get()).startsWith("kelp-rpc-heavy");
        }
    }

    @Test
    void trailerEchoesOrGeneratesRequestId() {
        assertThat(trailerOfPing(new Metadata())).isEqualTo("fresh");

        Metadata sentHeaders = new Metadata();
        sentHeaders.put(RequestIdTrailer.REQUEST_ID, "mine");
        assertThat(trailerOfPing(sentHeaders)).isEqualTo("mine");
    }

    @Test
    void reportsPortInUseWithAdvice() {
        assertThatThrownBy(() -> RpcServer.start(
                        runtime, RpcServerOptions.on(loopback(server.port())), List.of(new PingService()), () -> ""))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("127.0.0.1:" + server.port())
                .hasMessageContaining("-port.grpc");
    }

    @Test
    void firstCallAfterServerRestartSucceeds() throws Exception {
        ServerAddress address = address(server);
        for (int round = 0; round < 5; round++) {
            server.close();
            assertThatThrownBy(() -> ping(channels.to(address))).isInstanceOf(StatusRuntimeException.class);
            server = RpcServer.start(
                    runtime,
                    RpcServerOptions.on(loopback(address.grpcPort())),
                    List.of(new PingService()),
                    () -> "fresh");
            assertThat(ping(channels.to(address))).isEqualTo(7);
        }
    }

    @Test
    void reopensEvictedChannel() {
        Channel first = channels.to(address(server));
        channels.evict(address(server));

        assertThat(channels.to(address(server))).isNotSameAs(first);
        assertThatThrownBy(() -> ping(first))
                .as("a caller holding the old channel can safely retry")
                .isInstanceOfSatisfying(
                        StatusRuntimeException.class,
                        failed -> assertThat(ConnectFailures.isUnsent(failed.getStatus()))
                                .isTrue());
        assertThat(ping(channels.to(address(server)))).isEqualTo(7);
    }

    @Test
    void closedServerIsUnavailable() {
        ServerAddress gone = address(server);
        server.close();

        assertThatThrownBy(() -> ping(channels.to(gone)))
                .isInstanceOfSatisfying(
                        StatusRuntimeException.class,
                        e -> assertThat(e.getStatus().getCode()).isEqualTo(Status.Code.UNAVAILABLE));
    }

    private String trailerOfPing(Metadata headers) {
        AtomicReference<String> seen = new AtomicReference<>("");
        Channel observed = ClientInterceptors.intercept(
                channels.to(address(server)),
                MetadataUtils.newAttachHeadersInterceptor(headers),
                new io.grpc.ClientInterceptor() {
                    @Override
                    public <Q, A> ClientCall<Q, A> interceptCall(
                            MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
                        return new SimpleForwardingClientCall<Q, A>(next.newCall(method, options)) {
                            @Override
                            public void start(Listener<A> listener, Metadata sent) {
                                super.start(
                                        new SimpleForwardingClientCallListener<A>(listener) {
                                            @Override
                                            public void onClose(Status status, Metadata trailers) {
                                                seen.set(trailers.get(RequestIdTrailer.REQUEST_ID));
                                                super.onClose(status, trailers);
                                            }
                                        },
                                        sent);
                            }
                        };
                    }
                });
        ping(observed);
        return seen.get();
    }

    private static long ping(Channel channel) {
        return SeaweedGrpc.newBlockingStub(channel)
                .withDeadlineAfter(60, TimeUnit.SECONDS)
                .ping(PingRequest.getDefaultInstance())
                .getStartTimeNs();
    }

    private static ServerAddress address(RpcServer server) {
        return new ServerAddress("127.0.0.1", 1, server.port());
    }

    private static List<InetSocketAddress> loopback(int port) {
        return List.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
    }

    private final class PingService extends SeaweedGrpc.SeaweedImplBase {
        @Override
        public void ping(PingRequest request, StreamObserver<PingResponse> observer) {
            servedBy.set(Thread.currentThread().getName());
            observer.onNext(PingResponse.newBuilder().setStartTimeNs(7).build());
            observer.onCompleted();
        }
    }
}
