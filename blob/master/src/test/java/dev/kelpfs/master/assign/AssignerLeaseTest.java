package dev.kelpfs.master.assign;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.consensus.state.LocalLog;
import dev.kelpfs.core.CollectionName;
import dev.kelpfs.core.DiskType;
import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.Ttl;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.disk.memory.MemoryDisk;
import dev.kelpfs.master.growth.GrowthReadiness;
import dev.kelpfs.master.growth.GrowthSettings;
import dev.kelpfs.master.growth.ReplicatedVolumeCreation;
import dev.kelpfs.master.growth.VolumeCreator;
import dev.kelpfs.master.growth.VolumeGrower;
import dev.kelpfs.master.ids.FileKeys;
import dev.kelpfs.master.ids.SequentialKeys;
import dev.kelpfs.master.ids.VolumeIds;
import dev.kelpfs.master.placement.PlacementConstraints;
import dev.kelpfs.master.registry.RegistryUpdater;
import dev.kelpfs.master.topology.HeartbeatSession;
import dev.kelpfs.master.topology.LayoutKey;
import dev.kelpfs.master.topology.LiveTopology;
import dev.kelpfs.master.topology.LocationChange;
import dev.kelpfs.master.topology.NodeLocation;
import dev.kelpfs.master.topology.TopologySettings;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.wire.master.Heartbeat;
import dev.kelpfs.wire.master.OfDiskType;
import dev.kelpfs.wire.master.VolumeInformationMessage;
import dev.kelpfs.wire.volume.AllocateVolumeRequest;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Verifies that nothing is assigned without the leadership lease, even for requests that arrived before it expired.
 * Only the volume servers are faked.
 */
class AssignerLeaseTest implements LiveTopology.Listener {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final CountDownLatch creationStarted = new CountDownLatch(1);
    private final CountDownLatch creationAllowed = new CountDownLatch(1);
    private volatile boolean lease = true;
    private LocalLog log;
    private LiveTopology topology;
    private RegistryUpdater registryUpdater;
    private Assigner assigner;

    @BeforeEach
    void start() throws Exception {
        Ticker ticker = Ticker.system();
        log = LocalLog.open(new MemoryDisk(), Path.of("/m"), ticker, "test");
        topology = new LiveTopology(new TopologySettings(1 << 30, 0.9, false), ticker, this);
        registryUpdater = new RegistryUpdater(log, () -> true, topology, InstantSource.system(), ticker);
        registryUpdater.start();
        SplittableRandom random = new SplittableRandom(1);
        ReplicatedVolumeCreation volumeCreation =
                new ReplicatedVolumeCreation(topology, new BlockingCreator(), ticker, () -> {}, () -> {});
        VolumeGrower grower = new VolumeGrower(
                GrowthSettings.DEFAULT,
                topology,
                new VolumeIds(log),
                volumeCreation,
                () -> new GrowthReadiness.Facts(TIMEOUT, 0, false, TIMEOUT),
                ticker,
                random,
                threads);
        FileKeys keys =
                new FileKeys(log, new SequentialKeys(), topology.maxCountedKey(), topology.changeSignal()::advance);
        keys.start();
        assigner = new Assigner(
                topology,
                keys,
                grower,
                AssignWaitPolicy.DEFAULT,
                () -> Duration.ofMinutes(1),
                () -> lease,
                ticker,
                random,
                new StripedRandom(random),
                () -> {});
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
        Await.until(
                "the volume is writable",
                TIMEOUT,
                () -> topology.writable(options("").key()).size() == 1);
    }

    @AfterEach
    void stop() throws Exception {
        registryUpdater.close();
        log.close();
        threads.shutdownNow();
    }

    @Test
    void doesNotAssignWithoutLease() throws Exception {
        assertThat(assigner.assign(options(""), () -> false)).isInstanceOf(AssignOutcome.Assigned.class);
        lease = false;
        assertThat(assigner.assignNow(options(""))).isEmpty();
        assertThat(assigner.assign(options(""), () -> false)).isEqualTo(new AssignOutcome.NotLeading());
        lease = true;
        assertThat(assigner.assign(options(""), () -> false)).isInstanceOf(AssignOutcome.Assigned.class);
    }

    @Test
    void failsRequestThatOutlivesLease() throws Exception {
        Future<AssignOutcome> waiting = threads.submit(() -> assigner.assign(options("new"), () -> false));
        assertThat(creationStarted.await(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();
        lease = false;
        creationAllowed.countDown();
        assertThat(waiting.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isEqualTo(new AssignOutcome.NotLeading());
    }

    private static AssignOptions options(String collection) {
        LayoutKey key = new LayoutKey(new CollectionName(collection), ReplicaPlacement.SINGLE, Ttl.NONE, DiskType.HDD);
        return new AssignOptions(1, key, PlacementConstraints.anywhere(ReplicaPlacement.SINGLE), 0, 1, 0, 0);
    }

    /** Blocks volume creation until the test releases it. */
    private final class BlockingCreator implements VolumeCreator {
        @Override
        public void create(NodeLocation server, AllocateVolumeRequest request) throws IOException {
            creationStarted.countDown();
            try {
                creationAllowed.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException();
            }
        }

        @Override
        public void checkReachable(NodeLocation server) {}

        @Override
        public void remove(NodeLocation server, VolumeId volume) {}
    }

    @Override
    public void locationsChanged(LocationChange change) {}

    @Override
    public void registryDiffers(String nodeId) {
        registryUpdater.compare(nodeId);
    }

    @Override
    public void serverJoined(String nodeId) {}
}
