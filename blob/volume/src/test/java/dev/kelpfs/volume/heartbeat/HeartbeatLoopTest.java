package dev.kelpfs.volume.heartbeat;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.memory.MemoryDisk;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.rpc.RpcRuntime;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.net.PortPair;
import dev.kelpfs.volume.heartbeat.NodeSnapshot.ReportedVolume;
import dev.kelpfs.wire.master.Heartbeat;
import dev.kelpfs.wire.master.HeartbeatResponse;
import dev.kelpfs.wire.master.VolumeInformationMessage;
import dev.kelpfs.wire.master.VolumeShortInformationMessage;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class HeartbeatLoopTest {
    private static final Duration TIMEOUT = Await.MAX_TIMEOUT;
    private static final NodeIdentity NODE =
            new NodeIdentity("127.0.0.1", 8080, 18080, "127.0.0.1:8080", "n", "dc", "r");

    private static final Path DATA = Path.of("/data");

    private final Disk disk = diskWithData();
    private final ExecutorService handlers = Executors.newVirtualThreadPerTaskExecutor();
    private final RpcRuntime runtime = RpcRuntime.start(1, handlers);
    private final RpcChannels channels = new RpcChannels(runtime);
    private final AtomicReference<NodeSnapshot> snapshot = new AtomicReference<>(holding());
    private final AtomicLong sizeLimit = new AtomicLong();
    private final CompletableFuture<String> fatal = new CompletableFuture<>();

    @AfterEach
    void closeRuntime() {
        channels.close();
        runtime.close();
        handlers.shutdownNow();
    }

    @Test
    void volumesAndShardsAreReportedAndTheSizeLimitIsApplied() throws Exception {
        snapshot.set(holding(7));
        try (FakeMaster master = FakeMaster.start(runtime, 0, FakeMaster.accepting(1000));
                HeartbeatLoop loop = start(master.address())) {
            Heartbeat full = master.next();
            assertThat(full.getVolumesList())
                    .extracting(VolumeInformationMessage::getId)
                    .containsExactly(7);
            assertThat(full.getId()).isEqualTo("n");
            assertThat(full.getVolumeDigest()).isEqualTo(7);
            assertThat(master.next().getHasNoEcShards()).isTrue();
            Await.until("the settings are applied", TIMEOUT, () -> sizeLimit.get() == 1000);
            Await.until("the master is known", TIMEOUT, () -> loop.master().equals(Optional.of(master.address())));
        }
    }

    @Test
    void reportsChangesImmediately() throws Exception {
        snapshot.set(holding(1));
        try (FakeMaster master = FakeMaster.start(runtime, 0, FakeMaster.accepting(1000));
                HeartbeatLoop loop = start(master.address())) {
            master.next();
            master.next();
            snapshot.set(holding(2));
            loop.volumesChanged();
            Heartbeat delta = master.next("the new volume is reported", beat -> beat.getNewVolumesCount() > 0);
            assertThat(delta.getNewVolumesList())
                    .extracting(VolumeShortInformationMessage::getId)
                    .containsExactly(2);
            assertThat(delta.getDeletedVolumesList())
                    .extracting(VolumeShortInformationMessage::getId)
                    .containsExactly(1);
        }
    }

    @Test
    void sendsFullListOnRequest() throws Exception {
        snapshot.set(holding(1, 2));
        try (FakeMaster master = FakeMaster.start(runtime, 0, FakeMaster.accepting(1000));
                HeartbeatLoop loop = start(master.address())) {
            master.next();
            master.next();
            Await.until("accepted", TIMEOUT, () -> loop.master().isPresent());
            master.push(
                    HeartbeatResponse.newBuilder().setResendFullVolumeList(true).build());
            assertThat(master.next("the full list is sent", beat -> beat.getVolumesCount() > 0)
                            .getVolumesCount())
                    .isEqualTo(2);
        }
    }

    @Test
    void deregistersOnShutdown() throws Exception {
        try (FakeMaster master = FakeMaster.start(runtime, 0, FakeMaster.accepting(1000))) {
            HeartbeatLoop loop = start(master.address());
            master.next();
            master.next();
            loop.close();
            Heartbeat deregistration = master.next(
                    "the deregistration heartbeat arrives",
                    beat -> beat.getHasNoVolumes() && beat.getLocationUuidsCount() == 0);
            assertThat(deregistration.getMaxVolumeCountsList()).isEmpty();
            assertThat(master.nextEnd()).isEqualTo("closed");
        }
    }

    @Test
    void followsLeaderRedirect() throws Exception {
        try (FakeMaster leader = FakeMaster.start(runtime, 0, FakeMaster.accepting(1000));
                FakeMaster follower = FakeMaster.start(
                        runtime,
                        0,
                        beat -> List.of(HeartbeatResponse.newBuilder()
                                .setLeader(leader.address().withBothPorts())
                                .build()));
                HeartbeatLoop loop = start(follower.address())) {
            leader.next();
            Await.until("the leader is known", TIMEOUT, () -> loop.master().isPresent());
            assertThat(loop.master().orElseThrow().isSameServer(leader.address()))
                    .isTrue();
            assertThat(follower.nextEnd()).isEqualTo("cut");
        }
    }

    /** Right after a leader dies, the other masters are busy, and they announce the new leader without being polled. */
    @Test
    void waitsForNewLeaderDuringElection() throws Exception {
        FakeMaster dying = FakeMaster.start(runtime, 0, FakeMaster.accepting(1000));
        ServerAddress leader = dying.address();
        try (FakeMaster other = FakeMaster.start(
                runtime,
                0,
                beat -> List.of(HeartbeatResponse.newBuilder()
                        .setLeader(leader.withBothPorts())
                        .build()))) {
            dying.advertise("c", leader, leader);
            other.advertise("c", leader, other.address());
            try (HeartbeatLoop loop = start(leader, other.address())) {
                dying.next();
                Await.until("registered", TIMEOUT, () -> loop.master().isPresent());
                Await.until(
                        "all masters are known",
                        TIMEOUT,
                        () -> loop.ownMasters().size() == 2);
                long since = System.nanoTime();
                dying.close();
                for (int calls = 0; calls < 2; calls++) other.nextEnd();
                assertThat(Duration.ofNanos(System.nanoTime() - since))
                        .as("time for two unsuccessful attempts")
                        .isGreaterThan(ReconnectPolicy.BACKOFF.max());
            }
        }
    }

    @Test
    void connectingIsRetriedUntilAMasterResponds() throws Exception {
        try (PortPair ports = PortPair.reserve();
                HeartbeatLoop loop = start(new ServerAddress("127.0.0.1", ports.http(), ports.grpc()))) {
            assertThat(loop.master()).isEmpty();
            try (FakeMaster late = FakeMaster.start(runtime, ports.grpc(), FakeMaster.accepting(1000))) {
                late.next();
                Await.until("registered", TIMEOUT, () -> loop.master().isPresent());
            }
            Await.until(
                    "the disconnect is detected", TIMEOUT, () -> loop.master().isEmpty());
            try (FakeMaster again = FakeMaster.start(runtime, ports.grpc(), FakeMaster.accepting(1000))) {
                assertThat(again.next().hasVolumeDigest()).as("full heartbeat").isTrue();
            }
        }
    }

    @Test
    void duplicateDirectoriesAreRetried() throws Exception {
        HeartbeatResponse duplicate =
                HeartbeatResponse.newBuilder().addDuplicatedUuids("u1").build();
        AtomicBoolean once = new AtomicBoolean(true);
        try (FakeMaster master = FakeMaster.start(
                        runtime,
                        0,
                        beat -> once.getAndSet(false)
                                ? List.of(duplicate)
                                : FakeMaster.accepting(1000).apply(beat));
                HeartbeatLoop loop = start(master.address())) {
            Await.until("registered after a retry", TIMEOUT, () -> loop.master().isPresent());
            assertThat(fatal).isNotDone();
        }
    }

    private HeartbeatLoop start(ServerAddress... masters) {
        HeartbeatEvents events = new HeartbeatEvents() {
            @Override
            public void settings(long volumeSizeLimitBytes, boolean preallocate) {
                sizeLimit.set(volumeSizeLimitBytes);
            }

            @Override
            public void lost(ServerAddress master) {
                sizeLimit.set(0);
            }
        };
        return HeartbeatLoop.start(
                List.of(masters),
                new KnownMasters(disk, DATA),
                NODE,
                snapshot::get,
                channels,
                Ticker.system(),
                events,
                fatal::complete);
    }

    private static Disk diskWithData() {
        try {
            MemoryDisk disk = new MemoryDisk();
            disk.createDirectories(DATA);
            return disk;
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    private static NodeSnapshot holding(int... ids) {
        List<ReportedVolume> volumes = Arrays.stream(ids)
                .mapToObj(id -> new ReportedVolume(
                        VolumeInformationMessage.newBuilder().setId(id).build(), id))
                .toList();
        return new NodeSnapshot(NODE.fullBuilder().build(), volumes, List.of());
    }
}
