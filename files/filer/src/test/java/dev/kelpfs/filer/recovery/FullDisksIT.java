package dev.kelpfs.filer.recovery;

import static java.util.function.UnaryOperator.identity;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kelpfs.core.ReplicaPlacement;
import dev.kelpfs.core.ServerAddress;
import dev.kelpfs.core.ShardRatio;
import dev.kelpfs.disk.memory.MemoryDisk;
import dev.kelpfs.disk.real.RealDisk;
import dev.kelpfs.filer.FilerConfig;
import dev.kelpfs.filer.cluster.Cluster;
import dev.kelpfs.filer.cluster.ClusterBuilder;
import dev.kelpfs.filer.cluster.ClusterRuntime;
import dev.kelpfs.master.MasterConfig;
import dev.kelpfs.master.repair.EncodingSettings;
import dev.kelpfs.rpc.RpcChannels;
import dev.kelpfs.testkit.Await;
import dev.kelpfs.testkit.Seed;
import dev.kelpfs.testkit.TestDirectory;
import dev.kelpfs.testkit.exchanges.RawHttpClient;
import dev.kelpfs.testkit.exchanges.RawHttpClient.RawResponse;
import dev.kelpfs.wire.kelp.ConfigureRetentionRequest;
import dev.kelpfs.wire.kelp.RecoveryGrpc;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Writes to replicated volumes on small disks that held data has filled. */
class FullDisksIT {
    private static final Path DATA = Path.of("/data");
    private static final int FILE_BYTES = 300 << 10;
    private static final int WRITERS = 4;

    private final TestDirectory directory = TestDirectory.create("full-disks");
    private final ClusterRuntime runtime = new ClusterRuntime(RealDisk.create());

    /** To the master, every volume looks idle for long enough to be encoded. */
    private final ClusterRuntime masterRuntime =
            new ClusterRuntime(RealDisk.create(), () -> Instant.now().plus(Duration.ofHours(2)), 1);

    private final RpcChannels channels = new RpcChannels(runtime.rpc());
    private final Cluster cluster = new Cluster();
    private final List<MemoryDisk> disks = new ArrayList<>();
    private ServerAddress filer;

    FullDisksIT() throws IOException {}

    private void start(boolean encodes, int... diskMebibytes) throws Exception {
        EncodingSettings encoding = new EncodingSettings(
                encodes ? Map.of("*", new ShardRatio(2, 1)) : Map.of(), 0, Duration.ofHours(1), false, 1);
        ServerAddress master = cluster.add(
                        ClusterBuilder.master(
                                directory.resolve("master"),
                                config -> config.with(MasterConfig.DEFAULT_REPLICATION, ReplicaPlacement.parse("001"))
                                        .with(MasterConfig.VOLUME_SIZE_LIMIT_MIB, 100)
                                        .with(MasterConfig.ENCODING, encoding)),
                        encodes ? masterRuntime::environment : runtime::environment)
                .address();
        for (int mebibytes : diskMebibytes) {
            MemoryDisk disk = new MemoryDisk(InstantSource.system(), mebibytes << 20);
            disk.createDirectories(DATA);
            disks.add(disk);
            String server = cluster.add(ClusterBuilder.volumeServer(DATA, identity()), () -> runtime.environment(disk))
                    .address()
                    .http();
            Await.until(
                    server + " has connected",
                    Await.MAX_TIMEOUT,
                    () -> send(master, "GET", "/dir/status").text().contains(server));
        }
        filer = cluster.add(
                        ClusterBuilder.filer(
                                directory.resolve("filer"),
                                config -> config.with(FilerConfig.INITIAL_RETENTION, Duration.ofHours(1))),
                        runtime::environment)
                .address();
    }

    @AfterEach
    void stop() throws IOException {
        cluster.close();
        channels.close();
        runtime.close();
        masterRuntime.close();
        directory.close();
    }

    private static RawResponse send(ServerAddress server, String method, String path) throws IOException {
        return RawHttpClient.send(server.http(), method, path, Map.of(), new byte[0]);
    }

    private static byte[] content(String path) {
        return new Seed(path.hashCode()).bytes(FILE_BYTES);
    }

    private RawResponse put(String path) throws IOException {
        return RawHttpClient.send(filer.http(), "PUT", path, Map.of(), content(path));
    }

    private String write(String path) throws IOException {
        RawResponse response = put(path);
        assertThat(response.status()).as("%s: %s", path, response.text()).isEqualTo(201);
        return path;
    }

    private void assertIntact(List<String> paths) throws IOException {
        for (String path : paths)
            assertThat(send(filer, "GET", path).body()).as(path).isEqualTo(content(path));
    }

    private void configure(ConfigureRetentionRequest.Builder request) {
        RecoveryGrpc.newBlockingStub(channels.to(filer)).configure(request.build());
    }

    /** Strict mode stands in for a writer that is faster than any eviction. */
    @Test
    void writesSucceedAfterHeldDataHasFilledOneReplica() throws Exception {
        start(false, 24, 48);
        configure(ConfigureRetentionRequest.newBuilder().setStrict(true).setReservePercent(40));
        List<String> live = new ArrayList<>();
        RawResponse response;
        do {
            // A third of the files stay, so that every vacuum needs space.
            String path = "/live/" + live.size();
            if (put(path).status() == 201) live.add(path);
            put("/churn");
            response = put("/churn");
        } while (response.status() == 201);
        assertThat(response.status()).as(response.text()).isEqualTo(507);

        configure(ConfigureRetentionRequest.newBuilder().setStrict(false));
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<String>> writes = new ArrayList<>();
            for (int i = 0; i < WRITERS; i++) {
                String path = "/waiting/" + i;
                writes.add(threads.submit(() -> write(path)));
            }
            for (Future<String> write : writes) live.add(write.get());
        }
        assertIntact(live);
    }

    @Test
    @EnabledIfSystemProperty(named = "kelp.eviction.shards", matches = "true")
    void evictedShardsAreRewrittenWithoutDelay() throws Exception {
        start(true, 64, 64, 64);
        List<String> live = new ArrayList<>();
        for (int i = 0; i < 170; i++) {
            String path = write((i % 10 == 0 ? "/live/" : "/old/") + i);
            if (i % 10 == 0) live.add(path);
        }
        configure(ConfigureRetentionRequest.newBuilder().setStrict(true));
        assertThat(send(filer, "DELETE", "/old?recursive=true").status()).isEqualTo(204);
        Await.until("all volumes are encoded", Await.MAX_TIMEOUT, () -> {
            for (MemoryDisk disk : disks) {
                if (disk.list(DATA).stream().anyMatch(name -> name.endsWith(".dat"))) return false;
            }
            return true;
        });
        assertThat(maxUsedPercent()).isGreaterThan(38);

        configure(ConfigureRetentionRequest.newBuilder().setStrict(false).setReservePercent(90));
        Await.until("the shards have shrunk", Await.MAX_TIMEOUT, () -> maxUsedPercent() < 25);
        assertIntact(live);
    }

    private double maxUsedPercent() throws IOException {
        double used = 0;
        for (MemoryDisk disk : disks)
            used = Math.max(used, 100 - disk.space(DATA).freePercent());
        return used;
    }
}
