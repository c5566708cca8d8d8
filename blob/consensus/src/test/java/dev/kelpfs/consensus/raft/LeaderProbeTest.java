package dev.kelpfs.consensus.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.consensus.raft.LeaderProbe.WatchedLeader;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.rpc.RpcRuntime;
import dev.kelpfs.rpc.RpcServer;
import dev.kelpfs.rpc.RpcServerOptions;
import dev.kelpfs.testkit.Await;
import io.grpc.ConnectivityState;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class LeaderProbeTest {
    private static final int EXPECTED_DETECTIONS = 3;
    private static final int MAX_ROUNDS = 10;

    private static RpcServer serve(RpcRuntime runtime, int port) throws Exception {
        InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
        return RpcServer.start(runtime, RpcServerOptions.on(List.of(address)), List.of(), () -> "id");
    }

    /** Other calls to the same server replace the channel after a failure. */
    @Test
    void keepsWatchingLeaderAfterBriefOutage() throws Exception {
        BlockingQueue<WatchedLeader> gone = new LinkedBlockingQueue<>();
        try (ExecutorService handlers = Executors.newVirtualThreadPerTaskExecutor();
                RpcRuntime runtime = RpcRuntime.start(1, handlers);
                RpcChannels channels = new RpcChannels(runtime);
                LeaderProbe probe = new LeaderProbe(channels, new MemberRoutes(), Duration.ofSeconds(10), gone::add)) {
            RpcServer server = serve(runtime, 0);
            ServerAddress address = new ServerAddress("127.0.0.1", 1, server.port());
            probe.follow(new WatchedLeader(new MemberId(address, "first").id(), 1));
            int detected = 0;
            // A connection that breaks immediately may go unnoticed.
            for (int round = 0; round < MAX_ROUNDS && detected < EXPECTED_DETECTIONS; round++) {
                Await.until(
                        "the leader is connected",
                        Await.MAX_TIMEOUT,
                        () -> channels.to(address).getState(true) == ConnectivityState.READY);
                server.close();
                if (gone.poll(5, TimeUnit.SECONDS) != null) detected++;
                gone.clear();
                Await.until(
                        "the channel has failed",
                        Await.MAX_TIMEOUT,
                        () -> channels.current(address).getState(true) == ConnectivityState.TRANSIENT_FAILURE);
                channels.to(address);
                server = serve(runtime, address.grpcPort());
            }
            server.close();
            assertThat(detected).isEqualTo(EXPECTED_DETECTIONS);
        }
    }
}
