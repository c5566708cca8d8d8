package dev.kelpfs.cli.client;

import static java.util.function.UnaryOperator.identity;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.admin.health.Problem.Check;
import dev.kelpfs.cli.client.InProcessCluster.ShellResult;
import dev.kelpfs.client.Assignment;
import dev.kelpfs.client.ClientOptions;
import dev.kelpfs.client.KelpClient;
import dev.kelpfs.client.NewFile;
import dev.kelpfs.client.Placement;
import dev.kelpfs.core.FileId;
import dev.kelpfs.core.Ticker;
import dev.kelpfs.disk.Disk;
import dev.kelpfs.disk.DiskFile;
import dev.kelpfs.disk.faulty.Fault;
import dev.kelpfs.disk.faulty.FaultPlan;
import dev.kelpfs.disk.faulty.FaultPlan.DiskCall;
import dev.kelpfs.disk.faulty.FaultyDisk;
import dev.kelpfs.disk.memory.MemoryDisk;
import dev.kelpfs.filer.cluster.ClusterBuilder;
import dev.kelpfs.filer.cluster.Member;
import dev.kelpfs.filer.cluster.StartContext;
import dev.kelpfs.serving.ServerEnvironment;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.FastSleepTicker;
import dev.kelpfs.testkit.TestDirectories;
import dev.kelpfs.testkit.TestDirectory;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Follows the runbooks in docs/disk-faults.md on a cluster in which one of two volume servers has a faulty disk. */
@ExtendWith(TestDirectories.class)
class DiskFaultsIT {
    private static final Path DATA = Path.of("/data");
    private static final Path FILLER = Path.of("/filler");
    private static final byte[] CONTENT = {1, 2, 3};
    private static final Placement PLACEMENT = Placement.DEFAULT.inCollection("c");

    /** Runs the server's periodic checks five times as often. */
    private static final Ticker IMPATIENT = new FastSleepTicker(5);

    private final MemoryDisk memory = new MemoryDisk(InstantSource.system(), 4 << 20);
    private final CompletableFuture<Void> thawed = new CompletableFuture<>();
    private volatile FaultPlan plan = FaultPlan.NONE;
    private PrometheusRegistry metrics;
    private InProcessCluster cluster;
    private Member faulty;
    private KelpClient client;
    private FileId stored;

    @BeforeEach
    void start(TestDirectory directory) throws Exception {
        cluster = new InProcessCluster(directory);
        memory.createDirectories(DATA);
        Disk disk = new FaultyDisk(memory, call -> call.kind() == DiskCall.Kind.READ ? Fault.NONE : plan.decide(call));
        faulty = cluster.add(context -> {
            ServerEnvironment usual = context.environment();
            metrics = usual.metrics();
            ServerEnvironment changed = new ServerEnvironment(
                    usual.clock(), IMPATIENT, usual.random(), disk, usual.http(), usual.rpc(), metrics, usual.fatal());
            return ClusterBuilder.volumeServer(DATA, identity())
                    .start(new StartContext(context.cluster(), context.member(), changed, context.localVolumeServer()));
        });
        client = KelpClient.connect(ClientOptions.of(cluster.masterAddress()));
        stored = client.put(NewFile.of(CONTENT), PLACEMENT).id();
        String healthy = cluster.startServer("healthy", "r").address();
        Await.until(
                "the second server has connected",
                Await.MAX_TIMEOUT,
                () -> cluster.topology().toString().contains(healthy));
    }

    @AfterEach
    void stop() throws IOException {
        plan = FaultPlan.NONE;
        thawed.complete(null);
        client.close();
        cluster.close();
    }

    @Test
    void frozenDisk() throws Exception {
        plan = _ -> {
            thawed.join();
            return Fault.NONE;
        };
        assertReportedAndAvoided("stalled", "a write to /data has not finished", "fsfreeze -u");
        thawed.complete(null);
        awaitHealthy();
    }

    @Test
    void readOnlyFileSystem() throws Exception {
        plan = call -> new Fault.Fail(
                new FileSystemException(call.path().toString(), null, "the file system is read-only"), 0);
        assertReportedAndAvoided("failed", "writes to /data fail", "the file system is read-only");
        assertThat(client.get(stored).orElseThrow().readAll()).isEqualTo(CONTENT);
        assertThat(cluster.shell("lock; volume.vacuum").out()).contains("skipped read-only volume " + stored.volume());

        plan = FaultPlan.NONE;
        faulty.stop();
        faulty.start();
        awaitHealthy();
    }

    @Test
    void diskFilledWhileStopped() throws Exception {
        faulty.stop();
        memory.delete(DATA.resolve(".kelp-volume.lock"));
        try (DiskFile filler = memory.open(FILLER, Disk.Open.CREATE)) {
            filler.write(ByteBuffer.allocate((int) memory.space(DATA).freeBytes()), 0);
        }
        faulty.start();
        assertReportedAndAvoided("full", "the disk of /data is out of space", "free up space");
        assertThat(client.get(stored).orElseThrow().readAll()).isEqualTo(CONTENT);

        memory.delete(FILLER);
        awaitHealthy();
    }

    private void assertReportedAndAvoided(String kind, String observation, String detail) throws Exception {
        Await.until("cluster.check reports the disk", Await.MAX_TIMEOUT, () -> {
            ShellResult check = cluster.shell("cluster.check");
            return !check.succeeded()
                    && check.out().contains("volume server " + faulty.address().http() + ": " + observation)
                    && check.out().contains(detail);
        });
        HealthViews.assertAllReport(cluster, Check.DISKS);
        assertThat(metrics.scrape(name -> name.equals("SeaweedFS_volumeServer_disk_fault")))
                .flatExtracting(gauge -> List.copyOf(gauge.getDataPoints()))
                .singleElement()
                .satisfies(point -> assertThat(point.getLabels().get("type")).isEqualTo(kind));
        Await.until(
                "the collection has a volume on the other disk",
                Await.MAX_TIMEOUT,
                () -> !client.assign(PLACEMENT, 1).id().volume().equals(stored.volume()));
        for (int i = 0; i < 10; i++) {
            Assignment id = client.assign(PLACEMENT, 1);
            assertThat(id.servers().getFirst().url())
                    .isNotEqualTo(faulty.address().http());
            client.upload(id, NewFile.of(CONTENT));
        }
    }

    private void awaitHealthy() throws Exception {
        Await.until(
                "cluster.check no longer reports the disk",
                Await.MAX_TIMEOUT,
                () -> !cluster.shell("cluster.check")
                        .out()
                        .contains("volume server " + faulty.address().http() + ": "));
        Assignment id = client.assign(PLACEMENT.onNode(faulty.address().http()), 1);
        assertThat(client.upload(id, NewFile.of(CONTENT)).url())
                .startsWith(faulty.address().http());
    }
}
