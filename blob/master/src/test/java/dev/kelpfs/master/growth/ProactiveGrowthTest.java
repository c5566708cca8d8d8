package dev.kelpfs.master.growth;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.consensus.state.LocalLog;
import dev.kelpfs.core.CollectionName;
import dev.kelpfs.core.DiskType;
import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.core.Ttl;
import dev.kelpfs.core.VolumeId;
import dev.kelpfs.disk.memory.MemoryDisk;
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
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests proactive growth. Only the volume servers are faked. */
class ProactiveGrowthTest implements LiveTopology.Listener {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final LayoutKey KEY =
            new LayoutKey(CollectionName.DEFAULT, ReplicaPlacement.SINGLE, Ttl.NONE, DiskType.HDD);

    private final List<String> createdOn = new CopyOnWriteArrayList<>();
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private LocalLog log;
    private LiveTopology topology;
    private RegistryUpdater registryUpdater;
    private VolumeGrower grower;
    private ProactiveGrowth growth;
    /** True if no server has connected recently. */
    private volatile boolean settled = true;

    private volatile Duration checkInterval = Duration.ofMillis(20);
    /** Collections that have volumes on disconnected servers. */
    private volatile Set<String> absent = Set.of();

    @BeforeEach
    void start() throws Exception {
        Ticker ticker = Ticker.system();
        log = LocalLog.open(new MemoryDisk(), Path.of("/m"), ticker, "test");
        topology = new LiveTopology(new TopologySettings(1 << 30, 0.9, false), ticker, this);
        registryUpdater = new RegistryUpdater(log, () -> true, topology, InstantSource.system(), ticker);
        registryUpdater.start();
        SplittableRandom random = new SplittableRandom(1);
        ReplicatedVolumeCreation volumeCreation =
                new ReplicatedVolumeCreation(topology, new RecordingCreator(), ticker, () -> {}, () -> {});
        VolumeIds ids = new VolumeIds(log);
        ids.observe(1);
        grower = new VolumeGrower(
                GrowthSettings.DEFAULT, topology, ids, volumeCreation, this::facts, ticker, random, threads);
        growth = new ProactiveGrowth(
                GrowthSettings.DEFAULT,
                topology,
                grower,
                () -> true,
                0,
                random,
                ticker,
                threads,
                () -> absent,
                () -> checkInterval);
    }

    @AfterEach
    void stop() throws Exception {
        growth.close();
        registryUpdater.close();
        log.close();
        threads.shutdownNow();
    }

    @Test
    void growsRackWithoutWritableVolumeOnce() throws Exception {
        heartbeat("a", "r1", VolumeInformationMessage.newBuilder().setId(1).setVersion(3));
        heartbeat("b", "r2");
        heartbeat("c", "r3");
        Await.until(
                "the volume is writable", TIMEOUT, () -> topology.writable(KEY).size() == 1);
        growth.start();
        Await.until(
                "both other racks have volumes",
                TIMEOUT,
                () -> topology.writable(KEY).size() == 5);
        assertThat(createdOn).containsExactlyInAnyOrder("b", "b", "c", "c");
        topology.setRequestedWritable(KEY, 6);
        Await.until(
                "the requested count is reached",
                TIMEOUT,
                () -> topology.writable(KEY).size() == 6);
        assertThat(createdOn).as("intermediate checks created nothing").hasSize(5);
    }

    @Test
    void countsVolumesAddedDuringCheck() throws Exception {
        heartbeat("a", "r1", VolumeInformationMessage.newBuilder().setId(1).setVersion(3));
        heartbeat("b", "r2");
        heartbeat("c", "r3");
        Await.until(
                "the volume is writable", TIMEOUT, () -> topology.writable(KEY).size() == 1);
        CountDownLatch started = new CountDownLatch(1);
        CountDownLatch othersAreDone = new CountDownLatch(1);
        ExecutorService late =
                Executors.newThreadPerTaskExecutor(task -> Thread.ofVirtual().unstarted(() -> {
                    started.countDown();
                    try {
                        if (othersAreDone.await(TIMEOUT.toSeconds(), TimeUnit.SECONDS)) task.run();
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                    }
                }));
        growth.close();
        growth = new ProactiveGrowth(
                GrowthSettings.DEFAULT,
                topology,
                grower,
                () -> true,
                0,
                new SplittableRandom(1),
                Ticker.system(),
                late,
                () -> absent,
                () -> checkInterval);
        growth.start();
        assertThat(started.await(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();
        heartbeat("b", "r2", VolumeInformationMessage.newBuilder().setId(2).setVersion(3));
        Await.until(
                "a client has obtained a volume in the meantime",
                TIMEOUT,
                () -> topology.writable(KEY).size() == 2);
        othersAreDone.countDown();
        Await.until(
                "the last rack has volumes",
                TIMEOUT,
                () -> topology.writable(KEY).size() == 4);
        assertThat(createdOn).containsExactly("c", "c");
    }

    @Test
    void spreadsSingleServerLayoutsToNewServer() throws Exception {
        checkInterval = TIMEOUT.multipliedBy(10);
        heartbeat(
                "a",
                "r",
                VolumeInformationMessage.newBuilder().setId(1).setVersion(3),
                VolumeInformationMessage.newBuilder().setId(2).setVersion(3));
        Await.until(
                "the volumes are writable",
                TIMEOUT,
                () -> topology.writable(KEY).size() == 2);
        growth.start();
        heartbeat("b", "r");
        growth.serverJoined();
        Await.until(
                "a volume exists on another server",
                TIMEOUT,
                () -> topology.writable(KEY).size() == 3);
        assertThat(createdOn).containsExactly("b");
    }

    @Test
    void skipsCollectionsWithMissingServersOnJoin() throws Exception {
        checkInterval = TIMEOUT.multipliedBy(10);
        absent = Set.of("");
        heartbeat(
                "a",
                "r",
                VolumeInformationMessage.newBuilder().setId(1).setVersion(3),
                VolumeInformationMessage.newBuilder().setId(2).setVersion(3),
                pictures(3),
                pictures(4),
                pictures(5).setCollection("over").setReadOnly(true));
        LayoutKey pictures =
                new LayoutKey(new CollectionName("pictures"), ReplicaPlacement.SINGLE, Ttl.NONE, DiskType.HDD);
        Await.until(
                "the volumes are writable",
                TIMEOUT,
                () -> topology.writable(KEY).size() == 2
                        && topology.writable(pictures).size() == 2);
        growth.start();
        heartbeat("b", "r");
        growth.serverJoined();
        Await.until(
                "the other collection grows",
                TIMEOUT,
                () -> topology.writable(pictures).size() == 3);
        assertThat(topology.writable(KEY).size()).isEqualTo(2);
        assertThat(createdOn)
                .as("the read-only collection does not grow either")
                .hasSize(1);
    }

    @Test
    void noProactiveGrowthForDeletedCollections() throws Exception {
        heartbeat("a", "r", pictures(3));
        LayoutKey pictures =
                new LayoutKey(new CollectionName("pictures"), ReplicaPlacement.SINGLE, Ttl.NONE, DiskType.HDD);
        Await.until(
                "the volume is writable",
                TIMEOUT,
                () -> topology.writable(pictures).size() == 1);
        GrowthRequest ahead =
                new GrowthRequest(pictures, PlacementConstraints.anywhere(ReplicaPlacement.SINGLE), 1, 0, 0, true);
        grower.cancelGrowth("pictures", 1);
        assertThat(grower.growProactively(ahead).result()).isInstanceOf(Growth.Result.Failed.class);
        grower.deletionEnded("pictures");
        assertThat(grower.growProactively(ahead).await(TIMEOUT.toSeconds()))
                .as("the deletion failed")
                .isInstanceOf(Growth.Result.Grown.class);
        topology.collectionRemoved("a", "pictures");
        assertThat(grower.growProactively(ahead).result())
                .as("the collection is deleted")
                .isInstanceOf(Growth.Result.Failed.class);
    }

    private static VolumeInformationMessage.Builder pictures(int id) {
        return VolumeInformationMessage.newBuilder().setId(id).setVersion(3).setCollection("pictures");
    }

    @Test
    void spreadsVolumesAcrossServersStartedTogether() throws Exception {
        settled = false;
        heartbeat("a", "r");
        Growth started = grower.grow(
                new GrowthRequest(KEY, PlacementConstraints.anywhere(ReplicaPlacement.SINGLE), 0, 0, 0, false));
        Await.until(
                "the requester can write", TIMEOUT, () -> topology.writable(KEY).size() == 1);
        Await.until(
                "new requests no longer wait for the remaining volumes",
                TIMEOUT,
                () -> grower.findRunning(started.request()).isEmpty());
        assertThat(started.isDone()).isFalse();
        for (String id : List.of("b", "c", "d", "e")) heartbeat(id, "r");
        settled = true;
        topology.changeSignal().advance();
        assertThat(started.await(TIMEOUT.toSeconds())).isEqualTo(new Growth.Result.Grown(7, 7, ""));
        assertThat(Set.copyOf(createdOn))
                .as("not all volumes are on the first server")
                .hasSizeGreaterThan(1);
    }

    /** Many buckets hold only a few files. If each got several volumes, a few buckets would use up all slots. */
    @Test
    void namedCollectionStartsWithOneVolumeAndGrowsOnUse() throws Exception {
        for (String id : List.of("a", "b", "c")) heartbeat(id, "r");
        LayoutKey pictures =
                new LayoutKey(new CollectionName("pictures"), ReplicaPlacement.SINGLE, Ttl.NONE, DiskType.HDD);
        GrowthRequest request =
                new GrowthRequest(pictures, PlacementConstraints.anywhere(ReplicaPlacement.SINGLE), 0, 0, 0, false);
        assertThat(grower.grow(request).await(TIMEOUT.toSeconds())).isEqualTo(new Growth.Result.Grown(1, 1, ""));
        Await.until(
                "the volume is writable",
                TIMEOUT,
                () -> topology.writable(pictures).size() == 1);
        assertThat(topology.writable(pictures).volumes().getFirst().isInUse()).isFalse();
        topology.writable(pictures).volumes().getFirst().addPending(1001, 1);
        assertThat(topology.writable(pictures).volumes().getFirst().isInUse()).isTrue();
        grower.growIfSmall(request);
        grower.growIfSmall(request);
        Await.until(
                "the collection has the default volume count",
                TIMEOUT,
                () -> topology.writable(pictures).size() == 7);
        grower.growIfSmall(request);
        assertThat(createdOn).hasSize(7);
    }

    private GrowthReadiness.Facts facts() {
        return new GrowthReadiness.Facts(TIMEOUT, 0, false, settled ? TIMEOUT : Duration.ZERO);
    }

    private void heartbeat(String id, String rack, VolumeInformationMessage.Builder... volumes) {
        Heartbeat.Builder heartbeat = Heartbeat.newBuilder()
                .setIp("10.0.0.1")
                .setPort(id.charAt(0))
                .setId(id)
                .setDataCenter("dc")
                .setRack(rack)
                .addMaxVolumeCounts(OfDiskType.newBuilder().setNumber(10))
                .addLocationUuids(id)
                .setHasNoVolumes(volumes.length == 0);
        for (VolumeInformationMessage.Builder volume : volumes) heartbeat.addVolumes(volume);
        topology.processHeartbeat(new HeartbeatSession(reason -> {}), heartbeat.build());
    }

    private final class RecordingCreator implements VolumeCreator {
        @Override
        public void create(NodeLocation server, AllocateVolumeRequest request) {
            createdOn.add(server.nodeId());
        }

        @Override
        public void checkReachable(NodeLocation server) {}

        @Override
        public void remove(NodeLocation server, VolumeId volume) {
            throw new IllegalStateException("no failure is expected in this test");
        }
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
