package dev.kelpfs.master.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kelpfs.consensus.state.ApplyResult;
import dev.kelpfs.consensus.state.Leadership;
import dev.kelpfs.consensus.state.LocalLog;
import dev.kelpfs.consensus.state.MasterState;
import dev.kelpfs.consensus.state.NotCommittedException;
import dev.kelpfs.consensus.state.StateCommands;
import dev.kelpfs.consensus.state.StateLog;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.disk.memory.MemoryDisk;
import dev.kelpfs.master.topology.HeartbeatSession;
import dev.kelpfs.master.topology.LiveTopology;
import dev.kelpfs.master.topology.LocationChange;
import dev.kelpfs.master.topology.TopologySettings;
import dev.kelpfs.master.topology.VolumeLocator;
import dev.kelpfs.master.volumeserver.VolumeServerCalls;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.rpc.RpcRuntime;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.wire.kelp.ChangeRegistry;
import dev.kelpfs.wire.kelp.MasterCommand;
import dev.kelpfs.wire.kelp.RegisteredShards;
import dev.kelpfs.wire.master.Heartbeat;
import dev.kelpfs.wire.master.OfDiskType;
import dev.kelpfs.wire.master.VolumeEcShardInformationMessage;
import dev.kelpfs.wire.master.VolumeInformationMessage;
import dev.kelpfs.wire.master.VolumeShortInformationMessage;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Verifies that heartbeats reach the registry even if the first commits fail. */
class RegistryUpdaterTest implements LiveTopology.Listener {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final AtomicLong clockOffsetNanos = new AtomicLong();
    private final AtomicInteger proposalsToReject = new AtomicInteger();
    private final AtomicInteger rejected = new AtomicInteger();
    private final List<Duration> delays = new CopyOnWriteArrayList<>();
    private volatile boolean idsAreCommitted = true;
    private LocalLog log;
    private LiveTopology topology;
    private RegistryUpdater registryUpdater;

    @BeforeEach
    void start() throws Exception {
        log = LocalLog.open(new MemoryDisk(), Path.of("/m"), Ticker.system(), "test");
        topology = new LiveTopology(
                new TopologySettings(1 << 30, 0.9, false), () -> System.nanoTime() + clockOffsetNanos.get(), this);
        Ticker ticker = new QuickTicker();
        registryUpdater = new RegistryUpdater(
                new RejectingLog(), () -> idsAreCommitted, topology, InstantSource.system(), ticker);
        registryUpdater.start();
    }

    @AfterEach
    void stop() throws Exception {
        registryUpdater.close();
        log.close();
    }

    @Test
    void retriesRejectedChanges() throws Exception {
        proposalsToReject.set(3);
        heartbeat();
        Await.until("the volume is registered", TIMEOUT, this::isRegistered);
        assertThat(rejected).hasValue(3);
    }

    /** New volumes are not writable until the commit, so a single failure must not delay them by a full second. */
    @Test
    void retriesWithIncreasingBackoff() throws Exception {
        proposalsToReject.set(10);
        heartbeat();
        Await.until("the volume is registered", TIMEOUT, this::isRegistered);
        assertThat(delays.getFirst()).isLessThanOrEqualTo(Duration.ofMillis(50));
        assertThat(delays).isSorted().last().isEqualTo(Duration.ofSeconds(1));
    }

    @Test
    void volumesAreRegisteredOnlyAfterTheirIdsAreCommitted() throws Exception {
        idsAreCommitted = false;
        heartbeat();
        Await.until("registration was attempted and deferred", TIMEOUT, () -> delays.size() > 2);
        assertThat(isRegistered()).isFalse();
        idsAreCommitted = true;
        Await.until("the volume is registered", TIMEOUT, this::isRegistered);
    }

    /** The server has files in a format that it cannot serve. Clients would mistake "not found" for a deletion. */
    @Test
    void unservedVolumesAreKnownWhileTheirServerIsDisconnected() throws Exception {
        HeartbeatSession stream = new HeartbeatSession(reason -> {}, true);
        topology.processHeartbeat(
                stream,
                Heartbeat.newBuilder()
                        .setIp("10.0.0.1")
                        .setPort(8080)
                        .setId("a")
                        .addMaxVolumeCounts(OfDiskType.newBuilder().setNumber(10))
                        .addLocationUuids("a")
                        .setHasNoVolumes(true)
                        .addDeletedVolumes(
                                VolumeShortInformationMessage.newBuilder().setId(7))
                        .build());
        VolumeId volume = new VolumeId(7);
        assertThat(registryUpdater.holders(volume))
                .isEqualTo(new VolumeLocator.Holders(List.of(), List.of("a"), List.of()));
        Await.until(
                "the volume is registered",
                TIMEOUT,
                () -> !log.read(state -> state.registry().unservedOn(7)).isEmpty());
        topology.streamEnded(stream);
        assertThat(registryUpdater.holders(volume))
                .isEqualTo(new VolumeLocator.Holders(List.of("a"), List.of(), List.of()));
        assertThat(registryUpdater.holders(new VolumeId(8))).isEqualTo(VolumeLocator.Holders.NONE);
    }

    /**
     * Regression: the volumes from an earlier loss were abandoned instead, and the new ones showed up as missing right
     * afterwards.
     */
    @Test
    void abandonsMissingVolumesOnlyOnceRecorded() throws Exception {
        heartbeat();
        Await.until("the volume is registered", TIMEOUT, this::isRegistered);
        proposalsToReject.set(Integer.MAX_VALUE);
        HeartbeatSession stream = new HeartbeatSession(reason -> {});
        Heartbeat withoutVolumes = Heartbeat.newBuilder()
                .setIp("10.0.0.1")
                .setPort(8080)
                .setId("a")
                .addLocationUuids("a")
                .addMaxVolumeCounts(OfDiskType.newBuilder().setNumber(10))
                .setHasNoVolumes(true)
                .setHasNoEcShards(true)
                .build();
        topology.processHeartbeat(stream, withoutVolumes);
        clockOffsetNanos.set(Duration.ofSeconds(1).toNanos());
        topology.processHeartbeat(stream, withoutVolumes);
        try (ExecutorService handlers = Executors.newVirtualThreadPerTaskExecutor();
                RpcRuntime rpc = RpcRuntime.start(1, handlers);
                RpcChannels channels = new RpcChannels(rpc)) {
            NodeRemoval removal = new NodeRemoval(log, topology, new VolumeServerCalls(channels), registryUpdater);
            assertThatThrownBy(() -> removal.forgetMissing("10.0.0.1:8080"))
                    .hasMessageContaining("retry in ten seconds");
            proposalsToReject.set(0);
            Await.until("the loss is recorded", TIMEOUT, () -> registryUpdater.isCurrent("a"));
            assertThat(removal.forgetMissing("10.0.0.1:8080")).isEqualTo(1);
            assertThat(registryUpdater.isCurrent("a"))
                    .as("the volume stays forgotten")
                    .isTrue();
        }
    }

    /** After a brief disconnect, the registry still lists the server as down for a short time. */
    @Test
    void reconnectedServerIsNotTreatedAsMoved() throws Exception {
        HeartbeatSession stream = new HeartbeatSession(reason -> {});
        Heartbeat withVolume = Heartbeat.newBuilder()
                .setIp("10.0.0.1")
                .setPort(8080)
                .setId("a")
                .addLocationUuids("directory of a")
                .addMaxVolumeCounts(OfDiskType.newBuilder().setNumber(10))
                .setHasNoEcShards(true)
                .addVolumes(VolumeInformationMessage.newBuilder().setId(1).setVersion(3))
                .build();
        topology.processHeartbeat(stream, withVolume);
        clockOffsetNanos.set(Duration.ofSeconds(1).toNanos());
        topology.processHeartbeat(stream, withVolume);
        Await.until("the volume is registered", TIMEOUT, this::isRegistered);
        assertThat(topology.directoryHolders()).containsEntry("directory of a", "a");
        log.propose(StateCommands.changeRegistry(ChangeRegistry.newBuilder()
                        .addNodes(log.read(state -> state.registry().node("a").orElseThrow()).toBuilder()
                                .setUp(false))
                        .build()))
                .get();
        new MovedServers(log, topology, InstantSource.system()).check();
        // Anything that the check proposed is committed before this command.
        log.propose(StateCommands.reserveKeys(1, 0)).get();
        assertThat(isRegistered()).isTrue();
    }

    /** The next leader would otherwise report the volumes as missing. */
    @Test
    void deletionsRightAfterAReconnectAreRegistered() throws Exception {
        Heartbeat server = Heartbeat.newBuilder()
                .setIp("10.0.0.1")
                .setPort(8080)
                .setId("a")
                .addLocationUuids("a")
                .addMaxVolumeCounts(OfDiskType.newBuilder().setNumber(10))
                .build();
        VolumeEcShardInformationMessage shards = VolumeEcShardInformationMessage.newBuilder()
                .setId(2)
                .setEcIndexBits(0b11)
                .build();
        HeartbeatSession stream = new HeartbeatSession(reason -> {}, true);
        topology.processHeartbeat(
                stream,
                server.toBuilder()
                        .addVolumes(
                                VolumeInformationMessage.newBuilder().setId(1).setVersion(3))
                        .addEcShards(shards)
                        .addEcShards(shards.toBuilder().setId(3))
                        .build());
        Await.until(
                "the volumes are registered",
                TIMEOUT,
                () -> isRegistered() && registeredShardBits().size() == 2);
        // Keep the stream young, however slow the machine is.
        clockOffsetNanos.set(-TIMEOUT.toNanos());

        topology.processHeartbeat(
                stream,
                server.toBuilder()
                        .addDeletedVolumes(VolumeShortInformationMessage.newBuilder()
                                .setId(1)
                                .setVersion(3))
                        .addDeletedEcShards(shards)
                        .addDeletedEcShards(shards.toBuilder().setId(3).setEcIndexBits(0b01))
                        .build());

        Await.until(
                "only one shard is registered",
                TIMEOUT,
                () -> !isRegistered() && registeredShardBits().equals(List.of(0b10)));
        assertThat(log.<List<?>>read(state -> List.copyOf(state.registry().missing())))
                .isEmpty();
    }

    private List<Integer> registeredShardBits() {
        return log.read(state -> state.registry().shards("a").stream()
                .map(RegisteredShards::getShardBits)
                .toList());
    }

    private void heartbeat() {
        topology.processHeartbeat(
                new HeartbeatSession(reason -> {}),
                Heartbeat.newBuilder()
                        .setIp("10.0.0.1")
                        .setPort(8080)
                        .setId("a")
                        .addMaxVolumeCounts(OfDiskType.newBuilder().setNumber(10))
                        .addLocationUuids("a")
                        .addVolumes(
                                VolumeInformationMessage.newBuilder().setId(1).setVersion(3))
                        .build());
    }

    private boolean isRegistered() {
        return log.read(state -> state.registry().replica("a", 1).isPresent());
    }

    /** Records the requested delays but sleeps only 1 ms for each. */
    private final class QuickTicker implements Ticker {
        @Override
        public long nanos() {
            return System.nanoTime();
        }

        @Override
        public void sleep(Duration time) throws InterruptedException {
            delays.add(time);
            Ticker.system().sleep(Duration.ofMillis(1));
        }
    }

    /** Rejects the first proposals. */
    private final class RejectingLog implements StateLog {
        @Override
        public CompletableFuture<ApplyResult> propose(MasterCommand command) {
            if (rejected.get() >= proposalsToReject.get()) return log.propose(command);
            rejected.incrementAndGet();
            return CompletableFuture.failedFuture(new NotCommittedException("not now"));
        }

        @Override
        public <T> T read(Function<MasterState, T> reader) {
            return log.read(reader);
        }

        @Override
        public Leadership leadership() {
            return log.leadership();
        }

        @Override
        public boolean holdsLease() {
            return log.holdsLease();
        }

        @Override
        public void onLeadership(Consumer<Leadership> listener) {
            log.onLeadership(listener);
        }

        @Override
        public void close() {}
    }

    @Override
    public void registryDiffers(String nodeId) {
        registryUpdater.compare(nodeId);
    }

    @Override
    public void locationsChanged(LocationChange change) {}

    @Override
    public void serverJoined(String nodeId) {}
}
