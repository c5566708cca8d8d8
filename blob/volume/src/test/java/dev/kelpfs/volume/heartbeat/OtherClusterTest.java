package dev.kelpfs.volume.heartbeat;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.disk.memory.MemoryDisk;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.rpc.RpcRuntime;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.net.PortPair;
import dev.kelpfs.volume.heartbeat.KnownMasters.Content;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests a volume server in cluster a that encounters masters from cluster b. Time advances only when a test advances
 * it.
 */
class OtherClusterTest {
    private static final Path DATA = Path.of("/data");
    private static final NodeIdentity NODE =
            new NodeIdentity("127.0.0.1", 8080, 18080, "127.0.0.1:8080", "n", "dc", "r");

    private final ExecutorService handlers = Executors.newVirtualThreadPerTaskExecutor();
    private final RpcRuntime runtime = RpcRuntime.start(1, handlers);
    private final RpcChannels channels = new RpcChannels(runtime);
    private final MemoryDisk disk = new MemoryDisk();
    private final AtomicLong nanos = new AtomicLong();
    /** Reserves the ports of master a while it is down. */
    private final PortPair ports = PortPair.reserve();

    private KnownMasters known;
    private FakeMaster a;
    private FakeMaster b;

    @BeforeEach
    void startMasters() throws IOException {
        disk.createDirectories(DATA);
        known = new KnownMasters(disk, DATA);
        a = master(ports.grpc(), "a");
        b = master(0, "b");
    }

    @AfterEach
    void close() {
        a.close();
        b.close();
        ports.close();
        channels.close();
        runtime.close();
        handlers.shutdownNow();
    }

    private FakeMaster master(int port, String cluster) throws IOException {
        FakeMaster created = FakeMaster.start(runtime, port, FakeMaster.accepting(1000));
        return created.advertise(cluster, created.address(), created.address());
    }

    private HeartbeatLoop start(ServerAddress... masters) {
        HeartbeatEvents noOpEvents = new HeartbeatEvents() {
            @Override
            public void settings(long volumeSizeLimitBytes, boolean preallocate) {}

            @Override
            public void lost(ServerAddress master) {}
        };
        return HeartbeatLoop.start(
                List.of(masters),
                known,
                NODE,
                () -> new NodeSnapshot(NODE.fullBuilder().build(), List.of(), List.of()),
                channels,
                nanos::get,
                noOpEvents,
                fatal -> {});
    }

    private static void awaitMaster(HeartbeatLoop loop, FakeMaster master) throws InterruptedException {
        Await.until("the server follows " + master.address(), Await.MAX_TIMEOUT, () -> {
            master.publishView();
            return loop.master().filter(master.address()::isSameServer).isPresent();
        });
    }

    private static void awaitRejection(HeartbeatLoop loop, FakeMaster sender, String... fragments)
            throws InterruptedException {
        Await.until("the server rejects the master", Await.MAX_TIMEOUT, () -> {
            sender.publishView();
            return !loop.rejection().isEmpty();
        });
        assertThat(loop.rejection()).contains(fragments);
    }

    /** Joins the server to cluster a. */
    private void joinA() throws InterruptedException {
        try (HeartbeatLoop loop = start(a.address())) {
            awaitMaster(loop, a);
            Await.until(
                    "the cluster id is persisted",
                    Await.MAX_TIMEOUT,
                    () -> known.load().cluster().equals("a"));
        }
    }

    @Test
    void followsConfiguredLeaderAfterOwnMastersTimeOut() throws Exception {
        joinA();
        try (HeartbeatLoop loop = start(b.address(), a.address())) {
            awaitMaster(loop, a);
            awaitRejection(loop, b, "leads cluster b", "belongs to cluster a", "/data/.kelp-masters");
            assertThat(loop.ownMasters())
                    .extracting(ServerAddress::http)
                    .containsExactly(a.address().http());
            a.close();
            Await.until(
                    "the server has lost its master",
                    Await.MAX_TIMEOUT,
                    () -> loop.master().isEmpty());
            // An in-flight message from the other master may not be rejected until after the first clock step.
            Await.until("the rejection has expired", Await.MAX_TIMEOUT, () -> {
                nanos.addAndGet(Duration.ofSeconds(11).toNanos());
                return loop.rejection().isEmpty();
            });
            awaitRejection(loop, b, "30 s");
            assertThat(b.unreadHeartbeats())
                    .as("heartbeats received by cluster b")
                    .isZero();
            // Advance in steps, because the loss of the server's own master may be recorded only after the clock has
            // already moved.
            Await.until("the server follows the other master", Await.MAX_TIMEOUT, () -> {
                nanos.addAndGet(Duration.ofSeconds(1).toNanos());
                b.publishView();
                return loop.master().filter(b.address()::isSameServer).isPresent();
            });
            assertThat(b.unreadHeartbeats()).isPositive();
            Content stored = known.load();
            assertThat(stored.cluster()).isEqualTo("b");

            a = master(ports.grpc(), "a");
            awaitRejection(loop, a, "leads cluster a", "belongs to cluster b");
            assertThat(a.unreadHeartbeats()).isZero();
            assertThat(loop.master()).isPresent();
        }
    }

    @Test
    void timeoutCountsFromStartupIfOwnMastersNeverRespond() throws Exception {
        joinA();
        a.close();
        nanos.addAndGet(Duration.ofHours(1).toNanos());
        try (HeartbeatLoop loop = start(b.address())) {
            awaitRejection(loop, b, "30 s");
            assertThat(b.unreadHeartbeats()).isZero();
            nanos.addAndGet(Duration.ofSeconds(30).toNanos());
            awaitMaster(loop, b);
        }
    }

    @Test
    void followsUnconfiguredLeaderOnlyAfterFileIsRemoved() throws Exception {
        joinA();
        a.close();
        try (FakeMaster named = FakeMaster.start(runtime, 0, FakeMaster.accepting(1000))) {
            named.advertise("b", b.address(), named.address());
            try (HeartbeatLoop loop = start(named.address())) {
                nanos.addAndGet(Duration.ofDays(1).toNanos());
                awaitRejection(
                        loop,
                        named,
                        "is not configured with that master",
                        "remove /data/.kelp-masters",
                        b.address().http());
                assertThat(named.unreadHeartbeats() + b.unreadHeartbeats()).isZero();
                assertThat(known.load().cluster()).isEqualTo("a");
            }
            disk.delete(DATA.resolve(".kelp-masters"));
            try (HeartbeatLoop loop = start(named.address())) {
                named.publishView();
                awaitMaster(loop, b);
            }
        }
    }

    @Test
    void recognizesConfiguredMasterByAdvertisedName() throws Exception {
        joinA();
        a.close();
        ServerAddress otherName = new ServerAddress(
                "localhost", b.address().httpPort(), b.address().grpcPort());
        b.advertise("b", otherName, otherName);
        try (HeartbeatLoop loop = start(b.address())) {
            awaitRejection(loop, b, "localhost", "30 s");
            nanos.addAndGet(Duration.ofSeconds(30).toNanos());
            Await.until("the server follows the master", Await.MAX_TIMEOUT, () -> {
                b.publishView();
                return loop.master().isPresent();
            });
        }
    }

    @Test
    void neverRejectsSeaweedMaster() throws Exception {
        joinA();
        a.close();
        try (FakeMaster seaweed = FakeMaster.start(runtime, 0, FakeMaster.accepting(1000));
                HeartbeatLoop loop = start(seaweed.address())) {
            assertThat(seaweed.next().hasVolumeDigest()).as("full heartbeat").isTrue();
            assertThat(loop.rejection()).isEmpty();
            assertThat(loop.ownMasters()).contains(seaweed.address());
        }
    }

    @Test
    void leavesMasterThatReportsAnotherCluster() throws Exception {
        joinA();
        try (FakeMaster switching = FakeMaster.start(runtime, 0, FakeMaster.accepting(1000))) {
            switching.advertise("a", switching.address(), switching.address());
            a.close();
            try (HeartbeatLoop loop = start(switching.address())) {
                awaitMaster(loop, switching);
                switching.advertise("b", switching.address(), switching.address());
                assertThat(switching.nextEnd()).isEqualTo("cut");
                awaitRejection(loop, switching, "belongs to cluster a");
                Await.until(
                        "the loop has left the master",
                        Await.MAX_TIMEOUT,
                        () -> loop.master().isEmpty());
            }
        }
    }
}
