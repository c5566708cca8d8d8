package dev.kelpfs.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.wire.master.PingRequest;
import dev.kelpfs.wire.master.PingResponse;
import dev.kelpfs.wire.master.SeaweedGrpc;
import io.grpc.BindableService;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests unary calls over streams. The test method returns the length of the text, rejects "refused", and blocks on
 * "kept" until released.
 */
class UnaryStreamsTest {
    private final ExecutorService handlers = Executors.newCachedThreadPool();
    private final RpcRuntime runtime = RpcRuntime.start(1, handlers);
    private final RpcChannels channels = new RpcChannels(runtime);
    private final UnaryStreams streams = new UnaryStreams();
    private final UnaryStreamPool<PingRequest, PingResponse> pool = new UnaryStreamPool<>(SeaweedGrpc.getPingMethod());
    private final ConcurrentLinkedQueue<String> handled = new ConcurrentLinkedQueue<>();
    private final CountDownLatch blocked = new CountDownLatch(1);
    private final CountDownLatch mayRespond = new CountDownLatch(1);
    private RpcServer server;
    private ServerAddress address;

    @BeforeEach
    void serve() throws IOException {
        BindableService service = () -> ServerServiceDefinition.builder("master_pb.SeaweedStreams")
                .addMethod(streams.serve(SeaweedGrpc.getPingMethod(), this::respond))
                .build();
        server = RpcServer.start(
                runtime,
                RpcServerOptions.on(List.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))),
                List.of(service),
                () -> "fresh");
        address = new ServerAddress("127.0.0.1", 1, server.port());
    }

    @AfterEach
    void stop() {
        mayRespond.countDown();
        streams.close();
        server.close();
        channels.close();
        runtime.close();
        handlers.shutdownNow();
    }

    private void respond(PingRequest request, StreamObserver<PingResponse> out) {
        handled.add(request.getTarget());
        if (request.getTarget().equals("refused")) {
            out.onError(Status.PERMISSION_DENIED.withDescription("no").asRuntimeException());
            return;
        }
        if (request.getTarget().equals("kept")) {
            blocked.countDown();
            try {
                mayRespond.await();
            } catch (InterruptedException e) {
                return;
            }
        }
        out.onNext(PingResponse.newBuilder()
                .setStartTimeNs(request.getTarget().length())
                .build());
        out.onCompleted();
    }

    private long send(String text, long timeoutSeconds) {
        return pool.call(
                        channels.to(address),
                        PingRequest.newBuilder().setTarget(text).build(),
                        TimeUnit.SECONDS.toNanos(timeoutSeconds))
                .getStartTimeNs();
    }

    @Test
    void matchesResponsesAfterErrorsAndTimeouts() throws Exception {
        assertThat(send("one", 60)).isEqualTo(3);
        assertThatThrownBy(() -> send("refused", 60))
                .isInstanceOf(StatusRuntimeException.class)
                .hasMessage("PERMISSION_DENIED: no");
        assertThatThrownBy(() -> send("kept", 0))
                .isInstanceOf(StatusRuntimeException.class)
                .hasMessageStartingWith("DEADLINE_EXCEEDED");
        List<Future<Long>> several = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            String text = "x".repeat(i);
            several.add(handlers.submit(() -> send(text, 60)));
        }
        for (int i = 0; i < 100; i++) assertThat(several.get(i).get()).isEqualTo(i);
    }

    /** Otherwise clients would assume that a request that was never sent may have taken effect. */
    @Test
    void reportsConnectFailure() {
        assertThat(send("one", 60)).isEqualTo(3);
        streams.close();
        server.close();
        for (int i = 0; i < 3; i++) {
            assertThatThrownBy(() -> send("two", 60))
                    .isInstanceOfSatisfying(
                            StatusRuntimeException.class,
                            failed -> assertThat(ConnectFailures.isUnconnected(failed.getStatus()))
                                    .isTrue());
        }
        assertThat(handled).containsExactly("one");
    }

    /** Otherwise every server shutdown would leave clients unsure whether their request took effect. */
    @Test
    void replacesStreamClosedBeforeFirstRequest() throws Exception {
        AtomicInteger opened = new AtomicInteger();
        BindableService stopping = () -> ServerServiceDefinition.builder("master_pb.SeaweedStreams")
                .addMethod(
                        UnaryStreams.method(SeaweedGrpc.getPingMethod()),
                        ServerCalls.asyncBidiStreamingCall(responses -> {
                            boolean isOver = opened.incrementAndGet() % 3 != 0;
                            if (isOver) responses.onCompleted();
                            return new StreamObserver<PingRequest>() {
                                @Override
                                public void onNext(PingRequest request) {
                                    if (isOver) return;
                                    responses.onNext(PingResponse.newBuilder()
                                            .setStartTimeNs(7)
                                            .build());
                                    responses.onCompleted();
                                }

                                @Override
                                public void onError(Throwable cancelled) {}

                                @Override
                                public void onCompleted() {}
                            };
                        }))
                .build();
        server.close();
        server = RpcServer.start(
                runtime,
                RpcServerOptions.on(List.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))),
                List.of(stopping),
                () -> "fresh");
        address = new ServerAddress("127.0.0.1", 1, server.port());
        assertThat(send("one", 60)).isEqualTo(7);
        assertThat(opened).hasValue(3);
    }

    /** A stopping server closes idle streams without losing or duplicating any request. */
    @Test
    void requestsContinueWhenServerClosesStreams() throws Exception {
        assertThat(send("before", 60)).isEqualTo(6);
        Future<Long> running = handlers.submit(() -> send("kept", 60));
        blocked.await();
        assertThat(send("beside", 60)).isEqualTo(6);
        streams.close();
        mayRespond.countDown();
        assertThat(running.get()).isEqualTo(4);
        for (int i = 0; i < 20; i++) assertThat(send("after" + i, 60)).isGreaterThan(5);
        assertThat(handled).hasSize(23).doesNotHaveDuplicates();
    }
}
