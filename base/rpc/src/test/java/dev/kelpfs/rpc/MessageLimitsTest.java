package dev.kelpfs.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.wire.master.AssignRequest;
import dev.kelpfs.wire.master.AssignResponse;
import dev.kelpfs.wire.master.LookupVolumeRequest;
import dev.kelpfs.wire.master.LookupVolumeResponse;
import dev.kelpfs.wire.master.LookupVolumeResponse.VolumeIdLocation;
import dev.kelpfs.wire.master.PingRequest;
import dev.kelpfs.wire.master.PingResponse;
import dev.kelpfs.wire.master.SeaweedGrpc;
import io.grpc.Context;
import io.grpc.Status;
import io.grpc.Status.Code;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the memory limits for messages, and that calls with small messages keep working. */
class MessageLimitsTest {
    private static final int MEBIBYTE = 1 << 20;
    private static final int BUDGET = 4 * MEBIBYTE;
    private static final int MAX_ASSIGN_BYTES = MEBIBYTE;

    private final ExecutorService handlers = Executors.newCachedThreadPool();
    private final RpcRuntime runtime = RpcRuntime.start(1, handlers, BUDGET);
    private final RpcChannels channels = new RpcChannels(runtime);
    private final CountDownLatch working = new CountDownLatch(1);
    private final CountDownLatch mayFinish = new CountDownLatch(1);
    private RpcServer server;

    @BeforeEach
    void serve() throws IOException {
        RpcServerOptions options = RpcServerOptions.on(
                        List.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0)))
                .withMaxMessageBytes(
                        method -> method.endsWith("/Assign") ? MAX_ASSIGN_BYTES : RpcLimits.MAX_MESSAGE_BYTES);
        server = RpcServer.start(runtime, options, List.of(new SizeService()), () -> "");
    }

    @AfterEach
    void stop() {
        mayFinish.countDown();
        server.close();
        channels.close();
        runtime.close();
        handlers.shutdownNow();
    }

    private SeaweedGrpc.SeaweedBlockingStub calls() {
        return SeaweedGrpc.newBlockingStub(channels.to(new ServerAddress("127.0.0.1", 1, server.port())))
                .withDeadlineAfter(60, TimeUnit.SECONDS);
    }

    private long ping(int bytes, String compression) {
        PingRequest request =
                PingRequest.newBuilder().setTarget("x".repeat(bytes)).build();
        return (compression.isEmpty() ? calls() : calls().withCompression(compression))
                .ping(request)
                .getStartTimeNs();
    }

    private static void assertExhausted(ThrowingCallable call, String reason) {
        assertThatThrownBy(call).isInstanceOfSatisfying(StatusRuntimeException.class, rejected -> {
            assertThat(rejected.getStatus().getCode()).isEqualTo(Code.RESOURCE_EXHAUSTED);
            assertThat(rejected.getStatus().getDescription()).contains(reason);
        });
    }

    @Test
    void enforcesPerMethodLimit() {
        AssignRequest fits = AssignRequest.newBuilder()
                .setCollection("x".repeat(MAX_ASSIGN_BYTES - 100))
                .build();
        AssignRequest tooLarge = AssignRequest.newBuilder()
                .setCollection("x".repeat(MAX_ASSIGN_BYTES))
                .build();
        assertThat(calls().assign(fits).getCount()).isEqualTo(MAX_ASSIGN_BYTES - 100);
        assertExhausted(() -> calls().assign(tooLarge), "master_pb.Seaweed/Assign: message exceeds the limit of 1 MiB");
        assertExhausted(() -> calls().withCompression("gzip").assign(tooLarge), "limit of 1 MiB");
        assertThat(ping(2 * MEBIBYTE, ""))
                .as("another method, on the same connection")
                .isEqualTo(2 * MEBIBYTE);
    }

    @Test
    void smallCallsProceedWhenSharedMemoryIsFull() throws Exception {
        CompletableFuture<Long> first = CompletableFuture.supplyAsync(() -> ping(3 * MEBIBYTE + 1, ""), handlers);
        assertThat(working.await(60, TimeUnit.SECONDS)).isTrue();
        assertExhausted(() -> ping(2 * MEBIBYTE, ""), "shared message memory of 4 MiB");
        assertExhausted(() -> ping(2 * MEBIBYTE, "gzip"), "shared message memory of 4 MiB");
        for (int i = 0; i < 20; i++) assertThat(ping(1000, "")).isEqualTo(1000);

        mayFinish.countDown();
        assertThat(first.get(60, TimeUnit.SECONDS)).isEqualTo(3 * MEBIBYTE + 1);
        // The call holds its memory until the server sees it complete, which can be after the client does.
        assertThat(pingWhenFree(3 * MEBIBYTE)).isEqualTo(3 * MEBIBYTE);
    }

    /** Each empty string takes only two bytes on the wire. */
    @Test
    void chargesDeserializedSize() {
        assertThat(lookUp(20_000, "").getVolumeIdLocationsCount()).isEqualTo(1);
        assertExhausted(() -> lookUp(500_000, ""), "shared message memory of 4 MiB");
        assertExhausted(() -> lookUp(500_000, "gzip"), "shared message memory of 4 MiB");
        assertThat(lookUp(20_000, "gzip").getVolumeIdLocations(0).getVolumeOrFileId())
                .isEqualTo("20000");
    }

    private LookupVolumeResponse lookUp(int names, String compression) {
        LookupVolumeRequest request = LookupVolumeRequest.newBuilder()
                .addAllVolumeOrFileIds(Collections.nCopies(names, ""))
                .build();
        return (compression.isEmpty() ? calls() : calls().withCompression(compression)).lookupVolume(request);
    }

    @Test
    void excessConnectionsGetAnError() throws Exception {
        RpcServerOptions options =
                RpcServerOptions.on(List.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0)));
        List<RpcChannels> connected = new ArrayList<>();
        try (RpcServer small =
                RpcServer.start(runtime, options.withMaxConnections(4), List.of(new SizeService()), () -> "")) {
            for (int i = 0; i < 4; i++) {
                connected.add(new RpcChannels(runtime));
                SeaweedGrpc.SeaweedBlockingStub calls = SeaweedGrpc.newBlockingStub(
                                connected.get(i).to(new ServerAddress("127.0.0.1", 1, small.port())))
                        .withDeadlineAfter(60, TimeUnit.SECONDS);
                if (i < 3)
                    assertThat(calls.assign(AssignRequest.getDefaultInstance()).getCount())
                            .isZero();
                else
                    assertThatThrownBy(() -> calls.assign(AssignRequest.getDefaultInstance()))
                            .as("one address may use three quarters of the connections")
                            .hasMessageContaining(
                                    "UNAVAILABLE: this server has reached its per-address or total connection limit");
            }
            connected.get(0).close();
            SeaweedGrpc.SeaweedBlockingStub last = SeaweedGrpc.newBlockingStub(
                            connected.get(3).to(new ServerAddress("127.0.0.1", 1, small.port())))
                    .withDeadlineAfter(60, TimeUnit.SECONDS);
            Await.until(
                    "the closed connection's slot is released",
                    Await.MAX_TIMEOUT,
                    () -> last.assign(AssignRequest.getDefaultInstance()).getCount() == 0);
        } finally {
            connected.forEach(RpcChannels::close);
        }
    }

    private long pingWhenFree(int bytes) {
        while (true) {
            try {
                return ping(bytes, "");
            } catch (StatusRuntimeException e) {
                if (e.getStatus().getCode() != Code.RESOURCE_EXHAUSTED) throw e;
            }
        }
    }

    @Test
    void stalledMessageReleasesMemory() {
        MessageMemory memory = new MessageMemory(BUDGET);
        ReceivedMessages slow = startMessage(memory);
        ReceivedMessages complete = startMessage(memory);
        List<Status> rejected = new ArrayList<>();
        slow.setRejector(rejected::add);
        complete.setRejector(rejected::add);
        complete.inboundMessageRead(0, 3 * MEBIBYTE / 2, 3 * MEBIBYTE / 2);

        for (int second = 0; second < 30; second += RpcLimits.SLOW_MESSAGE_CHECK_SECONDS) memory.checkSlow();
        assertThat(rejected).as("during the first 30 seconds").isEmpty();
        assertThat(memory.tryAcquire(2 * MEBIBYTE)).isFalse();
        memory.checkSlow();
        assertThat(rejected).extracting(Status::getCode).containsExactly(Code.RESOURCE_EXHAUSTED);
        assertThat(rejected.get(0).getDescription()).contains("arrived too slowly");
        assertThat(memory.tryAcquire(2 * MEBIBYTE)).isTrue();
    }

    private static ReceivedMessages startMessage(MessageMemory memory) {
        ReceivedMessages call = (ReceivedMessages) ReceivedMessages.factory(memory, method -> BUDGET)
                .newServerStreamTracer("master_pb.Seaweed/Ping", new io.grpc.Metadata());
        assertThat(call.filterContext(Context.ROOT)).isNotNull();
        call.inboundMessage(0);
        call.inboundWireSize(3 * MEBIBYTE / 2);
        return call;
    }

    private final class SizeService extends SeaweedGrpc.SeaweedImplBase {
        @Override
        public void ping(PingRequest request, StreamObserver<PingResponse> observer) {
            int bytes = request.getTarget().length();
            if (bytes == 3 * MEBIBYTE + 1) {
                working.countDown();
                try {
                    mayFinish.await();
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
            }
            observer.onNext(PingResponse.newBuilder().setStartTimeNs(bytes).build());
            observer.onCompleted();
        }

        @Override
        public void lookupVolume(LookupVolumeRequest request, StreamObserver<LookupVolumeResponse> observer) {
            observer.onNext(LookupVolumeResponse.newBuilder()
                    .addVolumeIdLocations(VolumeIdLocation.newBuilder()
                            .setVolumeOrFileId(Integer.toString(request.getVolumeOrFileIdsCount())))
                    .build());
            observer.onCompleted();
        }

        @Override
        public void assign(AssignRequest request, StreamObserver<AssignResponse> observer) {
            observer.onNext(AssignResponse.newBuilder()
                    .setCount(request.getCollection().length())
                    .build());
            observer.onCompleted();
        }
    }
}
