package dev.kelpfs.master;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.consensus.state.ApplyResult;
import dev.kelpfs.consensus.state.Leadership;
import dev.kelpfs.consensus.state.LocalLog;
import dev.kelpfs.consensus.state.MasterState;
import dev.kelpfs.consensus.state.StateLog;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.disk.memory.MemoryDisk;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.rpc.RpcRuntime;
import dev.kelpfs.rpc.RpcServer;
import dev.kelpfs.rpc.RpcServerOptions;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.wire.kelp.MasterCommand;
import dev.kelpfs.wire.master.Heartbeat;
import dev.kelpfs.wire.master.HeartbeatResponse;
import dev.kelpfs.wire.master.OfDiskType;
import dev.kelpfs.wire.master.SeaweedGrpc;
import io.grpc.BindableService;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/**
 * Tests a master that has been elected but whose term has not started, because its first command is not yet committed.
 */
class ElectedTest {
    private static final long LIMIT_SECONDS = 60;

    @Test
    void acceptsEarlyVolumeServerOnceTermStarts() throws Exception {
        BlockingQueue<HeartbeatResponse> responses = new LinkedBlockingQueue<>();
        BlockingQueue<Status> ends = new LinkedBlockingQueue<>();
        InetAddress loopback = InetAddress.getLoopbackAddress();
        ServerAddress address = ServerAddress.parse(loopback.getHostAddress() + ":9333.19333");
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
                RpcRuntime runtime = RpcRuntime.start(1, threads);
                RpcChannels channels = new RpcChannels(runtime);
                SlowLog log = new SlowLog(LocalLog.open(new MemoryDisk(), Path.of("/m"), Ticker.system(), "test"))) {
            MasterParts master = new MasterParts(new MasterParts.World(
                    log,
                    address,
                    List.of(address),
                    "c",
                    InstantSource.system(),
                    Ticker.system(),
                    new Random(1),
                    channels,
                    threads,
                    () -> {}));
            threads.submit(() -> {
                master.start();
                return true;
            });
            List<BindableService> services = new ArrayList<>();
            master.services().forEach(service -> services.add(() -> service));
            try (RpcServer server = RpcServer.start(
                    runtime, RpcServerOptions.on(List.of(new InetSocketAddress(loopback, 0))), services, () -> "id")) {
                log.awaitProposal();
                ServerAddress real = new ServerAddress(loopback.getHostAddress(), 1, server.port());
                StreamObserver<Heartbeat> heartbeats =
                        SeaweedGrpc.newStub(channels.to(real)).sendHeartbeat(new Recorder<>(responses, ends));
                heartbeats.onNext(Heartbeat.newBuilder()
                        .setIp("a")
                        .setPort(8080)
                        .setGrpcPort(18080)
                        .addMaxVolumeCounts(OfDiskType.newBuilder().setNumber(7))
                        .setVolumeDigest(0)
                        .setHasNoVolumes(true)
                        .build());
                log.commit();
                assertThat(responses.poll(LIMIT_SECONDS, TimeUnit.SECONDS))
                        .as("a response on the same stream")
                        .isNotNull()
                        .extracting(HeartbeatResponse::getVolumeSizeLimit)
                        .isNotEqualTo(0L);
                assertThat(ends).isEmpty();
                heartbeats.onCompleted();
            } finally {
                master.stop();
            }
        }
    }

    /** A log that commits nothing until the test allows it. */
    private record SlowLog(LocalLog delegate, CompletableFuture<Void> proposed, CompletableFuture<Void> commits)
            implements StateLog {
        SlowLog(LocalLog delegate) {
            this(delegate, new CompletableFuture<>(), new CompletableFuture<>());
        }

        void awaitProposal() throws InterruptedException {
            Await.until("the elected master proposes a command", Await.MAX_TIMEOUT, proposed::isDone);
        }

        void commit() {
            commits.complete(null);
        }

        @Override
        public CompletableFuture<ApplyResult> propose(MasterCommand command) {
            proposed.complete(null);
            return commits.thenCompose(_ -> delegate.propose(command));
        }

        @Override
        public <T> T read(Function<MasterState, T> reader) {
            return delegate.read(reader);
        }

        @Override
        public Leadership leadership() {
            return delegate.leadership();
        }

        @Override
        public boolean holdsLease() {
            return delegate.holdsLease();
        }

        @Override
        public void onLeadership(Consumer<Leadership> listener) {
            delegate.onLeadership(listener);
        }

        @Override
        public void close() throws IOException {
            delegate.close();
        }
    }
}
